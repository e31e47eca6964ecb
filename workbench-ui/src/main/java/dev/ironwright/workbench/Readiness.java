package dev.ironwright.workbench;

import dev.ironwright.workbench.bounds.FormViewModel;
import dev.ironwright.workbench.explore.ExploreViewModel;
import dev.ironwright.workbench.run.RunViewModel;
import dev.ironwright.workbench.source.ModelState;
import dev.ironwright.workbench.source.SourceViewModel;

/// Determines whether the open model can be checked, and explains why if it cannot.
record Readiness(
        SourceViewModel source, FormViewModel form, RunViewModel run, ExploreViewModel explore) {

    static final String BUG_HUNT_MESSAGE =
            "Searches are disabled during a manual bug hunt. End the hunt in the Explore menu.";

    /// Returns why Run is disabled, or an empty string.
    String whyNotRun() {
        if (explore.bugHuntProperty().get()) {
            return BUG_HUNT_MESSAGE;
        }
        if (run.stateProperty().get().running()) {
            return "A search is already running. Stop it first.";
        }
        if (source.stateProperty().get() instanceof ModelState.Compiling) {
            return ""; // The search starts when compilation ends.
        }
        return whyNotReady();
    }

    /// Returns why the model cannot be explored, or an empty string.
    String whyNotReady() {
        var state = source.stateProperty().get();
        if (state instanceof ModelState.None) {
            return "No model is open. Select a protocol in the library.";
        }
        if (state instanceof ModelState.Compiling) {
            return "The model is being compiled.";
        }
        var conflict = source.conflictingFileProperty().get();
        if (conflict.isPresent()) {
            return "Another program has changed %s. Choose which version to keep on the Model page."
                    .formatted(conflict.get().shortName());
        }
        if (state instanceof ModelState.Broken && !source.dirtyProperty().get()) {
            return "The model does not compile: see the problems below the source.";
        }
        return form.problem().get();
    }
}
