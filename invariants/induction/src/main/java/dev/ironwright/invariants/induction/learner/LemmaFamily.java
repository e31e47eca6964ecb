package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.Work;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The lemmas of one signature. It keeps the truth vectors of the tuples that have refuted
/// candidates, and proposes only candidates that admit them.
final class LemmaFamily {
    private final Signature signature;
    private final Condition[] conditions;
    private final int[] costs;
    private final BitSet local = new BitSet();
    private final HittingSet solver;
    private final ViolationFinder tuples;
    private final List<long[]> admitted = new ArrayList<>();
    private final BitSet chainLinks = new BitSet();
    private final BitSet unusable = new BitSet();

    /// No lemma below this cost excludes a tuple with this truth vector.
    private final Map<BitSet, Integer> leastCosts = new HashMap<>();

    /// @param combinesEvidence whether a lemma may have several literals with evidence
    LemmaFamily(Signature signature, List<Literal> literals, boolean combinesEvidence) {
        this.signature = signature;
        var sorted = literals.stream().sorted(Comparator.comparingInt(Literal::cost)).toList();
        conditions = sorted.stream().map(Literal::condition).toArray(Condition[]::new);
        costs = sorted.stream().mapToInt(Literal::cost).toArray();
        for (int i = 0; i < costs.length; i++) {
            local.set(i, conditions[i].isLocal());
            chainLinks.set(
                    i,
                    (!local.get(i)
                                    || conditions[i] instanceof Condition.Atom atom
                                            && atom.predicate().is(Operation.CONTAINS))
                            && new Lemma(signature.variables(), List.of(conditions[i]), 0)
                                    .canFormChain());
        }
        var combinable = wordsOf(local);
        if (combinesEvidence) {
            Arrays.fill(combinable, -1L);
        }
        solver = new HittingSet(costs, combinable);
        tuples = new ViolationFinder(signature.variables(), List.copyOf(signature.joins()));
    }

    private long[] wordsOf(BitSet bits) {
        return Arrays.copyOf(bits.toLongArray(), costs.length / Long.SIZE + 1);
    }

    private long[] truthOf(Datum[] tuple, State state) {
        Work.ATOM_EVALUATION.charge(costs.length + 20L * (costs.length - local.cardinality()));
        var truth = new long[costs.length / Long.SIZE + 1];
        for (int i = 0; i < conditions.length; i++) {
            truth[i >> 6] |= conditions[i].holds(tuple, state) ? 1L << i : 0;
        }
        return truth;
    }

    /// Records a tuple that no lemma may exclude.
    void admit(Datum[] tuple, State state) {
        admitted.add(truthOf(tuple, state));
    }

    /// Keeps a lemma from being proposed again, and any other that calls an unusable method.
    void forbid(Lemma lemma) {
        var bits = new BitSet();
        for (int i = 0; i < conditions.length; i++) {
            bits.set(i, lemma.conditions().containsAll(conditions[i].split(true)));
            unusable.set(
                    i, !conditions[i].helperMethods().stream().allMatch(HelperMethod::isUsable));
        }
        admitted.add(wordsOf(bits));
    }

    /// Returns the distinct truth vectors of the tuples of a state.
    Set<BitSet> truthsIn(State state, boolean allowsChains) {
        var truths = new LinkedHashSet<BitSet>();
        tuples.anyMatch(
                state,
                true,
                tuple -> {
                    var truth = BitSet.valueOf(truthOf(tuple, state));
                    if (!allowsChains) {
                        truth.andNot(chainLinks);
                    }
                    truths.add(truth);
                    return false;
                });
        return truths;
    }

    /// Returns the cheapest lemma below a cost that excludes a tuple.
    ///
    /// @param isPlausible must call [#admit] or [#forbid] once if it returns false
    Optional<Lemma> exclude(BitSet truth, int costLimit, Predicate<Lemma> isPlausible) {
        if (leastCosts.getOrDefault(truth, signature.cost()) >= costLimit) {
            return Optional.empty();
        }
        var allowed = wordsOf(truth);
        var vectors = nearestFirst(allowed);
        while (vectors.isEmpty() || HittingSet.distance(allowed, vectors.getFirst()) > 0) {
            HangGuard.checkDeadline();
            unusable.stream().forEach(i -> allowed[i >> 6] &= ~(1L << i));
            var lemma =
                    solver.solve(vectors, allowed, costLimit - signature.cost()).map(this::lemmaOf);
            leastCosts.put(truth, lemma.map(Lemma::cost).orElse(costLimit));
            if (lemma.isEmpty() || isPlausible.test(lemma.get())) {
                return lemma;
            }
            vectors.addFirst(admitted.getLast());
            assert vectors.size() == admitted.size() : "a rejection adds one vector";
        }
        leastCosts.put(truth, Integer.MAX_VALUE);
        return Optional.empty();
    }

    /// The nearest vectors have the fewest ways to be told apart.
    private List<long[]> nearestFirst(long[] allowed) {
        Work.LEMMA_BINDING.charge(admitted.size());
        var order = new long[admitted.size()];
        Arrays.setAll(
                order,
                i -> (long) HittingSet.distance(allowed, admitted.get(i)) << Integer.SIZE | i);
        Arrays.sort(order);
        var vectors = new ArrayList<long[]>();
        for (long entry : order) {
            vectors.add(admitted.get((int) entry));
        }
        return vectors;
    }

    private Lemma lemmaOf(BitSet chosen) {
        var selected = new LinkedHashSet<Condition>(signature.joins());
        chosen.stream().forEach(i -> selected.addAll(conditions[i].split(true)));
        var localFirst =
                selected.stream().sorted(Comparator.comparing(it -> !it.isLocal())).toList();
        return new Lemma(
                signature.variables(),
                localFirst,
                signature.cost() + chosen.stream().map(i -> costs[i]).sum());
    }
}
