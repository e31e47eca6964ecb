/// Conformance checking (trace validation): replays the step logs of running hosts in the
/// model. The entry point is [StepLogs].
///
/// `LogReplayer` searches depth-first for an execution that fits all logs. `LoggedStepMatcher`
/// lists the `Candidate`s for a host's next line. There is one mutable `ReplayedSystemState`,
/// which the `Backtracker` reverts with an `UndoLog`, so a complete log is streamed.
/// `ReplayedNetwork` infers a loss or a duplicate when a receive needs it.
///
/// Steps of different hosts commute, so a line is postponed only if a later send could give it
/// another candidate. Timestamps only choose the first order to try, unless the skew is
/// limited.
///
/// `ReplayedClaims` checks the claims after every step. A violation may be due to a wrong
/// guess, so it is confirmed only if every fitting execution has one. A search that reaches a
/// limit is inconclusive, and a claim that was skipped has a `SkipReason`.
@NullMarked
package dev.ironwright.invariants.conform;

import org.jspecify.annotations.NullMarked;
