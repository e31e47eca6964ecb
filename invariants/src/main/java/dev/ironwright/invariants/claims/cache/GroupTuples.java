package dev.ironwright.invariants.claims.cache;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.FalseTuple;
import dev.ironwright.invariants.claims.ObservedPart;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Evaluates the claims of a [ClaimGroup] for each combination of quantified values, without
/// caching.
final class GroupTuples {

    /// The part index that selects all tuples.
    static final int ALL = -1;

    private final Tables tables;
    private final List<ObservedPart> parts;
    private final @Nullable ObservedPart candidates;
    private final Map<ClaimEvaluator, Set<ImmutableIntArray>> assignments = new LinkedHashMap<>();
    private @Nullable GroupReadTracker activeTracker;
    private boolean isReplaying;

    GroupTuples(Tables tables, List<ObservedPart> parts, @Nullable ObservedPart candidates) {
        this.tables = tables;
        this.parts = parts;
        this.candidates = candidates;
    }

    /// Adds a claim, with one observed part for each state-dependent component.
    void assign(ClaimEvaluator evaluator, List<ObservedPart> partOfComponent) {
        assignments
                .computeIfAbsent(evaluator, _ -> new LinkedHashSet<>())
                .add(ImmutableIntArray.copyOf(partOfComponent.stream().mapToInt(parts::indexOf)));
    }

    /// Returns true if a listener must receive every evaluated tuple.
    boolean hasListener() {
        return assignments.keySet().stream().anyMatch(ClaimEvaluator::hasListener);
    }

    void stopTracking() {
        assert Thread.holdsLock(tables);
        activeTracker = null;
    }

    /// Enables read tracking and replays an earlier evaluation with it.
    ///
    /// @param partIndex the index of the part, or [#ALL]
    /// @return true if the instrumented claims hold for these tuples
    boolean replayWithTracking(
            GroupReadTracker tracker, int partIndex, int element, int[] before, int[] state) {
        assert Thread.holdsLock(tables);
        activeTracker = tracker;
        isReplaying = true;
        boolean holds =
                partIndex == ALL
                        ? holds(before, state)
                        : holds(
                                partIndex,
                                elementOf(partIndex, element, before, state),
                                before,
                                state);
        isReplaying = false;
        return holds;
    }

    /// Returns `element`, or the id of the only element if the part is single-valued.
    int elementOf(int partIndex, int element, int[] before, int[] state) {
        var part = parts.get(partIndex);
        return part.isMultiValued() ? element : part.view(before, state);
    }

    /// Returns true if all tuples hold.
    boolean holds(int[] before, int[] state) {
        assert Thread.holdsLock(tables);
        return holds(values(before, state), candidates(before, state));
    }

    /// Returns true if all tuples of these values hold. Needs no lock if reads are not
    /// tracked and no claim is added later.
    ///
    /// @param values the values of each part
    /// @param witnesses the witness candidates
    boolean holds(List<List<?>> values, List<?> witnesses) {
        for (var each : assignments.entrySet()) {
            for (var assignment : each.getValue()) {
                if (fails(
                        each.getKey(),
                        assignment,
                        stateComponents(assignment, values),
                        witnesses)) {
                    return false;
                }
            }
        }
        return true;
    }

    /// Reports every failing tuple.
    void failures(int[] before, int[] state, Consumer<FalseTuple> failureConsumer) {
        var values = values(before, state);
        var witnesses = candidates(before, state);
        assignments.forEach((evaluator, claimAssignments) ->
                claimAssignments.forEach(assignment ->
                        evaluator.failures(
                                stateComponents(assignment, values), witnesses, failureConsumer)));
    }

    /// Returns true if all tuples that contain this element of this part hold.
    boolean holds(int partIndex, int element, int[] before, int[] state) {
        assert Thread.holdsLock(tables);
        var values = values(before, state);
        var witnesses = candidates(before, state);
        var singleElement = List.of(parts.get(partIndex).value(element));
        for (var each : assignments.entrySet()) {
            for (var assignment : each.getValue()) {
                var stateComponents = stateComponents(assignment, values);
                for (int component = 0; component < assignment.length(); component++) {
                    if (assignment.get(component) == partIndex) {
                        var restrictedComponents = new ArrayList<>(stateComponents);
                        restrictedComponents.set(component, singleElement);
                        if (fails(each.getKey(), assignment, restrictedComponents, witnesses)) {
                            return false;
                        }
                    }
                }
            }
        }
        return true;
    }

    private boolean fails(
            ClaimEvaluator evaluator,
            ImmutableIntArray assignment,
            List<List<?>> stateComponents,
            List<?> witnesses) {
        boolean fails =
                !isReplaying && evaluator.firstFailure(stateComponents, witnesses).isPresent();
        if (activeTracker == null) {
            return fails;
        }
        boolean copyFails = activeTracker.fails(evaluator, assignment, stateComponents, witnesses);
        if (isReplaying) {
            return copyFails;
        }
        activeTracker.abandonUnless(fails == copyFails);
        return fails;
    }

    /// Returns true if a claim with two state-dependent components fails for this pair.
    boolean failsForPair(int partIndex, int element, int otherPartIndex, int otherElement) {
        assert activeTracker == null : "the reads of this evaluation would not be tracked";
        List<?> firstValue = List.of(parts.get(partIndex).value(element));
        List<?> secondValue = List.of(parts.get(otherPartIndex).value(otherElement));
        for (var each : assignments.entrySet()) {
            for (var assignment : each.getValue()) {
                boolean inOrder = assignment.get(0) == partIndex;
                if (failsInOrder(
                                each.getKey(),
                                inOrder ? firstValue : secondValue,
                                inOrder ? secondValue : firstValue)
                        || partIndex == otherPartIndex
                                && failsInOrder(each.getKey(), secondValue, firstValue)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean failsInOrder(ClaimEvaluator evaluator, List<?> first, List<?> second) {
        return evaluator.firstFailure(List.of(first, second), List.of()).isPresent();
    }

    private List<List<?>> values(int[] before, int[] state) {
        var values = new ArrayList<List<?>>();
        parts.forEach(part -> values.add(part.values(part.view(before, state))));
        return values;
    }

    List<?> candidates(int[] before, int[] state) {
        return candidates == null ? List.of() : candidates.values(candidates.view(before, state));
    }

    private static List<List<?>> stateComponents(
            ImmutableIntArray assignment, List<List<?>> values) {
        var components = new ArrayList<List<?>>(assignment.length());
        for (int i = 0; i < assignment.length(); i++) {
            components.add(values.get(assignment.get(i)));
        }
        return components;
    }
}
