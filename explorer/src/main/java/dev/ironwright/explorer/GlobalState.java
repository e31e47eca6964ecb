package dev.ironwright.explorer;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Packet;

import java.util.List;
import java.util.Optional;

/// A state of the whole system: all hosts, the network and any global variables.
///
/// @param hosts each host with its state, in setup order
/// @param network the packets in flight: each listed once on a duplicating network, otherwise
///   once per copy, and in send order per channel on an ordered network
/// @param shared the shared variables, if any
/// @param ghost the ghost variables, if any
/// @param environment the fault and clock state, if the model has faults or clocks
public record GlobalState(
        List<At<?>> hosts,
        List<Packet<?>> network,
        Optional<Object> shared,
        Optional<Object> ghost,
        Optional<Environment> environment) {

    public GlobalState {
        hosts = List.copyOf(hosts);
        network = List.copyOf(network);
    }

    /// Creates a state of a model without faults or clocks.
    public GlobalState(
            List<At<?>> hosts,
            List<Packet<?>> network,
            Optional<Object> sharedVariables,
            Optional<Object> ghostVariables) {
        this(hosts, network, sharedVariables, ghostVariables, Optional.empty());
    }
}
