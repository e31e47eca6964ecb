package dev.ironwright.invariants.prover.source;

import dev.ironwright.invariants.prover.value.Value;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import javax.lang.model.element.Element;

/// The immutable values of the local variables of one method call, and of `this`.
final class Bindings {
    private final Value receiver;
    private final Map<Element, Value> valuesByVariable;

    Bindings(Value receiver) {
        this(receiver, Map.of());
    }

    private Bindings(Value receiver, Map<Element, Value> valuesByVariable) {
        this.receiver = receiver;
        this.valuesByVariable = valuesByVariable;
    }

    Value receiver() {
        return receiver;
    }

    Optional<Value> find(Element variable) {
        return Optional.ofNullable(valuesByVariable.get(variable));
    }

    Bindings with(Element variable, Value value) {
        var newValues = new HashMap<>(valuesByVariable);
        newValues.put(variable, value);
        return new Bindings(receiver, newValues);
    }

    Bindings without(Predicate<Element> isRemoved) {
        var newValues = new HashMap<>(valuesByVariable);
        newValues.keySet().removeIf(isRemoved);
        return new Bindings(receiver, newValues);
    }

    /// Returns true if all variables of these bindings have the same values in the later ones.
    boolean areUnchangedIn(Bindings laterBindings) {
        return laterBindings.valuesByVariable.entrySet().containsAll(valuesByVariable.entrySet());
    }
}
