package dev.ironwright.prover.library;

import dev.ironwright.protocols.Outcome;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Composite;
import dev.ironwright.prover.value.Value.Marker;

import java.util.List;
import java.util.function.Function;

/// The outcomes of actions and initializers. `skip` and `stay` are markers, and the others are records.
public final class Outcomes {
    /// The moves that count where an outcome depends on the unknown order of a collection.
    public enum Certainty {
        /// Those for any order, which include all real moves.
        POSSIBLE,
        /// A condition must hold for some move of every order, so that it does for a real move.
        CERTAIN
    }

    private Outcomes() {}

    /// Returns the move to a state that sends and writes nothing.
    public static Value moveTo(Value nextState) {
        return Value.composite(
                Outcome.Move.class, nextState, SymbolicCollection.EMPTY, Value.OptionalValue.EMPTY);
    }

    static Value oneOf(SymbolicCollection moves) {
        return Value.composite(Outcome.OneOf.class, moves.evaluated());
    }

    public static Value alsoSending(Value move, SymbolicCollection sends) {
        return Choices.mapAlternatives(
                move,
                it ->
                        Value.composite(
                                Outcome.Move.class,
                                it.field(0),
                                it.field(1).elements().concat(sends),
                                it.field(2)));
    }

    /// Evaluates the constructor of an outcome.
    static Value construct(Class<?> type, List<Value> arguments) {
        if (type == Outcome.Skip.class) {
            return Marker.SKIP;
        }
        return type == Outcome.Stay.class ? Marker.STAY : new Composite(type, arguments);
    }

    /// Returns the moves of an outcome, for use with `anyMatch` only.
    public static SymbolicCollection movesOf(
            Value outcome, Value currentState, Certainty certainty) {
        Function<Value, SymbolicCollection> moves = it -> movesOf(it, currentState, certainty);
        return switch (outcome) {
            case Value.Choice(var condition, var ifTrue, var ifFalse) ->
                    SymbolicCollection.merge(condition, moves.apply(ifTrue), moves.apply(ifFalse));
            case Value.AnyOf(var candidates) when certainty == Certainty.CERTAIN ->
                    SymbolicCollection.setOf(test ->
                                    candidates.allMatch(it -> moves.apply(it).anyMatch(test)))
                            .asList();
            case Value.AnyOf(var candidates) -> candidates.flatMap(moves);
            case Composite(var type, var fields) when type == Outcome.OneOf.class ->
                    fields.getFirst().elements().flatMap(moves);
            case Marker.SKIP, Marker.UNDEFINED -> SymbolicCollection.EMPTY;
            case Marker.STAY -> SymbolicCollection.of(moveTo(currentState));
            default -> SymbolicCollection.of(outcome);
        };
    }
}
