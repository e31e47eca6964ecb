package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.model.Records;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/// Finds the first difference between two traces. They may come from different model versions,
/// so values are compared as text, and only in fields that both versions have.
public final class Divergence {

    private final Map<String, Object> previousLeft = new HashMap<>();
    private final Map<String, Object> previousRight = new HashMap<>();

    private Divergence() {}

    /// Returns the index of the first step or state that differs, or empty if the traces are
    /// equal.
    public static OptionalInt of(DisplayedTrace left, DisplayedTrace right) {
        var steps = StepRow.of(left.trace(), left.subject().instance(), Optional.empty());
        var others = StepRow.of(right.trace(), right.subject().instance(), Optional.empty());
        var states = left.trace().states();
        var otherStates = right.trace().states();
        var divergence = new Divergence();
        int commonLength = Math.min(steps.size(), others.size());
        for (int i = 0; i < commonLength; i++) {
            if (!steps.get(i).equals(others.get(i))
                    || divergence.statesDiffer(states.get(i), otherStates.get(i))) {
                return OptionalInt.of(i);
            }
        }
        return steps.size() == others.size() ? OptionalInt.empty() : OptionalInt.of(commonLength);
    }

    private boolean statesDiffer(GlobalState left, GlobalState right) {
        var values = values(left);
        var others = values(right);
        return !values.keySet().equals(others.keySet())
                || values.entrySet().stream()
                        .anyMatch(each ->
                                statesDiffer(
                                        each.getKey(),
                                        each.getValue(),
                                        Objects.requireNonNull(others.get(each.getKey()))));
    }

    private static Map<String, Object> values(GlobalState state) {
        var values = new HashMap<String, Object>();
        state.hosts().forEach(host -> values.put(host.id().toString(), host.state()));
        state.shared().ifPresent(it -> values.put(StateCard.SHARED, it));
        return values;
    }

    /// Returns true if the state of `owner` (a host, or the shared state) differs between the
    /// two traces. Returns false at once if both values are the same as in the previous step,
    /// where they were already compared.
    private boolean statesDiffer(String owner, Object left, Object right) {
        var before = previousLeft.put(owner, left);
        var previousRightValue = previousRight.put(owner, right);
        return !(left.equals(before) && right.equals(previousRightValue))
                && !left.equals(right)
                && !equalInCommonFields(left, right);
    }

    private static boolean equalInCommonFields(Object left, Object right) {
        if (!(left instanceof Record record && right instanceof Record second)) {
            return ValueText.of(left).equals(ValueText.of(right));
        }
        var fields =
                Records.components(second.getClass()).stream()
                        .collect(Collectors.toMap(it -> it.getName(), it -> it));
        return Records.components(record.getClass()).stream()
                .filter(it -> fields.containsKey(it.getName()))
                .allMatch(it ->
                        ValueText.of(Records.get(it, record))
                                .equals(
                                        ValueText.of(
                                                Records.get(
                                                        Objects.requireNonNull(
                                                                fields.get(it.getName())),
                                                        second))));
    }
}
