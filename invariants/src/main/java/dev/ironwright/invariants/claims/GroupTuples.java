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

/// Asks about the tuples of a [ClaimGroup]. Callers hold the lock of the tables.
final class GroupTuples {

    /// In place of a place: everything is asked about at once.
    static final int ALL = -1;

    private final List<ObservedPart> places;
    private final @Nullable ObservedPart candidates;
    private final Map<ClaimEvaluator, Set<ImmutableIntArray>> assignments = new LinkedHashMap<>();
    private @Nullable GroupReading reading;
    private boolean again;

    GroupTuples(List<ObservedPart> places, @Nullable ObservedPart candidates) {
        this.places = places;
        this.candidates = candidates;
    }

    /// Adds a way of giving each located component of a claim one of the places.
    void assign(ClaimEvaluator evaluator, List<ObservedPart> placeOfComponent) {
        assignments
                .computeIfAbsent(evaluator, _ -> new LinkedHashSet<>())
                .add(ImmutableIntArray.copyOf(placeOfComponent.stream().mapToInt(places::indexOf)));
    }

    /// True when somebody is told of all tuples that are asked about.
    boolean areWatched() {
        return assignments.keySet().stream().anyMatch(ClaimEvaluator::isWatched);
    }

    /// Tells nobody any more.
    void stopTelling() {
        reading = null;
    }

    /// Reads once more what was asked about before anybody was told, and tells from now on.
    ///
    /// @param place [#ALL] when it was asked about all tuples
    /// @return true if the instrumented claims hold for these tuples
    boolean readAgain(GroupReading reader, int place, int element, int[] before, int[] state) {
        reading = reader;
        again = true;
        boolean right =
                place == ALL
                        ? right(before, state)
                        : right(place, elementOf(place, element, before, state), before, state);
        again = false;
        return right;
    }

    /// The id of the element, of a place that has but one in this state.
    int elementOf(int place, int element, int[] before, int[] state) {
        var at = places.get(place);
        return at.many() ? element : at.view(before, state);
    }

    /// True when every tuple is right.
    boolean right(int[] before, int[] state) {
        var values = values(before, state);
        var chosen = candidates(before, state);
        for (var each : assignments.entrySet()) {
            for (var assignment : each.getValue()) {
                if (fails(each.getKey(), assignment, located(assignment, values), chosen)) {
                    return false;
                }
            }
        }
        return true;
    }

    /// Every wrong tuple.
    void failures(int[] before, int[] state, Consumer<FalseTuple> into) {
        var values = values(before, state);
        var chosen = candidates(before, state);
        assignments.forEach((evaluator, ways) ->
                ways.forEach(way -> evaluator.failures(located(way, values), chosen, into)));
    }

    /// True when every tuple is right that mentions this element of this place.
    boolean right(int place, int element, int[] before, int[] state) {
        var values = values(before, state);
        var chosen = candidates(before, state);
        var only = List.of(places.get(place).value(element));
        for (var each : assignments.entrySet()) {
            for (var assignment : each.getValue()) {
                var located = located(assignment, values);
                for (int component = 0; component < assignment.length(); component++) {
                    if (assignment.get(component) == place) {
                        var narrowed = new ArrayList<>(located);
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
            List<List<?>> located,
            List<?> chosen) {
        boolean fails = !again && evaluator.firstFailure(located, chosen).isPresent();
        if (reading == null) {
            return fails;
        }
        boolean readsSo = reading.fails(evaluator, assignment, located, chosen);
        if (again) {
            return readsSo;
        }
        reading.expect(fails == readsSo);
        return fails;
    }

    /// True when some tuple of these two elements is wrong, where all are about two.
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

    private List<?> candidates(int[] before, int[] state) {
        return candidates == null ? List.of() : candidates.values(candidates.view(before, state));
    }

    private static List<List<?>> located(ImmutableIntArray assignment, List<List<?>> values) {
        return assignment.stream().<List<?>>mapToObj(values::get).toList();
    }
}
