package dev.ironwright.launcher.json;

import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.flow.SourceLine;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.reports.suspects.Suspect;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// The steps of a safety counterexample that are most worth examining. Each may be correct.
///
/// @param basis The experiments ran on a `complete` or a `partial` graph of states. Outside a
///     partial one, a violation may remain. There are no suspects if the graph was `too-thin`, or
///     if the experiments were `unavailable` for this trace or were `cancelled`.
/// @param states The graph has this number of states.
/// @param ranked These are at most three suspects, with the most likely one first.
public record SuspectsJson(String basis, int states, List<Step> ranked) {

    /// A suspect step.
    ///
    /// @param state The step leads to the state with this number. The first state has number 1.
    /// @param step This is the step's host and action.
    /// @param file This is the name of the source file of the step's code, if it is known.
    /// @param line This is the line in that file.
    /// @param experiment This sentence states a restriction of the step's action under which the
    ///     graph has no violation.
    record Step(
            int state,
            String step,
            @Nullable String file,
            @Nullable Integer line,
            String experiment) {}

    /// Converts the suspects of a trace, if there was a search for them.
    public static Optional<SuspectsJson> of(TraceOverview.Subject subject) {
        return subject.suspects()
                .map(found ->
                        new SuspectsJson(
                                Json.kebabCaseName(found.basis()),
                                found.stateCount(),
                                Json.mapToList(found.ranked(), it -> stepOf(it, subject))));
    }

    private static Step stepOf(Suspect suspect, TraceOverview.Subject subject) {
        return new Step(
                TraceTree.displayNumber(suspect.stateIndex()),
                subject.titleOf(suspect.stateIndex()),
                suspect.line().map(SourceLine::fileName).orElse(null),
                suspect.line().map(SourceLine::number).orElse(null),
                suspect.experiment().sentence());
    }
}
