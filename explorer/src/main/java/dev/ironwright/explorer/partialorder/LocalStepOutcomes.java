package dev.ironwright.explorer.partialorder;

import com.google.common.primitives.ImmutableIntArray;

import java.util.List;

/// The outcomes of one local action or packet delivery in one host state, as seen by
/// partial-order reduction.
///
/// @param transitions the possible outcomes
/// @param evaluationFailed true if the model's code fails, or reaches a state or packet that is
///     not known yet
record LocalStepOutcomes(List<LocalTransition> transitions, boolean evaluationFailed) {

    static final LocalStepOutcomes FAILED_EVALUATION = new LocalStepOutcomes(List.of(), true);

    /// One outcome of a host's step.
    ///
    /// @param nextStateId the id of the host's next state
    /// @param sentPacketIds the ids of the packets sent, in canonical order
    /// @param ghostVisibleLabel the action and packets by which ghost variables can distinguish
    ///     this outcome
    /// @param observedByGhost true if the ghost variables observe the step
    record LocalTransition(
            int nextStateId,
            ImmutableIntArray sentPacketIds,
            ImmutableIntArray ghostVisibleLabel,
            boolean observedByGhost) {}
}
