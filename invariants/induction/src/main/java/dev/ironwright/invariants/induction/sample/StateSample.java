package dev.ironwright.invariants.induction.sample;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.formula.FactTable;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Reachable states of one instance: all of them if there are few, otherwise the first ones in
/// breadth-first order and those of seeded random walks. Every initial state is included.
public final class StateSample implements FactTable {
    private static final int MAX_BREADTH_FIRST_STATES = 2_000;
    private static final int TOTAL_WALK_STEPS = 16_000;
    private static final int MAX_WALK_LENGTH = 120;

    private final StateWalker walker;
    private final Map<Long, Integer> indicesByFingerprint = new HashMap<>();
    private final List<int[]> factIdsByState = new ArrayList<>();
    private final List<BitSet> statesByFact = new ArrayList<>();
    private final Map<Formula, BitSet> statesByFactSet = new HashMap<>();
    private final List<StateWalker.StateNode> states = new ArrayList<>();
    private final boolean isComplete;
    private Optional<Verdict.Failed> failure = Optional.empty();
    private Optional<StateWalker.StateNode> violatingState = Optional.empty();

    /// Explores an instance, and checks its invariants in each state.
    public StateSample(Instance instance) {
        walker = new StateWalker(instance);
        var initialStates = walker.initialStates();
        var queue = new ArrayDeque<StateWalker.StateNode>();
        initialStates.stream().filter(this::addState).forEach(queue::add);
        while (!queue.isEmpty() && factIdsByState.size() < MAX_BREADTH_FIRST_STATES) {
            successorsOf(queue.remove()).stream().filter(this::addState).forEach(queue::add);
        }
        isComplete = queue.isEmpty() && !walker.modelCodeFailed();
        var random = new SplittableRandom(1);
        for (int stepCount = 0; !queue.isEmpty() && stepCount < TOTAL_WALK_STEPS; ) {
            stepCount +=
                    randomWalk(initialStates.get(random.nextInt(initialStates.size())), random);
        }
    }

    /// Adds the states of one random walk, and returns its length. Each walk favours different
    /// hosts and actions, to reach states in which some hosts are far ahead of others.
    private int randomWalk(StateWalker.StateNode startState, SplittableRandom random) {
        var weightsByKey = new HashMap<Object, Double>();
        var state = startState;
        for (int walkLength = 1; walkLength < MAX_WALK_LENGTH; walkLength++) {
            var next = walker.successor(state, steps -> choose(steps, weightsByKey, random));
            recordFirstError(state);
            if (next.isEmpty()) {
                return walkLength;
            }
            state = next.get();
            addState(state);
        }
        return MAX_WALK_LENGTH;
    }

    private static int choose(
            List<Step> steps, Map<Object, Double> weightsByKey, SplittableRandom random) {
        Work.SAMPLED_SUCCESSOR.charge(steps.size());
        int choice = 0;
        double totalWeight = 0;
        for (int i = 0; i < steps.size(); i++) {
            double weight = 1;
            for (var key : weightKeys(steps.get(i))) {
                weight *= weightsByKey.computeIfAbsent(key, _ -> Math.pow(12, random.nextDouble()));
            }
            totalWeight += weight;
            choice = random.nextDouble() * totalWeight <= weight ? i : choice;
        }
        return choice;
    }

    private static List<Object> weightKeys(Step step) {
        return switch (step) {
            case Step.Taken hostStep -> List.of(hostStep.host(), hostStep.action().getClass());
            case Step.Shared(var action) -> List.of(action.getClass());
            case Step.Environmental _ -> List.of(step.getClass());
        };
    }

    private boolean addState(StateWalker.StateNode state) {
        if (indicesByFingerprint.putIfAbsent(walker.fingerprint(state), states.size()) != null) {
            return false;
        }
        int[] factIds = walker.factIdsOf(state);
        while (statesByFact.size() < walker.size()) {
            statesByFact.add(new BitSet());
        }
        for (int factId : factIds) {
            statesByFact.get(factId).set(factIdsByState.size());
        }
        Work.SAMPLED_FACT.charge(factIds.length);
        factIdsByState.add(factIds);
        states.add(state);
        if (violatingState.isEmpty() && walker.violatesInvariant(state)) {
            violatingState = Optional.of(state);
            recordFirstError(state);
        }
        return true;
    }

    private List<StateWalker.StateNode> successorsOf(StateWalker.StateNode state) {
        var successors = walker.successors(state);
        recordFirstError(state);
        return successors;
    }

    private void recordFirstError(StateWalker.StateNode state) {
        if (failure.isEmpty()) {
            failure =
                    walker.firstError()
                            .map(error ->
                                    new Verdict.Failed(error, Optional.of(walker.traceTo(state))));
        }
    }

    /// Returns the first error of a step or claim, with the execution that leads to it.
    public Optional<Verdict.Failed> failure() {
        return failure;
    }

    /// Returns an execution that reaches a state.
    public Trace traceTo(int stateIndex) {
        return walker.traceTo(states.get(stateIndex));
    }

    /// Returns the index of the state from which a state was first reached, unless it is initial.
    public Optional<Integer> predecessorOf(int stateIndex) {
        return states.get(stateIndex)
                .parent()
                .map(it -> indicesByFingerprint.get(walker.fingerprint(it)));
    }

    /// Returns the number of states.
    public int stateCount() {
        return factIdsByState.size();
    }

    /// Returns the ids of the facts of a state.
    public IntStream factIdsOfState(int stateIndex) {
        return Arrays.stream(factIdsByState.get(stateIndex));
    }

    /// Returns whether the sample contains every reachable state.
    public boolean isComplete() {
        return isComplete;
    }

    /// Returns an execution that violates an invariant, if the sample contains one.
    public Optional<Trace> violationTrace() {
        return violatingState.map(walker::traceTo);
    }

    /// Returns the index of the first state that satisfies a condition on one state.
    public OptionalInt findSatisfyingState(Formula formula) {
        return statesSatisfying(formula, new HashMap<>()).stream().findFirst();
    }

    private BitSet statesSatisfying(Formula formula, Map<Formula, BitSet> formulaCache) {
        var cache = formula.operator() == Formula.Operator.ANY ? statesByFactSet : formulaCache;
        var cachedMatches = cache.get(formula);
        if (cachedMatches != null) {
            return cachedMatches;
        }
        var matchingStates = new BitSet();
        switch (formula.operator()) {
            case ANY ->
                    formula.factIds()
                            .forEach(factId -> matchingStates.or(statesByFact.get(factId)));
            case OR ->
                    formula.operands()
                            .forEach(operand ->
                                    matchingStates.or(statesSatisfying(operand, formulaCache)));
            case AND -> {
                matchingStates.set(0, factIdsByState.size());
                formula.operands()
                        .forEach(operand ->
                                matchingStates.and(statesSatisfying(operand, formulaCache)));
            }
            case NOT -> {
                matchingStates.set(0, factIdsByState.size());
                matchingStates.andNot(
                        statesSatisfying(formula.operands().getFirst(), formulaCache));
            }
            case AT_LEAST -> matchingStates.or(statesReachingThreshold(formula, formulaCache));
            case NEXT, ESCAPES ->
                    throw new IllegalArgumentException("unsupported: " + formula.operator());
        }
        cache.put(formula, matchingStates);
        return matchingStates;
    }

    private BitSet statesReachingThreshold(Formula formula, Map<Formula, BitSet> formulaCache) {
        // Element i has the states in which at least i of the operands so far hold.
        var statesByCount = new BitSet[formula.threshold() + 1];
        Arrays.setAll(statesByCount, _ -> new BitSet());
        statesByCount[0].set(0, factIdsByState.size());
        for (var operand : formula.operands()) {
            var operandStates = statesSatisfying(operand, formulaCache);
            for (int count = formula.threshold(); count > 0; count--) {
                var incremented = (BitSet) statesByCount[count - 1].clone();
                incremented.and(operandStates);
                statesByCount[count].or(incremented);
            }
        }
        return statesByCount[formula.threshold()];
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
    public Object factAt(int id) {
        return walker.factAt(id);
    }
}
