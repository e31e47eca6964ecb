package dev.ironwright.workbench.state;

import dev.ironwright.workbench.bounds.SearchFormViewModel;
import dev.ironwright.workbench.explore.ExploreViewModel;
import dev.ironwright.workbench.run.RunViewModel;
import dev.ironwright.workbench.source.CompilationState;
import dev.ironwright.workbench.source.SourceViewModel;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.StringBinding;

/// Determines whether the open model can be checked, and explains why if it cannot.
public record RunReadiness(
        SourceViewModel source,
        SearchFormViewModel form,
        RunViewModel searchRun,
        ExploreViewModel exploration) {

    public static final String BUG_HUNT_MESSAGE =
            "Searches are disabled during a manual bug hunt. End the hunt in the Explore menu.";

    /// Returns why Check is disabled, or an empty string.
    public String runDisabledReason() {
        if (exploration.bugHuntModeProperty().get()) {
            return BUG_HUNT_MESSAGE;
        }
        if (searchRun.stateProperty().get().isRunning()) {
            return "A search is already running. Stop it first.";
        }
        if (source.compilationStateProperty().get() instanceof CompilationState.Compiling) {
            return ""; // The search starts when compilation ends.
        }
        return notReadyReason();
    }

    /// Returns why the model cannot be explored, or an empty string.
    public String notReadyReason() {
        var modelState = source.compilationStateProperty().get();
        if (modelState instanceof CompilationState.NoModel) {
            return "No model is open. Select a protocol in the library.";
        }
        if (modelState instanceof CompilationState.Compiling) {
            return "The model is being compiled.";
        }
        var conflictingFile = source.conflictingFileProperty().get();
        if (conflictingFile.isPresent()) {
            return "Another program has changed %s. Choose which version to keep on the Model page."
                    .formatted(conflictingFile.get().shortName());
        }
        if (modelState instanceof CompilationState.LoadFailed
                && !source.hasUnsavedChangesProperty().get()) {
            return "The model has errors: see the problems below the source.";
        }
        return form.validationError().get();
    }

    StringBinding bindRunDisabledReason() {
        return Bindings.createStringBinding(
                this::runDisabledReason,
                source.compilationStateProperty(),
                source.hasUnsavedChangesProperty(),
                source.conflictingFileProperty(),
                form.validationError(),
                exploration.bugHuntModeProperty(),
                searchRun.stateProperty());
    }
}
