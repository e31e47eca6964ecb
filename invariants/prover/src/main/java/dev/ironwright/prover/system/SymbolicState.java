package dev.ironwright.prover.system;

import dev.ironwright.protocols.At;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.SymbolicClocks;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Value;

import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/// A global state. A successor is an expression over its predecessor, not a second set of
/// functions.
///
/// @param hostStates the state of a host, by role and index
/// @param shared the shared variables, or undefined
/// @param ghosts the ghosts that the translation includes, by class
public record SymbolicState(
        BiFunction<Role, Term, Value> hostStates,
        Value shared,
        Map<Class<?>, Value> ghosts,
        SymbolicNetwork network,
        SymbolicClocks clocks,
        LateCopies lateCopies) {

    /// Returns a state of a specification, which has only shared variables.
    static SymbolicState ofSpecification(Value shared) {
        return new SymbolicState(
                (_, _) -> Value.Marker.UNDEFINED,
                shared,
                Map.of(),
                SymbolicNetwork.empty(false),
                SymbolicClocks.ZERO,
                LateCopies.NONE);
    }

    /// Returns the state that is an element of a collection of states.
    static SymbolicState of(Value element) {
        return element.payloadAs(SymbolicState.class);
    }

    /// Returns this state as an element for a collection of states.
    Value asValue() {
        return new Value.Internal(this);
    }

    /// Returns the `At` of each host in a role.
    public SymbolicCollection hostsOf(Role role) {
        return role.hosts()
                .map(id -> Value.composite(At.class, id, hostStates.apply(role, Role.indexOf(id))));
    }

    public SymbolicCollection packetsOf(Class<?> messageClass) {
        return network.packetsOf(messageClass);
    }

    /// Returns the number of copies of a packet that is in the network.
    public Term copiesOf(Value packet) {
        return network.consumes() ? network.copies().apply(packet) : Terms.ONE;
    }

    SymbolicState withHostState(
            Role changedRole, Term changedIndex, Value oldState, Value newState) {
        BiFunction<Role, Term, Value> newStates =
                (role, index) ->
                        role.stateClass() == changedRole.stateClass()
                                ? mergeChanges(
                                        Terms.equal(index, changedIndex),
                                        oldState,
                                        newState,
                                        hostStates.apply(role, index))
                                : hostStates.apply(role, index);
        return new SymbolicState(newStates, shared, ghosts, network, clocks, lateCopies);
    }

    /// Keeps the expression of each field that a step has only copied. A claim that reads no other
    /// field is then the same formula as before, and needs no solver.
    private static Value mergeChanges(Term isActor, Value before, Value after, Value own) {
        if (after.equals(before)) {
            return own;
        }
        if (before instanceof Value.Composite old
                && own instanceof Value.Composite
                && after instanceof Value.Composite(var type, var fields)
                && old.type() == type) {
            var merged =
                    IntStream.range(0, fields.size())
                            .mapToObj(i ->
                                    mergeChanges(
                                            isActor, old.field(i), fields.get(i), own.field(i)));
            return new Value.Composite(type, merged.toList());
        }
        return Choices.merge(isActor, after, own);
    }

    SymbolicState withShared(Value newShared) {
        return new SymbolicState(hostStates, newShared, ghosts, network, clocks, lateCopies);
    }

    public Value ghost(Class<?> type) {
        return Objects.requireNonNull(ghosts.get(type));
    }

    SymbolicState withGhosts(Map<Class<?>, Value> newGhosts) {
        return new SymbolicState(hostStates, shared, newGhosts, network, clocks, lateCopies);
    }

    SymbolicState withNetwork(SymbolicNetwork newNetwork) {
        return new SymbolicState(hostStates, shared, ghosts, newNetwork, clocks, lateCopies);
    }

    SymbolicState withClocks(SymbolicClocks newClocks) {
        return new SymbolicState(hostStates, shared, ghosts, network, newClocks, lateCopies);
    }

    SymbolicState withLateCopies(LateCopies newCopies) {
        return new SymbolicState(hostStates, shared, ghosts, network, clocks, newCopies);
    }
}
