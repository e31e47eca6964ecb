package dev.ironwright.workbench.services;

import dev.ironwright.invariants.internal.files.SafeFileWriter;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;

/// Stores settings in the user's configuration folder. I/O errors are reported once and are not
/// fatal.
public final class FileSettings implements Settings {

    private final Path file;
    private final Consumer<String> onError;
    private final Properties properties = new Properties();
    private boolean errorReported;

    public FileSettings(Path file, Consumer<String> onError) {
        this.file = file;
        this.onError = onError;
        readFile();
    }

    private void readFile() {
        if (Files.exists(file)) {
            try (var reader = Files.newBufferedReader(file)) {
                properties.load(reader);
            } catch (IOException | IllegalArgumentException e) {
                reportOnce("read", e);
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
                .map(Path::of);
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
        readFile();
        properties.setProperty(key, value);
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
