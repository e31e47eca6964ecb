package dev.ironwright.workbench.run;

import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;

import java.util.Optional;

/// The lifecycle state of a search started from the window.
public sealed interface RunState {

    /// No search has run since the model was opened.
    record Idle() implements RunState {}

    /// The search is in progress; `latestProgress` is its most recent progress report, if any.
    record Running(
            ConfiguredModel configuredModel,
            Phase phase,
            Optional<Progress.Snapshot> latestProgress)
            implements RunState {}

    /// The search ended with a verdict; `latestProgress` is its last progress report, if any.
    record Finished(
            ConfiguredModel configuredModel,
            Report report,
            Optional<Progress.Snapshot> latestProgress)
            implements RunState {}

    /// The stored result of an earlier session.
    record Restored(SearchSummary summary) implements RunState {}

    /// The search threw an exception that the model did not cause.
    record Crashed(ConfiguredModel configuredModel, Throwable failure) implements RunState {}

    /// Whether an active search is running, paused or stopping.
    enum Phase {
        ACTIVE,
        PAUSED,
        STOPPING
    }

    /// True while the search can be paused or stopped.
    default boolean isRunning() {
        return this instanceof Running;
    }

    /// Returns the subject of the current or last search.
    default Optional<ConfiguredModel> searchedModel() {
        return switch (this) {
            case Idle _, Restored _ -> Optional.empty();
            case Running(var configuredModel, _, _) -> Optional.of(configuredModel);
            case Finished(var configuredModel, _, _) -> Optional.of(configuredModel);
            case Crashed(var configuredModel, _) -> Optional.of(configuredModel);
        };
    }
}
