package dev.ironwright.prover.source;

import com.sun.source.tree.Tree;

import dev.ironwright.prover.value.Value;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

import javax.lang.model.element.Element;

/// The immutable values of the local variables of one method call, of `this`, and of the code
/// that follows each `break` and `continue`.
final class Bindings {
    private record Jump(Tree target, Tree.Kind kind) {}

    private final Value receiver;
    private final Map<Element, Value> valuesByVariable;
    private final Map<Jump, Function<Bindings, Value>> continuationsByJump;

    Bindings(Value receiver) {
        this(receiver, Map.of(), Map.of());
    }

    private Bindings(
            Value receiver,
            Map<Element, Value> valuesByVariable,
            Map<Jump, Function<Bindings, Value>> continuationsByJump) {
        this.receiver = receiver;
        this.valuesByVariable = valuesByVariable;
        this.continuationsByJump = continuationsByJump;
    }

    Value receiver() {
        return receiver;
    }

    Optional<Value> find(Element variable) {
        return Optional.ofNullable(valuesByVariable.get(variable));
    }

    Bindings with(Element variable, Value value) {
        return withAll(Map.of(variable, value));
    }

    Bindings withAll(Map<Element, Value> changedValues) {
        var newValues = new HashMap<>(valuesByVariable);
        newValues.putAll(changedValues);
        return new Bindings(receiver, newValues, continuationsByJump);
    }

    Bindings without(Predicate<Element> isRemoved) {
        var newValues = new HashMap<>(valuesByVariable);
        newValues.keySet().removeIf(isRemoved);
        return new Bindings(receiver, newValues, continuationsByJump);
    }

    /// Returns true if all variables of these bindings have the same values in the later ones.
    boolean areUnchangedIn(Bindings laterBindings) {
        return laterBindings.valuesByVariable.entrySet().containsAll(valuesByVariable.entrySet());
    }

    /// Returns the later values of the variables of these bindings, where they differ.
    Map<Element, Value> changesIn(Bindings laterBindings) {
        var changedValues = new HashMap<>(laterBindings.valuesByVariable);
        changedValues.keySet().retainAll(valuesByVariable.keySet());
        changedValues.entrySet().removeIf(valuesByVariable.entrySet()::contains);
        return changedValues;
    }

    /// Sets the code that follows one kind of jump out of a loop or a switch.
    Bindings withJump(Tree target, Tree.Kind kind, Function<Bindings, Value> continuation) {
        var newContinuations = new HashMap<>(continuationsByJump);
        newContinuations.put(new Jump(target, kind), continuation);
        return new Bindings(receiver, valuesByVariable, newContinuations);
    }

    Value jump(Tree target, Tree.Kind kind) {
        return Objects.requireNonNull(continuationsByJump.get(new Jump(target, kind))).apply(this);
    }

    Set<Element> variables() {
        return Set.copyOf(valuesByVariable.keySet());
    }
}
