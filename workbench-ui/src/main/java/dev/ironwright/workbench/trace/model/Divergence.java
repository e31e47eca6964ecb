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

    private final Map<String, Object> lastOfOne = new HashMap<>();
    private final Map<String, Object> lastOfOther = new HashMap<>();

    private Divergence() {}

    /// The first step, from 0, that one does and the other does not, or that leads to another state; empty
    /// when one goes on as far as the other ends.
    public static OptionalInt of(DisplayedTrace one, DisplayedTrace other) {
        var steps = StepRow.of(one.trace(), one.subject().instance(), Optional.empty());
        var others = StepRow.of(other.trace(), other.subject().instance(), Optional.empty());
        var states = one.trace().states();
        var otherStates = other.trace().states();
        var divergence = new Divergence();
        int shorter = Math.min(steps.size(), others.size());
        for (int i = 0; i < shorter; i++) {
            if (!steps.get(i).equals(others.get(i))
                    || divergence.differ(states.get(i), otherStates.get(i))) {
                return OptionalInt.of(i);
            }
        }
        return steps.size() == others.size() ? OptionalInt.empty() : OptionalInt.of(shorter);
    }

    private boolean differ(GlobalState one, GlobalState other) {
        var values = values(one);
        var others = values(other);
        return !values.keySet().equals(others.keySet())
                || values.entrySet().stream()
                        .anyMatch(each ->
                                differ(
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

    /// Most steps leave most of the state as it was, and it was the same then.
    private boolean differ(String owner, Object one, Object other) {
        var before = lastOfOne.put(owner, one);
        var beforeOther = lastOfOther.put(owner, other);
        return !(one.equals(before) && other.equals(beforeOther))
                && !one.equals(other)
                && !alike(one, other);
    }

    private static boolean alike(Object one, Object other) {
        if (!(one instanceof Record record && other instanceof Record second)) {
            return ValueText.of(one).equals(ValueText.of(other));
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
