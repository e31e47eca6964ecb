/// The core of the search: a [SearchWorker] expands states, and a [Monitor] checks claims on
/// them. [SuccessorGenerator] computes the successors of a single state. The algorithms that
/// decide the order are in `dev.ironwright.explorer.internal.algorithm`.
///
/// ## One step
///
/// 1. The worker unpacks a state, and a `SuccessorFinder` lists its `EnabledTransitions`, from
///    the tables or by direct evaluation.
/// 2. `StepClaimChecker` checks the step claims on all of them.
/// 3. The worker adds each transition's change to the state's fingerprint, and collects the
///    sums in `SuccessorCandidates`.
/// 4. The visited set looks up the whole batch. Only the new successors are built, checked and
///    passed to a `StateSink`. Violations go to the shared `SearchFindings`.
///
/// Subclasses of the worker change the key of a successor, for exact search and the
/// reductions.
///
/// ## Sleep sets
///
/// After a step of host B, `SleepSets` skips the steps of lower-numbered hosts whose inputs B
/// did not change. No state is missed or found at a greater depth. Let u have depth k + 1, and
/// among the steps to u from depth k, take one of the highest-numbered host A, from the state
/// s. If it was skipped, s was reached from some p by a step b of a host B > A, and A had the
/// same inputs in p. Then A's step leads from p to a state at depth k, from which b leads to
/// u. That contradicts the choice of A. Sleep sets are off if the steps of different hosts can
/// depend on each other, as they do with shared variables, faults or constraints.
@NullMarked
package dev.ironwright.explorer.search;

import org.jspecify.annotations.NullMarked;
