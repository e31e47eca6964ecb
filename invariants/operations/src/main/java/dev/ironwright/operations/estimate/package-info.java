/// The `estimate` operation. [StateSpaceEstimation] predicts the size of a state space, and
/// [EstimateDocument] reports it with advice on reducing it.
///
/// The forecast comes from `dev.ironwright.invariants.Estimate`, and the advice from
/// `dev.ironwright.reports.advice`.
@NullMarked
package dev.ironwright.operations.estimate;

import org.jspecify.annotations.NullMarked;
