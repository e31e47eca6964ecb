/// The `estimate` operation. [StateSpaceEstimation] predicts the size of a state space, and
/// [EstimateDocument] reports it with advice on reducing it.
@NullMarked
package dev.ironwright.operations.estimate;

import org.jspecify.annotations.NullMarked;
