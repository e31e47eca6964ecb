package dev.ironwright.invariants.induction.kind;

import java.util.HashMap;
import java.util.Map;

/// The meaning of a number, such as "term" or "log index", as a node of a union-find structure.
/// The kind of a container or a function has parts, which are the kinds of the numbers in it.
public final class NumberKind {

    private final Map<String, NumberKind> parts = new HashMap<>();
    private NumberKind parent = this;
    private boolean isCounter;
    private boolean isOrdered;

    /// Returns the kind of a collection's elements, a map's values or an optional's content.
    public NumberKind element() {
        return part("element");
    }

    /// Returns the kind of a map's keys, or of a list's indices and size.
    public NumberKind key() {
        return part("key");
    }

    /// Returns the kind of a set of this map's keys.
    public NumberKind keySet() {
        var keySet = new NumberKind();
        keySet.element().merge(key());
        return keySet;
    }

    NumberKind part(String name) {
        return root().parts.computeIfAbsent(name, _ -> new NumberKind());
    }

    public boolean isSameAs(NumberKind other) {
        return root().equals(other.root());
    }

    /// Returns whether the model adds to or subtracts from numbers of this kind.
    public boolean isCounter() {
        return root().isCounter;
    }

    void markAsCounter() {
        root().isCounter = true;
    }

    /// Returns whether the model compares two variable numbers of this kind by their order.
    public boolean isOrdered() {
        return root().isOrdered;
    }

    void markAsOrdered() {
        root().isOrdered = true;
    }

    void merge(NumberKind other) {
        if (!isSameAs(other)) {
            var absorbed = other.root();
            absorbed.parent = root();
            root().isCounter |= absorbed.isCounter;
            root().isOrdered |= absorbed.isOrdered;
            absorbed.parts.forEach(
                    (name, part) -> root().parts.computeIfAbsent(name, _ -> part).merge(part));
        }
    }

    private NumberKind root() {
        while (!parent.parent.equals(parent)) {
            parent = parent.parent;
        }
        return parent;
    }
}
