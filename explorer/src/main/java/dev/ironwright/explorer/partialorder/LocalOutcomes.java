package dev.ironwright.explorer.partialorder;

import com.google.common.primitives.ImmutableIntArray;

import java.util.List;

/// The outcomes of one local action or packet delivery in one host state, as seen by
/// partial-order reduction.
///
/// @param moves the possible outcomes
/// @param fails true if the model's code fails, or reaches a state or packet that is not known
///   yet
record LocalOutcomes(List<Move> moves, boolean fails) {

    static final LocalOutcomes FAILING = new LocalOutcomes(List.of(), true);

    /// One outcome of a host's step.
    ///
    /// @param next the id of the host's next state
    /// @param sends the ids of the packets sent, in canonical order
    /// @param label the action and packets by which ghost variables can distinguish this
    ///   outcome
    /// @param observed true if the ghost variables observe the step
    record Move(int next, ImmutableIntArray sends, ImmutableIntArray label, boolean observed) {}
}
