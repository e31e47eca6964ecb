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
public final class TraceDivergence {

    private final Map<String, Object> previousLeftStates = new HashMap<>();
    private final Map<String, Object> previousRightStates = new HashMap<>();

    private TraceDivergence() {}

    /// Returns the index of the first step or state that differs, or empty if the traces are
    /// equal.
    public static OptionalInt firstDifferingIndex(
            DisplayedTrace leftTrace, DisplayedTrace rightTrace) {
        var leftSteps =
                StepRow.rowsOf(
                        leftTrace.trace(),
                        leftTrace.configuredModel().instance(),
                        Optional.empty());
        var rightSteps =
                StepRow.rowsOf(
                        rightTrace.trace(),
                        rightTrace.configuredModel().instance(),
                        Optional.empty());
        var leftStates = leftTrace.trace().states();
        var rightStates = rightTrace.trace().states();
        var divergence = new TraceDivergence();
        int commonLength = Math.min(leftSteps.size(), rightSteps.size());
        for (int i = 0; i < commonLength; i++) {
            if (!leftSteps.get(i).equals(rightSteps.get(i))
                    || divergence.statesDiffer(leftStates.get(i), rightStates.get(i))) {
                return OptionalInt.of(i);
            }
        }
        return leftSteps.size() == rightSteps.size()
                ? OptionalInt.empty()
                : OptionalInt.of(commonLength);
    }

    private boolean statesDiffer(GlobalState leftState, GlobalState rightState) {
        var leftValues = statesByOwner(leftState);
        var rightValues = statesByOwner(rightState);
        return !leftValues.keySet().equals(rightValues.keySet())
                || leftValues.entrySet().stream()
                        .anyMatch(ownerEntry ->
                                statesDiffer(
                                        ownerEntry.getKey(),
                                        ownerEntry.getValue(),
                                        Objects.requireNonNull(
                                                rightValues.get(ownerEntry.getKey()))));
    }

    private static Map<String, Object> statesByOwner(GlobalState state) {
        var statesByOwner = new HashMap<String, Object>();
        state.hosts().forEach(host -> statesByOwner.put(host.id().toString(), host.state()));
        state.shared().ifPresent(it -> statesByOwner.put(StateCard.SHARED_CARD_NAME, it));
        return statesByOwner;
    }

    /// Returns true if the state of `ownerName`, a host or the shared state, differs between
    /// the two compared traces at the current step. If neither value has changed since the
    /// previous step, returns false without comparing them again.
    private boolean statesDiffer(String ownerName, Object leftValue, Object rightValue) {
        var previousLeftValue = previousLeftStates.put(ownerName, leftValue);
        var previousRightValue = previousRightStates.put(ownerName, rightValue);
        return !(leftValue.equals(previousLeftValue) && rightValue.equals(previousRightValue))
                && !leftValue.equals(rightValue)
                && !equalInCommonFields(leftValue, rightValue);
    }

    private static boolean equalInCommonFields(Object leftValue, Object rightValue) {
        if (!(leftValue instanceof Record leftRecord && rightValue instanceof Record rightRecord)) {
            return ValueText.of(leftValue).equals(ValueText.of(rightValue));
        }
        var rightComponentsByName =
                Records.components(rightRecord.getClass()).stream()
                        .collect(Collectors.toMap(it -> it.getName(), it -> it));
        return Records.components(leftRecord.getClass()).stream()
                .filter(it -> rightComponentsByName.containsKey(it.getName()))
                .allMatch(it ->
                        ValueText.of(Records.get(it, leftRecord))
                                .equals(
                                        ValueText.of(
                                                Records.get(
                                                        Objects.requireNonNull(
                                                                rightComponentsByName.get(
                                                                        it.getName())),
                                                        rightRecord))));
    }
}
