package dev.ironwright.invariants.prover.value;

import dev.ironwright.invariants.prover.logic.Term;
import dev.ironwright.invariants.prover.logic.Terms;
import dev.ironwright.protocols.HostId;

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

    /// Returns the ids of the first hosts of a role. The count must not be negative.
    public static SymbolicCollection hostIds(Class<?> stateClass, Term count) {
        return SymbolicCollection.indices(count)
                .map(index -> hostId(stateClass, index.term()))
                .countedByValue();
    }

    /// Returns the index in a host id.
    public static Term indexOf(Value hostId) {
        return hostId.field(1).term();
    }

    public Value host(Term index) {
        return hostId(stateClass, index);
    }

    public SymbolicCollection hosts() {
        return hostIds(stateClass, size);
    }

    /// Returns the next host on the ring. It is a conditional, so rings need no axioms.
    public Value hostAfter(Value hostId) {
        var nextIndex = Terms.plus(indexOf(hostId), Terms.ONE);
        return host(Terms.conditional(Terms.equal(nextIndex, size), Terms.ZERO, nextIndex));
    }

    /// Returns the state in which a host starts, given its `Local`.
    public Value initialState(Value context) {
        var outcome = initializer.call(context);
        return isOneSilentMove(outcome)
                ? outcome.field(0)
                : Rejections.rejectOnce(
                        new UnsupportedConstructException(
                                "a host initializer that chooses or sends",
                                "Start in one state, and choose or send in an action."));
    }

    private static boolean isOneSilentMove(Value outcome) {
        if (outcome instanceof Value.Choice choice) {
            return isOneSilentMove(choice.ifTrue()) && isOneSilentMove(choice.ifFalse());
        }
        // An initializer that throws is left to its own obligation.
        return outcome == Value.Marker.UNDEFINED
                || outcome instanceof Value.Composite
                        && outcome.field(1).elements().isEmpty().isTrue();
    }
}
