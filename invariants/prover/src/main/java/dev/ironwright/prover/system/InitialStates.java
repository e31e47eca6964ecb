package dev.ironwright.prover.system;

import dev.ironwright.protocols.Outcome;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Layout;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.SymbolicClocks;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Composite;
import dev.ironwright.prover.value.Value.Marker;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The initial states of a system. If an initializer chooses, an uninterpreted function gives the
/// position of each host's move.
record InitialStates(Layout layout, MessageClasses messageClasses) {

    /// Returns the condition that some initial state satisfies a condition.
    Term anyMatch(Function<SymbolicState, Term> condition) {
        return anyMatch(InitialStates::unknownChoice, condition);
    }

    /// Like [#anyMatch(Function)], with the choices that explain a given state.
    Term anyMatchLike(SymbolicState state, Function<SymbolicState, Term> condition) {
        return anyMatch((role, index) -> choiceIn(state, role, index), condition);
    }

    Value hostState(Role role, Term index) {
        return moveOf(role, index, InitialStates::unknownChoice).field(0);
    }

    private static Term unknownChoice(Role role, Term index) {
        return Term.function(
                "choice!" + StatePaths.ofState(role.stateClass()), false, List.of(index));
    }

    private Term choiceIn(SymbolicState state, Role role, Term index) {
        var host = role.host(index);
        var packets =
                state.network()
                        .distinctPackets(messageClasses.list())
                        .filter(it -> Equality.of(it.field(SymbolicNetwork.SOURCE_FIELD), host))
                        .toSet();
        var moves = movesOf(role, index);
        var positions =
                SymbolicCollection.indices(moves.size())
                        .filter(position -> {
                            var move = moves.elementAt(position.term());
                            return Terms.and(
                                    Equality.of(
                                            move.field(0), state.hostStates().apply(role, index)),
                                    Equality.of(
                                            SymbolicNetwork.sentBy(host, move.field(1).elements())
                                                    .toSet(),
                                            packets));
                        });
        return Terms.least(positions.tuples());
    }

    private Term anyMatch(
            BiFunction<Role, Term, Term> choices, Function<SymbolicState, Term> condition) {
        var network =
                layout.network().ordered()
                        ? SymbolicNetwork.of(SymbolicQueues.EMPTY)
                        : SymbolicNetwork.empty(layout.network().consumes());
        for (var role : layout.roles()) {
            var packets =
                    role.hosts()
                            .flatMap(host ->
                                    SymbolicNetwork.sentBy(
                                            host,
                                            moveOf(role, Role.indexOf(host), choices)
                                                    .field(1)
                                                    .elements()));
            if (!Failures.ignored(packets::isEmpty).isTrue()) {
                messageClasses.register(packets);
                SymbolicNetwork.requireDestinations(packets, layout);
                network = network.after(Marker.UNDEFINED, packets);
            }
        }
        var state =
                new SymbolicState(
                        (role, index) -> moveOf(role, index, choices).field(0),
                        Marker.UNDEFINED,
                        layout.initialGhosts(),
                        network,
                        SymbolicClocks.ZERO,
                        LateCopies.initiallyIn(network));
        return layout.initialShared()
                .orElseGet(() -> SymbolicCollection.of(Marker.UNDEFINED))
                .anyMatch(shared -> condition.apply(state.withShared(shared)));
    }

    private Value moveOf(Role role, Term index, BiFunction<Role, Term, Term> choices) {
        var moves = movesOf(role, index);
        if (moves.size().equals(Terms.ONE)) {
            return moves.elementAt(Terms.ZERO);
        }
        var choice = choices.apply(role, index);
        return moves.get(Terms.conditional(Terms.below(choice, moves.size()), choice, Terms.ZERO));
    }

    private SymbolicCollection movesOf(Role role, Term index) {
        var outcome =
                role.initializer()
                        .call(
                                new Value.Internal(
                                        new Layout.HostContext(layout, role, role.host(index))));
        var moves =
                Choices.mapAlternatives(
                                outcome,
                                it ->
                                        switch (it) {
                                            case Composite(var type, var fields)
                                                    when type == Outcome.OneOf.class ->
                                                    fields.getFirst();
                                            case Composite _ -> SymbolicCollection.of(it);
                                            default -> SymbolicCollection.EMPTY;
                                        })
                        .elements();
        if (!moves.isIndexed()) {
            throw new UnsupportedConstructException(
                    "a host initializer that chooses from a set or a filtered list",
                    "Map a List, such as a range, to the moves.");
        }
        return moves;
    }
}
