package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.loader.TextFile;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

import javax.lang.model.SourceVersion;

/// The names that a user chose for an exported project. The project records them, so that a later
/// export to its folder keeps them.
///
/// @param packageName the package of the generated classes, unless it is the default
/// @param coordinates `GROUP:ARTIFACT` or `GROUP:ARTIFACT:VERSION`, unless they are the default
public record ExportNames(Optional<String> packageName, Optional<String> coordinates) {

    public static final ExportNames DEFAULT = new ExportNames(Optional.empty(), Optional.empty());

    /// The file that records the names. A project with the default names lacks it.
    public static final String FILE = ".ironwright-names";

    public static final String VALID_PACKAGES =
            "a Java package such as com.example.lock, outside those of the JDK and dev.ironwright";

    public static final String VALID_COORDINATES =
            "GROUP:ARTIFACT or GROUP:ARTIFACT:VERSION, such as com.example:lock:1.0";

    private static final Pattern RESERVED_PACKAGE =
            Pattern.compile(
                    "^(java|javax|jdk|sun|com\\.sun)(\\.|$)|(^|\\.)dev\\.ironwright(\\.|$)");

    private static final Pattern COORDINATES =
            Pattern.compile("\\w[\\w-]*(\\.[\\w-]+)*:\\w[\\w.-]*(:\\w[\\w.+-]*)?");

    /// @throws IllegalArgumentException if a name is invalid
    public ExportNames {
        if (!packageName.map(ExportNames::isValidPackage).orElse(true)) {
            throw new IllegalArgumentException("the package must be " + VALID_PACKAGES);
        }
        if (!coordinates.map(ExportNames::areValidCoordinates).orElse(true)) {
            throw new IllegalArgumentException("the coordinates must be " + VALID_COORDINATES);
        }
    }

    public static boolean isValidPackage(String name) {
        return name.matches("[\\w.]+")
                && SourceVersion.isName(name)
                && !RESERVED_PACKAGE.matcher(name).find();
    }

    public static boolean areValidCoordinates(String text) {
        return COORDINATES.matcher(text).matches();
    }

    /// Returns the names that the project in a folder records.
    ///
    /// @throws IllegalArgumentException if a recorded name is invalid
    public static ExportNames recordedIn(Path folder) throws IOException {
        var recorded = new Properties();
        if (Files.isRegularFile(folder.resolve(FILE))) {
            recorded.load(new StringReader(TextFile.read(folder.resolve(FILE))));
        }
        return new ExportNames(
                Optional.ofNullable(recorded.getProperty("package")),
                Optional.ofNullable(recorded.getProperty("coordinates")));
    }

    /// Returns these names, completed by the given ones.
    public ExportNames or(ExportNames others) {
        return new ExportNames(
                packageName.or(others::packageName), coordinates.or(others::coordinates));
    }

    /// Returns the text of [#FILE].
    String fileText() {
        return "# Later exports to this folder keep these options of generate.\n"
                + packageName.map("package=%s\n"::formatted).orElse("")
                + coordinates.map("coordinates=%s\n"::formatted).orElse("");
    }
}
