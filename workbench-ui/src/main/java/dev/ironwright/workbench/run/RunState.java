package dev.ironwright.workbench.run;

import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;

import java.util.Optional;

/// The lifecycle state of a search started from the window.
public sealed interface RunState {

    /// No search has run since the model was opened.
    record Idle() implements RunState {}

    /// The search is in progress; `latest` is its most recent progress report, if any.
    record Running(Subject subject, Phase phase, Optional<Progress.Snapshot> latest)
            implements RunState {}

    /// The search ended with a verdict; `latest` is its last progress report, if any.
    record Finished(Subject subject, Report report, Optional<Progress.Snapshot> latest)
            implements RunState {}

    /// The search threw an exception that the model did not cause.
    record Crashed(Subject subject, Throwable thrown) implements RunState {}

    /// Whether an active search is running, paused or stopping.
    enum Phase {
        ACTIVE,
        PAUSED,
        STOPPING
    }

    /// True while the search can be paused or stopped.
    default boolean running() {
        return this instanceof Running;
    }

    /// Returns the subject of the current or last search.
    default Optional<Subject> subjectOfRun() {
        return switch (this) {
            case Idle _ -> Optional.empty();
            case Running(var subject, _, _) -> Optional.of(subject);
            case Finished(var subject, _, _) -> Optional.of(subject);
            case Crashed(var subject, _) -> Optional.of(subject);
        };
    }
}
