package dev.ironwright.workbench.source;

import dev.ironwright.workbench.code.JavaTokens;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import javax.lang.model.SourceVersion;

/// Creates a further source file for a model.

final class NewSourceFile {

    private static final Pattern PACKAGE_DECLARATION = Pattern.compile("\\bpackage\\s[^;]+;");

    private NewSourceFile() {}

    /// Returns an unsaved file in the folder and package of `neighbour`.
    ///
    /// @param name a class name, with or without `.java`
    /// @throws IllegalArgumentException if the name is invalid or taken
    static OpenFile create(String name, OpenFile neighbour, List<Path> openPaths) {
        var className = name.replaceFirst("(?i)\\.java$", "");
        if (!SourceVersion.isIdentifier(className) || SourceVersion.isKeyword(className)) {
            throw new IllegalArgumentException("Enter a Java class name, such as Claims.");
        }
        var path = Path.of(neighbour.name()).resolveSibling(className + ".java");
        if (Files.exists(path) || openPaths.contains(path)) {
            throw new IllegalArgumentException(className + ".java exists. Choose another name.");
        }
        var declaration =
                PACKAGE_DECLARATION.matcher(
                        JavaTokens.maskCommentsAndStrings(neighbour.textProperty().get()));
        var header = declaration.find() ? declaration.group() + "\n\n" : "";
        return OpenFile.unsaved(path.toString(), header + "import dev.ironwright.protocols.*;\n\n");
    }
}
