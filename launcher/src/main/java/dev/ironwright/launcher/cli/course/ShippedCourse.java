package dev.ironwright.launcher.cli.course;

import dev.ironwright.launcher.build.Documentation;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.protocols.internal.Installation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/// The course that comes with Ironwright.
///
/// @param home the root of the package or checkout
record ShippedCourse(Path home) {

    static Optional<ShippedCourse> find() {
        return Installation.current().map(Installation::home).map(ShippedCourse::new);
    }

    /// Resolves the lab named on the command line.
    static Path lab(String name) {
        var path = Path.of(name);
        return find().map(courseFolder -> courseFolder.resolve(path)).orElse(path);
    }

    /// Returns the shipped lab for a path such as `course/lock`, unless the working directory has a
    /// course of its own: a misspelt lab of that course must not be graded with our rules.
    Path resolve(Path lab) {
        var courseFolder = Path.of("course");
        return lab.normalize().startsWith(courseFolder)
                        && !Files.exists(courseFolder, LinkOption.NOFOLLOW_LINKS)
                        && Files.isDirectory(home.resolve(lab))
                ? home.resolve(lab)
                : lab;
    }

    /// Copies the course and the manual into a folder, unless that would replace a file.
    void copyTo(Path folder) throws IOException {
        if (Files.exists(folder) && !Files.isDirectory(folder)) {
            throw Failure.refused("not a folder: " + folder, "Choose another name.");
        }
        var files = Documentation.files(home);
        for (var file : files) {
            if (Files.exists(folder.resolve(file), LinkOption.NOFOLLOW_LINKS)) {
                throw Failure.refused(
                        "the file already exists: " + folder.resolve(file),
                        "Choose another folder. Nothing was written.");
            }
        }
        for (var file : files) {
            var copy = folder.resolve(file);
            Files.createDirectories(copy.getParent());
            // Files.copy would keep the permissions of a read-only installation.
            Files.write(copy, Files.readAllBytes(home.resolve(file)));
        }
    }
}
