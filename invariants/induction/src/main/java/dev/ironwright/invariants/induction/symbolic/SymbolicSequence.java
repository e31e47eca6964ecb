package dev.ironwright.invariants.induction.symbolic;

import dev.ironwright.invariants.induction.domain.PacketGroup;
import dev.ironwright.invariants.induction.formula.Formula;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// An immutable sequence whose elements are present under conditions on the state.
final class SymbolicSequence {
    private static final int MAX_ITERATED_CANDIDATES = 4_096;

    private final SymbolicInputs inputs;
    private final PathExplorer paths;
    private final List<Candidate> candidates;
    private final boolean isDistinct;
    private final boolean allowsIteration;

    /// A value that is in the sequence if both a fact and a condition hold.
    ///
    /// @param origin identifies the host or packet; at most one of its candidates is present
    private record Candidate(Object value, int origin, int factId, Formula condition) {}

    /// The values that a host or packet can contribute. A further answer means none.
    private record Alternatives(List<Object> values, Decision decision) {}

    private record Tally(int certainCount, Decision remainder) {}

    /// The results of a stream operation on one element, other than a new value.
    private enum Effect {
        KEEP,
        DROP,
        UNSUPPORTED
    }

    private SymbolicSequence(
            SymbolicInputs inputs,
            List<Candidate> candidates,
            boolean isDistinct,
            boolean allowsIteration) {
        this.inputs = inputs;
        this.candidates = candidates;
        this.isDistinct = isDistinct;
        this.allowsIteration = allowsIteration;
        paths = inputs.paths;
    }

    /// Returns the sequence of those of these facts that hold.
    static SymbolicSequence of(SymbolicInputs inputs, IntStream factIds, boolean allowsIteration) {
        var space = inputs.space;
        var candidates =
                factIds.mapToObj(
                                factId -> {
                                    int slot = space.slotOf(factId);
                                    int origin = slot < 0 ? factId : space.firstFactId(slot);
                                    return new Candidate(
                                            space.factAt(factId), origin, factId, Formula.TRUE);
                                })
                        .toList();
        return new SymbolicSequence(inputs, candidates, false, allowsIteration);
    }

    /// Keeps the elements for which a predicate has the expected result. Returns empty if the
    /// predicate may throw or have side effects.
    Optional<SymbolicSequence> filter(Predicate<Object> predicate, boolean expected) {
        return transform(
                predicate, it -> predicate.test(it) == expected ? Effect.KEEP : Effect.DROP);
    }

    /// Returns empty if the function may throw, have side effects or return a mutable value.
    Optional<SymbolicSequence> map(Function<Object, @Nullable Object> function) {
        return isDistinct
                ? Optional.empty()
                : transform(
                        function,
                        element -> {
                            var value = function.apply(element);
                            return value != null && inputs.immutability.isImmutable(value)
                                    ? value
                                    : Effect.UNSUPPORTED;
                        });
    }

    SymbolicSequence distinct() {
        return new SymbolicSequence(inputs, candidates, true, allowsIteration);
    }

    private Optional<SymbolicSequence> transform(
            Object modelFunction, Function<Object, Object> operation) {
        return paths.memoize(() ->
                inputs.immutability.isImmutable(modelFunction)
                        ? applyToAll(operation)
                        : Optional.empty());
    }

    private Optional<SymbolicSequence> applyToAll(Function<Object, Object> operation) {
        var transformed = new ArrayList<Candidate>();
        for (var candidate : candidates) {
            var results = paths.explore(() -> apply(operation, candidate.value));
            if (results.containsKey(Effect.UNSUPPORTED)) {
                return Optional.empty();
            }
            results.forEach((result, condition) -> {
                if (result != Effect.DROP) {
                    transformed.add(
                            new Candidate(
                                    result == Effect.KEEP ? candidate.value : result,
                                    candidate.origin,
                                    candidate.factId,
                                    condition.equals(Formula.TRUE)
                                            ? candidate.condition
                                            : Formula.and(candidate.condition, condition)));
                }
            });
        }
        return Optional.of(new SymbolicSequence(inputs, transformed, isDistinct, allowsIteration));
    }

    private static Object apply(Function<Object, Object> operation, Object element) {
        try {
            return operation.apply(element);
        } catch (RuntimeException | StackOverflowError | AssertionError _) {
            return Effect.UNSUPPORTED;
        }
    }

    boolean isEmpty() {
        return countPresent(() -> List.of(candidates)) == 0;
    }

    boolean contains(@Nullable Object value) {
        paths.require(value != null); // Only some collections reject null.
        return countPresent(() ->
                List.of(candidates.stream().filter(it -> Objects.equals(value, it.value)).toList()))
                > 0;
    }

    int size() {
        return countPresent(() ->
                groupBy(candidates, isDistinct ? Candidate::value : Candidate::origin).values());
    }

    /// Decides how many of some groups have a candidate that is present.
    private int countPresent(Supplier<Collection<List<Candidate>>> groups) {
        var tally =
                paths.memoize(() -> {
                    paths.charge(candidates.size());
                    var possible =
                            groups.get().stream()
                                    .map(this::anyPresent)
                                    .filter(it -> !it.isFalse())
                                    .toList();
                    var undecided =
                            possible.stream().filter(it -> !it.equals(Formula.TRUE)).toList();
                    return new Tally(
                            possible.size() - undecided.size(), new Decision.HowMany(undecided));
                });
        return tally.certainCount + paths.decide(tally.remainder);
    }

    /// Decides the entire contents, which takes one path for each possibility.
    List<Object> enumerate() {
        var values = new ArrayList<>();
        for (var alternatives : paths.memoize(this::alternativesByOrigin)) {
            int answer = paths.decide(alternatives.decision);
            if (answer < alternatives.values.size()) {
                values.add(alternatives.values.get(answer));
            }
        }
        return List.copyOf(isDistinct ? new LinkedHashSet<>(values) : values);
    }

    private List<Alternatives> alternativesByOrigin() {
        paths.require(allowsIteration && candidates.size() <= MAX_ITERATED_CANDIDATES);
        paths.charge(candidates.size());
        var alternatives = new ArrayList<Alternatives>();
        long pathCount = 1;
        for (var group : groupBy(candidates, Candidate::origin).values()) {
            var byValue = groupBy(group, Candidate::value);
            var conditions = new ArrayList<Formula>();
            byValue.values().forEach(it -> conditions.add(anyPresent(it)));
            var absence = Formula.not(anyPresent(group));
            if (!absence.isFalse()) {
                conditions.add(absence);
            }
            pathCount *= conditions.size();
            paths.require(pathCount <= 1L << PacketGroup.MAX_ENUMERATED_PACKETS);
            alternatives.add(
                    new Alternatives(
                            List.copyOf(byValue.keySet()), new Decision.Which(conditions)));
        }
        return alternatives;
    }

    private Formula anyPresent(List<Candidate> group) {
        var factsByCondition = new LinkedHashMap<Formula, BitSet>();
        group.forEach(it ->
                factsByCondition.computeIfAbsent(it.condition, _ -> new BitSet()).set(it.factId));
        var cases = new ArrayList<Formula>();
        factsByCondition.forEach((condition, facts) ->
                cases.add(
                        coversFirstHost(facts)
                                ? condition
                                : Formula.and(Formula.anyFactOf(facts), condition)));
        return Formula.or(cases);
    }

    /// Returns whether the facts begin with all states of a host, so that one of them holds.
    private boolean coversFirstHost(BitSet facts) {
        var space = inputs.space;
        int slot = space.slotOf(facts.nextSetBit(0));
        return slot >= 0 && space.factIdsOf(slot).allMatch(facts::get);
    }

    private static Map<Object, List<Candidate>> groupBy(
            List<Candidate> group, Function<Candidate, Object> key) {
        return group.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }
}
