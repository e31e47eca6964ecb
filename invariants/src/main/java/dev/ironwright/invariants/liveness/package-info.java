/// Liveness checking: fair-cycle detection, lasso counterexamples and WF1 proof chains. Also
/// explains unreachable goals. The entry point is [LivenessChecker].
///
/// ## Fair cycles
///
/// The `StateGraph` numbers all reachable states, without reduction. For each tuple of a
/// claim, `LassoDecider` states a counterexample as a `ViolationPattern`. `FairSccFinder`
/// looks for a fair component in its `ViolationRegion`, and `FairCycleBuilder` builds the
/// loop. A single state is a component too, because a behaviour may stutter.
/// `ProofChainChecker` checks the links of a chain on the same graph.
///
/// A step that a bound removes still counts as enabled (`BoundTruncations`). Every reported
/// lasso is therefore fair without the bound. If there is no lasso and a step was removed, the
/// claim is inconclusive.
///
/// ## Stalls
///
/// During a random search, `StallSearch` gives each walker a `StallProbe`, whose `FairRunner`
/// tests whether the protocol recovers. Those runs only select states. A `StallTrial` confirms
/// a violation with the same search for lassos, on a graph of the selected states; otherwise
/// the `Stall` is only suspected.
///
/// `UnreachedGoalExplainer` is separate, and affects no verdict.
@NullMarked
package dev.ironwright.invariants.liveness;

import org.jspecify.annotations.NullMarked;
