package dev.ironwright.launcher.cli.course;

import dev.ironwright.launcher.build.Documentation;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.protocols.internal.Installation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/// The course that comes with Ironwright.
///
/// @param installationRoot the root of the package or checkout
record ShippedCourse(Path installationRoot) {

    static Optional<ShippedCourse> find() {
        return Installation.current().map(Installation::homeFolder).map(ShippedCourse::new);
    }

    /// Resolves the lab named on the command line.
    static Path findLabFolder(String labName) {
        var path = Path.of(labName);
        return find().map(course -> course.resolveLab(path)).orElse(path);
    }

    /// Returns the shipped lab for a path such as `course/lock`, unless the working directory has a
    /// course of its own: a misspelt lab of that course must not be graded with our rules.
    Path resolveLab(Path labPath) {
        var courseFolder = Path.of("course");
        return labPath.normalize().startsWith(courseFolder)
                        && !Files.exists(courseFolder, LinkOption.NOFOLLOW_LINKS)
                        && Files.isDirectory(installationRoot.resolve(labPath))
                ? installationRoot.resolve(labPath)
                : labPath;
    }

    /// Copies the course and the manual into a folder, unless that would replace a file.
    void copyTo(Path folder) throws IOException {
        if (Files.exists(folder) && !Files.isDirectory(folder)) {
            throw CommandFailure.usageError("not a folder: " + folder, "Choose another name.");
        }
        var files = Documentation.documentationFiles(installationRoot);
        for (var file : files) {
            if (Files.exists(folder.resolve(file), LinkOption.NOFOLLOW_LINKS)) {
                throw CommandFailure.usageError(
                        "the file already exists: " + folder.resolve(file),
                        "Choose another folder. Nothing was written.");
            }
        }
        for (var file : files) {
            var targetFile = folder.resolve(file);
            Files.createDirectories(targetFile.getParent());
            // Files.copy would keep the permissions of a read-only installation.
            Files.write(targetFile, Files.readAllBytes(installationRoot.resolve(file)));
        }
    }
}
