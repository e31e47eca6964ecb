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

    /// Returns the replay without the states that must stay hidden.
    static ReplayResult without(ReplayResult result) {
        return result.next()
                .map(next -> truncate(result, lastVisiblePosition(result, next.position())))
                .orElse(result);
    }

    /// Returns the last position that may be shown: that of the previous question, or the
    /// start.
    ///
    /// @param next the position of the first question without a right answer
    /// @return the position, or -1 if even the initial state is hidden
    private static int lastVisiblePosition(ReplayResult result, int next) {
        return result.questions().stream()
                .mapToInt(ReplayResult.Question::position)
                .filter(position -> position < next)
                .max()
                .orElse(next == 0 ? -1 : 0);
    }

    private static ReplayResult truncate(ReplayResult result, int last) {
        return new ReplayResult(
                result.scenario(),
                result.trace().flatMap(trace -> prefix(trace, last)),
                result.notes(),
                result.checks().stream()
                        .map(each ->
                                each.position() <= last || each.passed()
                                        ? each
                                        : new ReplayResult.CheckResult(
                                                each.position(), each.line(), Optional.of(HIDDEN)))
                        .toList(),
                result.questions(),
                result.broken().stream()
                        .map(each ->
                                each.position() <= last
                                        ? each
                                        : new ReplayResult.Broken(
                                                each.position(), each.line(), each.claim(), HIDDEN))
                        .toList(),
                result.stop()
                        .map(stop ->
                                stop.position() <= last
                                        ? stop
                                        : new ReplayResult.Stop(
                                                stop.position(), stop.line(), HIDDEN, List.of())));
    }

    private static Optional<Trace> prefix(Trace trace, int last) {
        return last < 0
                ? Optional.empty()
                : Optional.of(
                        new Trace(
                                trace.initial(),
                                trace.transitions()
                                        .subList(0, Math.min(last, trace.transitions().size()))));
    }
}
