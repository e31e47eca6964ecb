package dev.ironwright.operations.generate;

import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.GenerationException;
import dev.ironwright.protocols.generator.HandWritten;
import dev.ironwright.protocols.generator.parts.ExportNames;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Compares the names of a project with those of the earlier export that it replaces.
final class RenamedExport {

    private RenamedExport() {}

    static ExportNames recordedNames(Path folder) {
        try {
            return ExportNames.recordedIn(folder);
        } catch (IOException | IllegalArgumentException e) {
            throw new GenerationException(
                    "cannot read %s: %s; correct or delete the file"
                            .formatted(folder.resolve(ExportNames.FILE), e.getMessage()),
                    e);
        }
    }

    /// Returns the consequences of changed names. Call it before the project is written.
    static List<String> warnings(
            Path folder, GeneratedProject project, ExportNames names, HandWritten editedFiles) {
        var warnings = new ArrayList<String>();
        var earlierNames = recordedNames(folder);
        if (names.equals(earlierNames)) {
            return warnings;
        }
        boolean movesServer =
                Files.exists(folder.resolve("cluster.conf"))
                        && project.server()
                                .map(name -> "src/main/java/" + name.replace('.', '/') + ".java")
                                .filter(path -> !Files.exists(folder.resolve(path)))
                                .isPresent();
        if (movesServer) {
            warnings.add(
                    "the package has changed, and with it the digest of the servers' code. Stop all"
                            + " servers cleanly before you upgrade them, or export with the earlier"
                            + " --package.");
        }
        if (editedFiles.changed().containsKey("pom.xml")) {
            warnings.add(
                    "pom.xml was edited, so its coordinates and main class were not updated."
                            + " Change them there.");
        }
        return warnings;
    }
}
