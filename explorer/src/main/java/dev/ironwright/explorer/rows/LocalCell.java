package dev.ironwright.explorer.rows;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance.BoundAction;

import java.util.List;
import java.util.Optional;

/// The cached result of evaluating one action on one input: a *cell* of the transition tables.
///
/// @param key the ids of the action and its input
/// @param action the action, with the shared variables in its shared component if it has one
/// @param state the host's state, or the shared variables if no host acts
/// @param read the packet, inbox or shared variables read; otherwise the same as `state`
/// @param outcome the result after applying step constraints
/// @param moves the outcomes as ids; empty if the action is disabled
/// @param reason the id of the reason why the action is disabled, or -1
/// @param answer the result before applying step constraints
public record LocalCell(
        Key key,
        BoundAction action,
        Object state,
        Object read,
        Outcome<?> outcome,
        List<LocalMove> moves,
        int reason,
        Outcome<?> answer) {

    /// Returns a copy with the given unconstrained result.
    public LocalCell answering(Outcome<?> unconstrainedOutcome) {
        return new LocalCell(
                key, action, state, read, outcome, moves, reason, unconstrainedOutcome);
    }

    /// Converts this cell to model values.
    ///
    /// @param hosts the hosts of the instance
    public Cell asValue(List<HostId> hosts) {
        boolean hasExtraInput =
                switch (action.action()) {
                    case HostAction<?> _, SharedAction<?> _ -> false;
                    case Receive<?, ?> _,
                            ReadInbox<?, ?> _,
                            PairAction<?, ?> _,
                            ReadHosts<?, ?> _,
                            HostSharedAction<?, ?> _ ->
                            true;
                };
        return new Cell(
                key.host < 0 ? Optional.empty() : Optional.of(hosts.get(key.host)),
                action.action(),
                state,
                hasExtraInput ? Optional.of(read) : Optional.empty(),
                outcome,
                answer);
    }

    /// The cache key of an action evaluation.
    ///
    /// @param action the action's index in the instance
    /// @param host the host's index, or -1
    /// @param state the id of the host's state, or of the shared variables if no host acts
    /// @param read the id of the action's other input, unique for this action
    /// @param shared the id of the shared variables on which a receiving step depends, or -1
    public record Key(int action, int host, int state, long read, int shared) {

        /// Creates the key of any other step.
        public Key(int actionIndex, int hostIndex, int stateId, long inputId) {
            this(actionIndex, hostIndex, stateId, inputId, -1);
        }

        /// Mixes all bits, because many keys share the same state or packet.
        @Override
        public int hashCode() {
            long packedIds = (long) state << Integer.SIZE | (long) action << Short.SIZE | host + 1;
            return (int)
                    (StableHash.mix(
                                    packedIds
                                            + StableHash.mix(
                                                    read + (shared + 1L) * 0x9E3779B97F4A7C15L))
                            >>> Integer.SIZE);
        }
    }

    /// One outcome of an action, expressed as value ids.
    ///
    /// @param next the id of the next state of the host, or of the shared variables
    /// @param shared the id written to the shared variables, or -1
    /// @param sends pairs of a channel slot and the id of the messages sent on it
    public record LocalMove(int next, int shared, ImmutableIntArray sends, Event event) {}
}
