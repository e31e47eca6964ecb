package dev.ironwright.prover.source;

import com.google.common.collect.Streams;
import com.sun.source.tree.Tree;

import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.library.Outcomes;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Nulls;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/// The variables that an [InvariantLoop] changes.
///
/// A *state* lists their values, and then the number of earlier iterations. It has an optional for a
/// variable that may start as null. It omits the moves that the loop only adds sends to.
final class LoopVariables {
    private final SourceIndex sources;
    private final Tree body;
    private final Bindings outer;
    private final List<Accumulator> moves;
    private final List<Element> variables;

    LoopVariables(SourceIndex sources, LoopControl control, Bindings bindings) {
        this.sources = sources;
        body = control.body();
        // An enclosing loop that was unrolled may have left values in this loop's own variables.
        outer =
                bindings.without(it ->
                        sources.isDeclaredIn(control.body(), it)
                                || control.elementVariable().equals(Optional.of(it)));
        moves =
                Values.filter(
                        Accumulator.allOf(control.tree(), sources, outer),
                        it -> it.operation() == Updates.Operation.SEND);
        variables =
                Stream.<Tree>concat(Stream.of(body), control.updates().stream())
                        .flatMap(it -> new Updates(sources).variablesChangedIn(it).stream())
                        .distinct()
                        .filter(it -> outer.find(it).isPresent() && !isMove(it))
                        .toList();
    }

    private boolean isMove(Element variable) {
        return moves.stream().anyMatch(it -> it.variable().equals(variable));
    }

    private boolean isNullable(Element variable) {
        return !Nulls.isNull(outer.find(variable).orElseThrow()).isFalse();
    }

    /// Returns the bindings before the loop.
    Bindings outer() {
        return outer;
    }

    List<Element> changed() {
        return variables;
    }

    /// Returns the variables by name. Of two with one name, only the later can be in scope.
    Map<String, Element> byName() {
        var byName = new HashMap<String, Element>();
        outer.variables().stream()
                .filter(it -> positionOf(it) < sources.startOf(body) && !isMove(it))
                .sorted(Comparator.comparingLong(this::positionOf))
                .forEach(it -> byName.put(it.toString(), it));
        return byName;
    }

    private long positionOf(Element variable) {
        var declaration = sources.declarationOf(variable);
        return declaration == null ? 0 : sources.startOf(declaration);
    }

    static Term countOf(List<Value> state) {
        return state.getLast().term();
    }

    /// Returns the types of a state's values.
    List<Type> types() {
        return Values.append(Values.map(variables, this::typeOf), int.class);
    }

    private Type typeOf(Element variable) {
        var type = readableTypeOf(variable.asType(), variable);
        return isNullable(variable) ? Chosen.generic(Optional.class, List.of(type)) : type;
    }

    private Type readableTypeOf(TypeMirror type, Element variable) {
        var raw = sources.erasureOf(type);
        if (Outcome.class.isAssignableFrom(raw)) {
            throw new UnsupportedConstructException(
                    "a loop that reads or replaces the outcome " + variable,
                    "Only write move = move.send(…) in the loop, and leave it with break.");
        }
        var general =
                Stream.<Class<?>>of(List.class, Set.class, Map.class)
                        .filter(it -> it.isAssignableFrom(raw))
                        .findFirst();
        return type instanceof DeclaredType declared
                ? Chosen.generic(
                        general.orElse(raw),
                        Values.map(declared.getTypeArguments(), it -> readableTypeOf(it, variable)))
                : raw;
    }

    List<Value> firstState() {
        var state = stateOf(outer, Terms.ZERO);
        int unset = state.indexOf(Marker.UNDEFINED);
        if (unset >= 0) {
            throw new UnsupportedConstructException(
                    "a loop that changes "
                            + variables.get(unset)
                            + ", which has no value before it",
                    "Initialize the variable, or declare it in the loop.");
        }
        return state;
    }

    List<Value> stateOf(Bindings now, Term count) {
        if (!outer.without(it -> variables.contains(it) || isMove(it)).areUnchangedIn(now)) {
            throw new UnsupportedConstructException(
                    "this kind of update in a loop", "Assign a local variable with =.");
        }
        return Values.append(
                Values.map(variables, it -> stored(it, now.find(it).orElseThrow())),
                Value.of(count));
    }

    private Value stored(Element variable, Value value) {
        if (Choices.dependsOnOrder(value) || value == Marker.TEXT) {
            throw value.unsupportedUse();
        }
        if (isNullable(variable)) {
            return new Value.OptionalValue(
                    Terms.not(Nulls.isNull(value)), Nulls.withoutNull(value));
        }
        if (Nulls.mayBeNull(value)) {
            throw new UnsupportedConstructException(
                    "a loop that may set " + variable + " to null",
                    "Use an Optional, or getOrDefault.");
        }
        return Nulls.withoutNull(value);
    }

    /// Returns the bindings at the start of an iteration, in which the moves have no sends.
    Bindings bind(List<Value> state) {
        var values = Streams.zip(variables.stream(), state.stream(), this::restored).toList();
        var bindings = Evaluator.bind(outer, variables, values);
        for (var move : moves) {
            bindings = bindings.with(move.variable(), move.neutralValue());
        }
        return bindings;
    }

    private Value restored(Element variable, Value stored) {
        return isNullable(variable)
                        && stored instanceof Value.OptionalValue(var isPresent, var content)
                ? Choices.merge(isPresent, content, Marker.NULL)
                : stored;
    }

    /// Returns the sends of each move.
    List<Value> sendsIn(Bindings now) {
        return Values.map(moves, it -> now.find(it.variable()).orElseThrow().field(1));
    }

    /// Returns the bindings after the loop.
    ///
    /// @param sends gives the sends of all iterations, by the position of the move
    Bindings bindFinal(List<Value> state, IntFunction<SymbolicCollection> sends) {
        var bindings = bind(state);
        for (int i = 0; i < moves.size(); i++) {
            bindings =
                    bindings.with(
                            moves.get(i).variable(),
                            Outcomes.alsoSending(moves.get(i).initialValue(), sends.apply(i)));
        }
        return bindings;
    }
}
