package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.generator.internal.export.MissingMethod;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The user's files in an export, which a new export leaves as they are.
///
/// @param files the edited and added files
/// @param missingMethods the generated methods that the edited classes lack
public record KeptEdits(HandWritten files, List<MissingMethod> missingMethods) {

    public static final KeptEdits NONE = new KeptEdits(HandWritten.NONE, List.of());

    /// Reads the user's files, and compares them with the project that is about to be written.
    ///
    /// @throws GenerationException if a file cannot be read
    public static KeptEdits in(Path folder, GeneratedProject project) {
        var files = HandWritten.in(folder, project);
        var missingMethods = new ArrayList<MissingMethod>();
        files.changed()
                .forEach((path, text) -> {
                    if (path.startsWith("src/main/") && path.endsWith(".java")) {
                        var generated = project.file(path).orElseThrow();
                        missingMethods.addAll(MissingMethod.in(text, generated.text()));
                    }
                });
        return new KeptEdits(files, missingMethods);
    }
}
