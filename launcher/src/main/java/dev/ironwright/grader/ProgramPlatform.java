package dev.ironwright.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/// The platform for which a package of Ironwright was built.
public enum ProgramPlatform {
    LINUX("Linux on x86-64", "linux", "Linux x86_64"),
    LINUX_ARM("Linux on ARM", "linux-aarch64", "Linux aarch64"),
    MAC("macOS on Intel", "mac", "Darwin x86_64"),
    MAC_ARM("macOS on Apple silicon", "mac-aarch64", "Darwin arm64"),
    WINDOWS("Windows on x86-64", "win", "_NT");

    private final String label;
    private final String jarSuffix;
    private final String unamePart;

    ProgramPlatform(String label, String javaFxClassifier, String unamePart) {
        this.label = label;
        this.jarSuffix = "-" + javaFxClassifier + ".jar";
        this.unamePart = unamePart;
    }

    /// Recognizes an unpacked package by its JavaFX jars, since its archive may be renamed.
    static Optional<ProgramPlatform> of(Path programFolder) throws IOException {
        var javaFxFolder = programFolder.resolve("app/javafx");
        if (!Files.isDirectory(javaFxFolder)) {
            return Optional.empty();
        }
        try (var files = Files.list(javaFxFolder)) {
            var jars = files.map(Path::toString).toList();
            return Arrays.stream(values())
                    .filter(it -> jars.stream().anyMatch(jar -> jar.endsWith(it.jarSuffix)))
                    .findFirst();
        }
    }

    /// The name in messages.
    public String label() {
        return label;
    }

    /// Returns the lines of a shell script that warn on other platforms. They do not exit,
    /// because commands without native code can still work with an installed JDK.
    String shellWarning() {
        return """
        case $(uname -sm) in
        *'%s'*) ;;
        *) echo '%s' >&2 ;;
        esac
        """
                .formatted(unamePart, warning());
    }

    /// Returns the equivalent of [#shellWarning] for a Windows batch file.
    String batchWarning() {
        return this == WINDOWS ? "" : "@echo " + warning() + ">&2\r\n";
    }

    private String warning() {
        return "This copy of Ironwright is for "
                + label
                + ", and may not work on this computer."
                + " Ask your instructor for the archive for your platform.";
    }
}
