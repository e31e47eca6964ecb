package dev.ironwright.invariants.claims;

import com.google.common.primitives.ImmutableIntArray;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Evaluates the claims of a [ClaimGroup] for each combination of quantified values, without
/// caching. Callers must hold the lock on the tables.
final class GroupTuples {

    /// The part index that selects all tuples.
    static final int ALL = -1;

    private final List<ObservedPart> places;
    private final @Nullable ObservedPart candidates;
    private final Map<ClaimEvaluator, Set<ImmutableIntArray>> assignments = new LinkedHashMap<>();
    private @Nullable GroupReadTracker reading;
    private boolean replaying;

    GroupTuples(List<ObservedPart> places, @Nullable ObservedPart candidates) {
        this.places = places;
        this.candidates = candidates;
    }

    /// Adds a claim, with one observed part for each state-dependent component.
    void assign(ClaimEvaluator evaluator, List<ObservedPart> placeOfComponent) {
        assignments
                .computeIfAbsent(evaluator, _ -> new LinkedHashSet<>())
                .add(ImmutableIntArray.copyOf(placeOfComponent.stream().mapToInt(places::indexOf)));
    }

    /// Returns true if a listener must receive every evaluated tuple.
    boolean hasListener() {
        return assignments.keySet().stream().anyMatch(ClaimEvaluator::hasListener);
    }

    void stopTracking() {
        reading = null;
    }

    /// Enables read tracking and replays an earlier evaluation with it.
    ///
    /// @param place the index of the part, or [#ALL]
    /// @return true if the instrumented claims hold for these tuples
    boolean replayWithTracking(
            GroupReadTracker reader, int place, int element, int[] before, int[] state) {
        reading = reader;
        replaying = true;
        boolean holds =
                place == ALL
                        ? holds(before, state)
                        : holds(place, elementOf(place, element, before, state), before, state);
        replaying = false;
        return holds;
    }

    /// Returns `element`, or the id of the only element if the part is single-valued.
    int elementOf(int place, int element, int[] before, int[] state) {
        var at = places.get(place);
        return at.many() ? element : at.view(before, state);
    }

    /// Returns true if all tuples hold.
    boolean holds(int[] before, int[] state) {
        return holds(values(before, state), candidates(before, state));
    }

    /// Returns true if all tuples of these values hold. Needs no lock if reads are not tracked and no
    /// claim is added later.
    ///
    /// @param values the values of each part
    /// @param chosen the witness candidates
    boolean holds(List<List<?>> values, List<?> chosen) {
        for (var each : assignments.entrySet()) {
            for (var assignment : each.getValue()) {
                if (fails(each.getKey(), assignment, stateComponents(assignment, values), chosen)) {
                    return false;
                }
            }
        }
        return true;
    }

    /// Reports every failing tuple.
    void failures(int[] before, int[] state, Consumer<FalseTuple> into) {
        var values = values(before, state);
        var chosen = candidates(before, state);
        assignments.forEach((evaluator, all) ->
                all.forEach(assignment ->
                        evaluator.failures(stateComponents(assignment, values), chosen, into)));
    }

    /// Returns true if all tuples that contain this element of this part hold.
    boolean holds(int place, int element, int[] before, int[] state) {
        var values = values(before, state);
        var chosen = candidates(before, state);
        var only = List.of(places.get(place).value(element));
        for (var each : assignments.entrySet()) {
            for (var assignment : each.getValue()) {
                var stateComponents = stateComponents(assignment, values);
                for (int component = 0; component < assignment.length(); component++) {
                    if (assignment.get(component) == place) {
                        var narrowed = new ArrayList<>(stateComponents);
                        narrowed.set(component, only);
                        if (fails(each.getKey(), assignment, narrowed, chosen)) {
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
            List<?> chosen) {
        boolean fails = !replaying && evaluator.firstFailure(stateComponents, chosen).isPresent();
        if (reading == null) {
            return fails;
        }
        boolean copyFails = reading.fails(evaluator, assignment, stateComponents, chosen);
        if (replaying) {
            return copyFails;
        }
        reading.expect(fails == copyFails);
        return fails;
    }

    /// Returns true if a claim with two state-dependent components fails for this pair.
    boolean failTogether(int place, int element, int other, int otherElement) {
        List<?> one = List.of(places.get(place).value(element));
        List<?> two = List.of(places.get(other).value(otherElement));
        for (var each : assignments.entrySet()) {
            for (var assignment : each.getValue()) {
                boolean inOrder = assignment.get(0) == place;
                if (failsOf(each.getKey(), inOrder ? one : two, inOrder ? two : one)
                        || place == other && failsOf(each.getKey(), two, one)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean failsOf(ClaimEvaluator evaluator, List<?> first, List<?> second) {
        return evaluator.firstFailure(List.of(first, second), List.of()).isPresent();
    }

    private List<List<?>> values(int[] before, int[] state) {
        var values = new ArrayList<List<?>>();
        places.forEach(part -> values.add(part.values(part.view(before, state))));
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
