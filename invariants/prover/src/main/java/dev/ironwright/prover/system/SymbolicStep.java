package dev.ironwright.prover.system;

import dev.ironwright.prover.value.Value;

/// One way in which a step can go.
///
/// @param action is undefined for a step of the environment
/// @param host is undefined unless a host acts
/// @param input the state of that host, or the shared variables, before the step
/// @param received the received packet, or undefined
public record SymbolicStep(
        Value action, Value host, Value input, Value received, Value move, SymbolicState after) {

    static SymbolicStep ofEnvironment(SymbolicState after) {
        var none = Value.Marker.UNDEFINED;
        return new SymbolicStep(none, none, none, none, none, after);
    }
}
