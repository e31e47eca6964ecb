package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.Trace;

import java.util.List;
import java.util.Optional;

/// Removes from a scenario's replay the states that would reveal the answer to an unsolved
/// `ask:` question.
final class HiddenStates {

    private static final String HIDDEN =
            "details are hidden until the preceding question is answered correctly";

    private HiddenStates() {}

    /// The same replay, with the states alone that may be told.
    static ReplayResult without(ReplayResult all) {
        return all.next().map(next -> cut(all, last(all, next.position()))).orElse(all);
    }

    /// The last position that is told: that of the question before, or the start.
    ///
    /// @param next the position of the first question without a right answer
    /// @return -1 when not even the start is told
    private static int last(ReplayResult all, int next) {
        return all.questions().stream()
                .mapToInt(ReplayResult.Question::position)
                .filter(position -> position < next)
                .max()
                .orElse(next == 0 ? -1 : 0);
    }

    private static ReplayResult cut(ReplayResult all, int last) {
        return new ReplayResult(
                all.scenario(),
                all.trace().flatMap(trace -> until(trace, last)),
                all.notes(),
                all.checks().stream()
                        .map(each ->
                                each.position() <= last || each.passed()
                                        ? each
                                        : new ReplayResult.Asked(
                                                each.position(), each.line(), Optional.of(HIDDEN)))
                        .toList(),
                all.questions(),
                all.broken().stream()
                        .map(each ->
                                each.position() <= last
                                        ? each
                                        : new ReplayResult.Broken(
                                                each.position(), each.line(), each.claim(), HIDDEN))
                        .toList(),
                all.stop()
                        .map(stop ->
                                stop.position() <= last
                                        ? stop
                                        : new ReplayResult.Stop(
                                                stop.position(), stop.line(), HIDDEN, List.of())));
    }

    private static Optional<Trace> until(Trace trace, int last) {
        return last < 0
                ? Optional.empty()
                : Optional.of(
                        new Trace(
                                trace.initial(),
                                trace.transitions()
                                        .subList(0, Math.min(last, trace.transitions().size()))));
    }
}
