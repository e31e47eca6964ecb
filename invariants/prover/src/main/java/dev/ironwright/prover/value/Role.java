package dev.ironwright.prover.value;

import dev.ironwright.protocols.HostId;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

/// The symbolic counterpart of a role in the setup.
///
/// @param size the number of hosts, which is not negative
/// @param initializer the lambda that returns a host's initial outcome
public record Role(Class<?> stateClass, Term size, Value initializer) {

    /// Returns the name of the role that has this state class.
    public static String nameOf(Class<?> stateClass) {
        return HostId.of(stateClass, 0).role();
    }

    /// Returns the id of a host in the role that has this state class.
    public static Value hostId(Class<?> stateClass, Term index) {
        return Value.composite(HostId.class, Value.constant(nameOf(stateClass)), Value.of(index));
    }

    /// Returns the ids that have these ascending indices.
    public static SymbolicCollection hostIds(Class<?> stateClass, SymbolicCollection indices) {
        var ids = indices.map(index -> hostId(stateClass, index.term()));
        // Both counts are equal. The facts about a sorted list count positions.
        return Translation.unfolds() ? ids : ids.countedByValue(it -> hostId(stateClass, it));
    }

    /// Returns the index in a host id.
    public static Term indexOf(Value hostId) {
        return hostId.field(1).term();
    }

    public Value host(Term index) {
        return hostId(stateClass, index);
    }

    public SymbolicCollection hosts() {
        return hostIds(stateClass, SymbolicCollection.indices(size));
    }

    /// Returns the next host on the ring. It is a conditional, so rings need no axioms.
    public Value hostAfter(Value hostId) {
        var nextIndex = Terms.plus(indexOf(hostId), Terms.ONE);
        return host(Terms.conditional(Terms.equal(nextIndex, size), Terms.ZERO, nextIndex));
    }
}
