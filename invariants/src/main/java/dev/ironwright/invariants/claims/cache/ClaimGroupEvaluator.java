package dev.ironwright.invariants.claims.cache;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.FailingBinding;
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
/// caching. Only evaluations that track reads or are not counted need the lock on the tables.
final class ClaimGroupEvaluator {

    /// The part index that selects all tuples.
    static final int ALL_STATE_PARTS = -1;

    private final Tables transitionTables;
    private final List<ObservedPart> observedParts;
    private final @Nullable ObservedPart witnessCandidatePart;
    private final Map<ClaimEvaluator, Set<ImmutableIntArray>> partIndicesByClaim =
            new LinkedHashMap<>();
    private final Map<ClaimEvaluator, ClaimEvaluator> uncountedEvaluators = new LinkedHashMap<>();

    /// Evaluates the original or the instrumented form of a claim.
    @FunctionalInterface
    private interface Evaluation {
        boolean fails(
                ClaimEvaluator claim,
                ImmutableIntArray partIndexByComponent,
                List<List<?>> valuesByComponent,
                List<?> witnessCandidates);
    }

    private static final Evaluation ORIGINAL =
            (claim, _, values, witnesses) -> claim.firstFailure(values, witnesses).isPresent();

    ClaimGroupEvaluator(
            Tables transitionTables,
            List<ObservedPart> observedParts,
            @Nullable ObservedPart witnessCandidatePart) {
        this.transitionTables = transitionTables;
        this.observedParts = observedParts;
        this.witnessCandidatePart = witnessCandidatePart;
    }

    /// Adds a claim, with one observed part for each state-dependent component.
    void addClaim(ClaimEvaluator evaluator, List<ObservedPart> partByComponent) {
        partIndicesByClaim
                .computeIfAbsent(evaluator, _ -> new LinkedHashSet<>())
                .add(
                        ImmutableIntArray.copyOf(
                                partByComponent.stream().mapToInt(observedParts::indexOf)));
    }

    /// Returns true if a listener must receive every evaluated tuple.
    boolean hasBindingListener() {
        return partIndicesByClaim.keySet().stream().anyMatch(ClaimEvaluator::hasListener);
    }

    /// Repeats an evaluation with read tracking.
    ///
    /// @param statePartIndex the index of the part, or [#ALL_STATE_PARTS]
    /// @return true if the instrumented claims hold for these tuples
    boolean replayWithTracking(
            ClaimGroupReadTracker tracker,
            int statePartIndex,
            int elementId,
            int[] stateBefore,
            int[] state) {
        assert Thread.holdsLock(transitionTables);
        Evaluation tracked = tracker::instrumentedClaimFails;
        if (statePartIndex == ALL_STATE_PARTS) {
            return allBindingsHold(
                    tracked,
                    valuesByPart(stateBefore, state),
                    witnessCandidates(stateBefore, state));
        }
        int resolvedId = resolveElementId(statePartIndex, elementId, stateBefore, state);
        return holdsForElement(tracked, statePartIndex, resolvedId, stateBefore, state);
    }

    /// Returns `elementId`, or the id of the only element if the part is single-valued.
    int resolveElementId(int statePartIndex, int elementId, int[] stateBefore, int[] state) {
        var observedPart = observedParts.get(statePartIndex);
        return observedPart.isMultiValued() ? elementId : observedPart.valueId(stateBefore, state);
    }

    /// Returns true if all tuples hold.
    boolean allBindingsHold(int[] stateBefore, int[] state) {
        return allBindingsHold(
                valuesByPart(stateBefore, state), witnessCandidates(stateBefore, state));
    }

    /// Returns true if all tuples of these values hold.
    ///
    /// @param valuesByPart the values of each part
    /// @param witnessCandidates the witness candidates
    boolean allBindingsHold(List<List<?>> valuesByPart, List<?> witnessCandidates) {
        return allBindingsHold(ORIGINAL, valuesByPart, witnessCandidates);
    }

    private boolean allBindingsHold(
            Evaluation evaluation, List<List<?>> valuesByPart, List<?> witnessCandidates) {
        for (var claimEntry : partIndicesByClaim.entrySet()) {
            for (var partIndexByComponent : claimEntry.getValue()) {
                if (evaluation.fails(
                        claimEntry.getKey(),
                        partIndexByComponent,
                        valuesByComponent(partIndexByComponent, valuesByPart),
                        witnessCandidates)) {
                    return false;
                }
            }
        }
        return true;
    }

    /// Returns true if all tuples hold, without tracking reads or counting the evaluations.
    boolean holdsWithoutCounting(int[] before, int[] state) {
        assert Thread.holdsLock(transitionTables);
        var values = valuesByPart(before, state);
        var witnesses = witnessCandidates(before, state);
        for (var each : partIndicesByClaim.entrySet()) {
            var evaluator =
                    uncountedEvaluators.computeIfAbsent(
                            each.getKey(),
                            it ->
                                    new ClaimEvaluator(
                                            transitionTables, it.claimType(), it.domains()));
            for (var assignment : each.getValue()) {
                if (evaluator
                        .firstFailure(valuesByComponent(assignment, values), witnesses)
                        .isPresent()) {
                    return false;
                }
            }
        }
        return true;
    }

    /// Reports every failing tuple.
    void reportFailingBindings(
            int[] stateBefore, int[] state, Consumer<FailingBinding> failureConsumer) {
        var valuesByPart = valuesByPart(stateBefore, state);
        var witnessCandidates = witnessCandidates(stateBefore, state);
        partIndicesByClaim.forEach((evaluator, partIndexLists) ->
                partIndexLists.forEach(partIndexByComponent ->
                        evaluator.forEachFailure(
                                valuesByComponent(partIndexByComponent, valuesByPart),
                                witnessCandidates,
                                failureConsumer)));
    }

    /// Returns true if all tuples that contain this element of this part hold.
    boolean holdsForElement(int statePartIndex, int elementId, int[] stateBefore, int[] state) {
        return holdsForElement(ORIGINAL, statePartIndex, elementId, stateBefore, state);
    }

    private boolean holdsForElement(
            Evaluation evaluation,
            int statePartIndex,
            int elementId,
            int[] stateBefore,
            int[] state) {
        var valuesByPart = valuesByPart(stateBefore, state);
        var witnessCandidates = witnessCandidates(stateBefore, state);
        var singleElement = List.of(observedParts.get(statePartIndex).elementValue(elementId));
        for (var claimEntry : partIndicesByClaim.entrySet()) {
            for (var partIndexByComponent : claimEntry.getValue()) {
                var valuesByComponent = valuesByComponent(partIndexByComponent, valuesByPart);
                for (int componentIndex = 0;
                        componentIndex < partIndexByComponent.length();
                        componentIndex++) {
                    if (partIndexByComponent.get(componentIndex) == statePartIndex) {
                        var restrictedValues = new ArrayList<>(valuesByComponent);
                        restrictedValues.set(componentIndex, singleElement);
                        if (evaluation.fails(
                                claimEntry.getKey(),
                                partIndexByComponent,
                                restrictedValues,
                                witnessCandidates)) {
                            return false;
                        }
                    }
                }
            }
        }
        return true;
    }

    /// Returns true if a claim with two state-dependent components fails for this pair.
    boolean failsForElementPair(
            int statePartIndex, int elementId, int otherPartIndex, int otherElementId) {

        List<?> firstValue = List.of(observedParts.get(statePartIndex).elementValue(elementId));
        List<?> secondValue =
                List.of(observedParts.get(otherPartIndex).elementValue(otherElementId));
        for (var claimEntry : partIndicesByClaim.entrySet()) {
            for (var partIndexByComponent : claimEntry.getValue()) {
                boolean isInComponentOrder = partIndexByComponent.get(0) == statePartIndex;
                if (failsForOrderedPair(
                                claimEntry.getKey(),
                                isInComponentOrder ? firstValue : secondValue,
                                isInComponentOrder ? secondValue : firstValue)
                        || statePartIndex == otherPartIndex
                                && failsForOrderedPair(
                                        claimEntry.getKey(), secondValue, firstValue)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean failsForOrderedPair(
            ClaimEvaluator evaluator, List<?> leftRange, List<?> rightRange) {
        return evaluator.firstFailure(List.of(leftRange, rightRange), List.of()).isPresent();
    }

    private List<List<?>> valuesByPart(int[] stateBefore, int[] state) {
        var valuesByPart = new ArrayList<List<?>>();
        observedParts.forEach(observedPart ->
                valuesByPart.add(
                        observedPart.elementValues(observedPart.valueId(stateBefore, state))));
        return valuesByPart;
    }

    List<?> witnessCandidates(int[] stateBefore, int[] state) {
        return witnessCandidatePart == null
                ? List.of()
                : witnessCandidatePart.elementValues(
                        witnessCandidatePart.valueId(stateBefore, state));
    }

    private static List<List<?>> valuesByComponent(
            ImmutableIntArray partIndexByComponent, List<List<?>> valuesByPart) {
        var valuesByComponent = new ArrayList<List<?>>(partIndexByComponent.length());
        for (int i = 0; i < partIndexByComponent.length(); i++) {
            valuesByComponent.add(valuesByPart.get(partIndexByComponent.get(i)));
        }
        return valuesByComponent;
    }
}
