package dev.ironwright.invariants.induction.sample;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.induction.formula.Facts;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Reachable states of one instance: all of them if there are few, otherwise the first ones in
/// breadth-first order and those of seeded random walks. Every initial state is included.
public final class Sample implements Facts {
    private static final int BREADTH_FIRST_STATES = 2_000;
    private static final int WALK_STEPS = 16_000;
    private static final int MAX_WALK_LENGTH = 120;

    private final Walker walker;
    private final Set<Long> visitedFingerprints = new HashSet<>();
    private final List<int[]> states = new ArrayList<>();
    private final List<BitSet> statesByFact = new ArrayList<>();
    private final Map<Formula, BitSet> statesByFactSet = new HashMap<>();
    private final boolean complete;
    private Optional<Walker.Node> violation = Optional.empty();

    /// Explores an instance, and checks its invariants in each state.
    public Sample(Instance instance) {
        walker = new Walker(instance);
        var initial = walker.initial();
        var queue = new ArrayDeque<Walker.Node>();
        initial.stream().filter(this::add).forEach(queue::add);
        while (!queue.isEmpty() && states.size() < BREADTH_FIRST_STATES) {
            walker.successors(queue.remove()).stream().filter(this::add).forEach(queue::add);
        }
        complete = queue.isEmpty() && !walker.failed();
        var random = new SplittableRandom(1);
        for (int steps = 0; !queue.isEmpty() && steps < WALK_STEPS; ) {
            steps += walk(initial.get(random.nextInt(initial.size())), random);
        }
    }

    /// Adds the states of one random walk, and returns its length. Each walk favours different
    /// hosts and actions, to reach states in which some hosts are far ahead of others.
    private int walk(Walker.Node start, SplittableRandom random) {
        var weights = new HashMap<Object, Double>();
        var state = start;
        for (int length = 1; length < MAX_WALK_LENGTH; length++) {
            var successors = walker.successors(state);
            if (successors.isEmpty()) {
                return length;
            }
            double totalWeight = 0;
            for (var successor : successors) {
                double weight = 1;
                for (var weightKey : weightKeys(successor.step())) {
                    weight *=
                            weights.computeIfAbsent(
                                    weightKey, _ -> Math.pow(12, random.nextDouble()));
                }
                totalWeight += weight;
                state = random.nextDouble() * totalWeight <= weight ? successor : state;
            }
            add(state);
        }
        return MAX_WALK_LENGTH;
    }

    private static List<Object> weightKeys(Step step) {
        return switch (step) {
            case Step.Taken taken -> List.of(taken.host(), taken.action().getClass());
            case Step.Shared(var action) -> List.of(action.getClass());
            case Step.Environmental _ -> List.of(step.getClass());
        };
    }

    private boolean add(Walker.Node state) {
        if (!visitedFingerprints.add(walker.fingerprint(state))) {
            return false;
        }
        int[] facts = walker.factsOf(state);
        while (statesByFact.size() < walker.size()) {
            statesByFact.add(new BitSet());
        }
        for (int fact : facts) {
            statesByFact.get(fact).set(states.size());
        }
        states.add(facts);
        if (violation.isEmpty() && walker.violates(state)) {
            violation = Optional.of(state);
        }
        return true;
    }

    /// Returns the number of states.
    public int states() {
        return states.size();
    }

    /// Returns the ids of the facts of a state.
    public IntStream state(int index) {
        return Arrays.stream(states.get(index));
    }

    /// Returns whether the sample contains every reachable state.
    public boolean isComplete() {
        return complete;
    }

    /// Returns an execution that violates an invariant, if the sample contains one.
    public Optional<Trace> violation() {
        return violation.map(walker::trace);
    }

    /// Returns the index of the first state that satisfies a formula without negation.
    public OptionalInt find(Formula formula) {
        return statesSatisfying(formula, new HashMap<>()).stream().findFirst();
    }

    private BitSet statesSatisfying(Formula formula, Map<Formula, BitSet> formulaCache) {
        var cache = formula.operator() == Formula.Operator.ANY ? statesByFactSet : formulaCache;
        var cached = cache.get(formula);
        if (cached != null) {
            return cached;
        }
        var matches = new BitSet();
        switch (formula.operator()) {
            case ANY -> formula.facts().forEach(fact -> matches.or(statesByFact.get(fact)));
            case OR ->
                    formula.operands()
                            .forEach(each -> matches.or(statesSatisfying(each, formulaCache)));
            case AND -> {
                matches.set(0, states.size());
                formula.operands()
                        .forEach(each -> matches.and(statesSatisfying(each, formulaCache)));
            }
            case NOT, NEXT, ESCAPES ->
                    throw new IllegalArgumentException("unsupported: " + formula.operator());
        }
        cache.put(formula, matches);
        return matches;
    }

    @Override
    public Instance instance() {
        return walker.instance();
    }

    @Override
    public int size() {
        return walker.size();
    }

    @Override
    public Object fact(int id) {
        return walker.fact(id);
    }
}
