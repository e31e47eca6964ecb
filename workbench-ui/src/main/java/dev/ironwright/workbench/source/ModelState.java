package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.Loaded;

import java.util.Optional;

/// The compilation status of the open model.
public sealed interface ModelState {

    /// No model is open.
    record None() implements ModelState {}

    /// The model is being loaded and compiled.
    record Compiling() implements ModelState {}

    /// The model compiled successfully. Its source may have been edited since.
    record Ready(Loaded model) implements ModelState {}

    /// The model failed to load. The reason is shown if there are no compiler diagnostics.
    record Broken(String reason) implements ModelState {}

    /// The model, when there is one.
    default Optional<Loaded> ready() {
        return switch (this) {
            case Ready(var model) -> Optional.of(model);
            case None _, Compiling _, Broken _ -> Optional.empty();
        };
    }
}
