package dev.ironwright.protocols.model;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;

import java.util.Optional;

/// One cached evaluation of an action during a search: its inputs and its result.
///
/// @param host the acting host; empty for an action on the shared variables
/// @param state the host's state, or the shared variables if there is no host
/// @param read the additional input: a packet, an inbox or the shared variables
/// @param outcome the result after step constraints; see [StepRunner#applyStepConstraints]
/// @param answer the result that the action returned
public record Cell(
        Optional<HostId> host,
        Action<?> action,
        Object state,
        Optional<Object> read,
        Outcome<?> outcome,
        Outcome<?> answer) {

    /// Creates an entry whose result no step constraint has pruned.
    public Cell(
            Optional<HostId> host,
            Action<?> action,
            Object state,
            Optional<Object> extraInput,
            Outcome<?> outcome) {
        this(host, action, state, extraInput, outcome, outcome);
    }
}
