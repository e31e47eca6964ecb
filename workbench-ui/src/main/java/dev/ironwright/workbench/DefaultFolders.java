package dev.ironwright.workbench;

import dev.ironwright.protocols.generator.GeneratedProject;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/// Chooses folders for new and generated projects that do not collide with existing ones.
final class DefaultFolders {

    private static final Path SOURCE_ROOT = Path.of("src", "main", "java");

    private DefaultFolders() {}

    /// Returns a folder in `parent` that does not exist: `name`, or else `name-2`, and so on.
    static Path unusedFolder(Path parent, String name) {
        return firstAcceptable(parent, name, folder -> !Files.exists(folder));
    }

    /// Returns the folder in `parent` for a model's implementation, reusing an earlier one. The
    /// suffix distinguishes it from the model's own project, which has the model's name.
    static Path generatedCodeFolder(Path parent, String model) {
        var name = model.replace(':', '-') + "-generated";
        return firstAcceptable(parent, name, GeneratedProject::acceptsFolder);
    }

    /// Returns the folder that contains the project if `folder` is among a project's sources,
    /// and otherwise `folder`. A project created among the sources would be compiled with them.
    static Path outsideSources(Path folder) {
        for (var ancestor = folder.toAbsolutePath();
                ancestor != null;
                ancestor = ancestor.getParent()) {
            if (ancestor.endsWith(SOURCE_ROOT)) {
                return ancestor.resolve("../../../..").normalize();
            }
        }
        return folder;
    }

    private static Path firstAcceptable(Path parent, String name, Predicate<Path> isAcceptable) {
        var folder = parent.resolve(name);
        for (int number = 2; !isAcceptable.test(folder); number++) {
            folder = parent.resolve(name + "-" + number);
        }
        return folder;
    }
}
