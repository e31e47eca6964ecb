package dev.ironwright.workbench.services;

import com.google.common.base.Splitter;

import dev.ironwright.operations.files.SafeFileWriter;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.internal.LineEndings;
import dev.ironwright.protocols.loader.TextFile;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;

/// Stores settings in the user's configuration folder. I/O errors are reported once and are not
/// fatal. A damaged entry does not affect the others.
public final class FileSettings implements Settings {

    private static final int MAX_FILE_BYTES = 16 << 20;

    /// Splits at line ends, except where a single backslash continues the entry.
    private static final Splitter ENTRY_SPLITTER =
            Splitter.onPattern("(?<![^\\\\]\\\\)\n").omitEmptyStrings();

    private final Path file;
    private final Consumer<String> onError;
    private final Properties properties = new Properties();
    private boolean errorReported;

    public FileSettings(Path file, Consumer<String> onError) {
        this.file = file;
        this.onError = onError;
        readFile();
    }

    /// Returns false if the file exists but cannot be read. It must then not be replaced.
    private boolean readFile() {
        try {
            if (Files.exists(file)) {
                loadEntries(readText());
            }
            return true;
        } catch (IOException e) {
            reportOnce("read", e);
            return false;
        }
    }

    /// Reads the file, with a replacement character for each invalid byte.
    private String readText() throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException("it is not a regular file");
        }
        if (Files.size(file) > MAX_FILE_BYTES) {
            throw new IOException("it exceeds %s MiB".formatted(MAX_FILE_BYTES >> 20));
        }
        return TextFile.decodeWithReplacement(Files.readAllBytes(file));
    }

    /// Loads each entry separately, because [Properties] stops at a malformed escape.
    private void loadEntries(String text) throws IOException {
        for (var entry : ENTRY_SPLITTER.split(LineEndings.normalize(text))) {
            try {
                properties.load(new StringReader(entry));
            } catch (IllegalArgumentException e) {
                reportOnce("read completely", e);
            }
        }
    }

    /// Returns `ironwright/window.properties` in the platform's configuration folder.
    public static Path defaultLocation(
            Map<String, String> environment, Path homeFolder, String osName) {
        var configFolder =
                switch (osName) {
                    case String name when name.startsWith("Windows") ->
                            folderFromEnvironment(environment, "APPDATA")
                                    .orElse(homeFolder.resolve("AppData/Roaming"));
                    case String name when name.startsWith("Mac") ->
                            homeFolder.resolve("Library/Application Support");
                    default ->
                            folderFromEnvironment(environment, "XDG_CONFIG_HOME")
                                    .orElse(homeFolder.resolve(".config"));
                };
        return configFolder.resolve("ironwright").resolve("window.properties");
    }

    private static Optional<Path> folderFromEnvironment(
            Map<String, String> environment, String variableName) {
        return Optional.ofNullable(environment.get(variableName))
                .filter(value -> !value.isBlank())
                .flatMap(FileNames::toPath);
    }

    @Override
    public Optional<String> get(String key) {
        return Optional.ofNullable(properties.getProperty(key));
    }

    @Override
    public void put(String key, String value) {
        if (value.equals(properties.getProperty(key))) {
            return;
        }
        // Another window may have changed the file.
        boolean isReplaceable = readFile();
        properties.setProperty(key, value);
        if (!isReplaceable) {
            return;
        }
        try {
            var propertiesText = new StringWriter();
            properties.store(propertiesText, "Ironwright window settings");
            SafeFileWriter.write(file, propertiesText.toString().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            reportOnce("written", e);
        }
    }

    @Override
    public Optional<Path> settingsFolder() {
        return Optional.ofNullable(file.toAbsolutePath().getParent());
    }

    private void reportOnce(String failedOperation, Exception cause) {
        if (!errorReported) {
            errorReported = true;
            onError.accept(
                    ("The settings file cannot be %s: %s (%s). Check the file and its"
                                    + " permissions.")
                            .formatted(failedOperation, file, cause.getMessage()));
        }
    }
}
