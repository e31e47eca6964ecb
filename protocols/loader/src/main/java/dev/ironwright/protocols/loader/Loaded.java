package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.model.Model;

import java.util.List;
import java.util.Optional;

/// A loaded model and its source code.
///
/// @param name the model's name, followed by `:variant` if a variant was applied
/// @param sources read on demand; has no files if only classes were found
/// @param variant the seeded bug or configuration that was applied
/// @param warnings problems that do not prevent checking
public record Loaded(
        String name,
        Model model,
        Sources sources,
        Optional<Variant> variant,
        List<Diagnostic> warnings) {

    public Loaded {
        warnings = List.copyOf(warnings);
    }
}
