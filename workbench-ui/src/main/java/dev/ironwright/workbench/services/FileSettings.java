package dev.ironwright.workbench.services;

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
    private final Properties values = new Properties();
    private boolean errorReported;

    public FileSettings(Path file, Consumer<String> onError) {
        this.file = file;
        this.onError = onError;
        read();
    }

    private void read() {
        if (Files.exists(file)) {
            try (var reader = Files.newBufferedReader(file)) {
                values.load(reader);
            } catch (IOException | IllegalArgumentException e) {
                reportOnce("read", e);
            }
        }
    }

    /// Returns `ironwright/window.properties` in the platform's configuration folder.
    public static Path defaultLocation(Map<String, String> environment, Path home, String system) {
        var folder =
                switch (system) {
                    case String s when s.startsWith("Windows") ->
                            folder(environment, "APPDATA").orElse(home.resolve("AppData/Roaming"));
                    case String s when s.startsWith("Mac") ->
                            home.resolve("Library/Application Support");
                    default ->
                            folder(environment, "XDG_CONFIG_HOME").orElse(home.resolve(".config"));
                };
        return folder.resolve("ironwright").resolve("window.properties");
    }

    private static Optional<Path> folder(Map<String, String> environment, String variable) {
        return Optional.ofNullable(environment.get(variable))
                .filter(value -> !value.isBlank())
                .map(Path::of);
    }

    @Override
    public Optional<String> get(String key) {
        return Optional.ofNullable(values.getProperty(key));
    }

    @Override
    public void put(String key, String value) {
        if (value.equals(values.getProperty(key))) {
            return;
        }
        // Another window may have changed the file.
        read();
        values.setProperty(key, value);
        try {
            var text = new StringWriter();
            values.store(text, "Ironwright window settings");
            SafeFileWriter.write(file, text.toString().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            reportOnce("written", e);
        }
    }

    @Override
    public Optional<Path> folder() {
        return Optional.ofNullable(file.toAbsolutePath().getParent());
    }

    private void reportOnce(String verb, Exception cause) {
        if (!errorReported) {
            errorReported = true;
            onError.accept(
                    ("The settings file cannot be %s: %s (%s). Check the file and its"
                                    + " permissions.")
                            .formatted(verb, file, cause.getMessage()));
        }
    }
}
