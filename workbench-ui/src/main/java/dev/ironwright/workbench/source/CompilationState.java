package dev.ironwright.workbench.source;

import dev.ironwright.protocols.loader.Loaded;

import java.util.Optional;

/// The compilation status of the open model.
public sealed interface CompilationState {

    /// No model is open.
    record NoModel() implements CompilationState {}

    /// The model is being loaded and compiled.
    record Compiling() implements CompilationState {}

    /// The model compiled successfully. Its source may have been edited since.
    record Ready(Loaded loadedModel) implements CompilationState {}

    /// The model failed to load. The reason is shown if there are no compiler diagnostics.
    record LoadFailed(String failureReason) implements CompilationState {}

    /// The model, when there is one.
    default Optional<Loaded> compiledModel() {
        return switch (this) {
            case Ready(var loadedModel) -> Optional.of(loadedModel);
            case NoModel _, Compiling _, LoadFailed _ -> Optional.empty();
        };
    }
}
