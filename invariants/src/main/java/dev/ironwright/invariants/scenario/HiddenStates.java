package dev.ironwright.invariants.scenario;

import dev.ironwright.explorer.Trace;

import java.util.List;
import java.util.Optional;

/// Removes from a scenario's replay the states that would reveal the answer to an unsolved
/// `ask:` question.
final class HiddenStates {

    private static final String HIDDEN_MESSAGE =
            "details are hidden until the preceding question is answered correctly";

    private HiddenStates() {}

    /// Returns the replay without the states that must stay hidden.
    static ReplayResult without(ReplayResult result) {
        return result.next()
                .map(next -> truncate(result, lastVisiblePosition(result, next.position())))
                .orElse(result);
    }

    /// Returns the index of the last trace state that can be shown without revealing the
    /// answer to an exercise question. This is the state of the preceding question, or else
    /// the initial state.
    ///
    /// @param next the index of the state that the first unsolved question asks about
    ///
    /// @return the index, or -1 if even the initial state must be hidden
    private static int lastVisiblePosition(ReplayResult result, int next) {
        return result.questions().stream()
                .mapToInt(ReplayResult.Question::position)
                .filter(position -> position < next)
                .max()
                .orElse(next == 0 ? -1 : 0);
    }

    private static ReplayResult truncate(ReplayResult result, int lastVisible) {
        return new ReplayResult(
                result.scenario(),
                result.trace().flatMap(trace -> prefix(trace, lastVisible)),
                result.notes(),
                result.checks().stream()
                        .map(each ->
                                each.position() <= lastVisible || each.passed()
                                        ? each
                                        : new ReplayResult.CheckResult(
                                                each.position(),
                                                each.line(),
                                                Optional.of(HIDDEN_MESSAGE)))
                        .toList(),
                result.questions(),
                result.broken().stream()
                        .map(each ->
                                each.position() <= lastVisible
                                        ? each
                                        : new ReplayResult.Broken(
                                                each.position(),
                                                each.line(),
                                                each.claim(),
                                                HIDDEN_MESSAGE))
                        .toList(),
                result.stop()
                        .map(stop ->
                                stop.position() <= lastVisible
                                        ? stop
                                        : new ReplayResult.Stop(
                                                stop.position(),
                                                stop.line(),
                                                HIDDEN_MESSAGE,
                                                List.of())));
    }

    private static Optional<Trace> prefix(Trace trace, int lastVisible) {
        return lastVisible < 0
                ? Optional.empty()
                : Optional.of(
                        new Trace(
                                trace.initial(),
                                trace.transitions()
                                        .subList(
                                                0,
                                                Math.min(
                                                        lastVisible, trace.transitions().size()))));
    }
}
