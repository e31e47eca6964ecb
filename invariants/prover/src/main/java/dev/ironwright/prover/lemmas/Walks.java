package dev.ironwright.prover.lemmas;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.lemmas.StepSampler.CachedAction;
import dev.ironwright.prover.validation.ModelSizes.SizedInstance;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/// Samples states by random walks, each with its own weights of the actions and its own delays.
final class Walks {
    private static final int MAX_SAMPLES = 400_000;
    private static final int MAX_FAILURES = 45;
    private static final int ATTEMPTS_PER_ACTION = 200;
    private static final int TICKS_PER_FAULT = 3;

    /// The instances of an action.
    ///
    /// @param storesArgument whether a parameter has the name of a field, as a ballot usually does
    private record ActionGroup(
            List<CachedAction> instances, boolean reacts, boolean storesArgument) {}

    private final StateTable table;
    private final SplittableRandom random;
    private final StepSampler steps;
    private final RandomTicks ticks;
    private final List<State> samples = new ArrayList<>();
    private final Map<Datum, List<ActionGroup>> actionsByBounds = new HashMap<>();

    Walks(StateTable table, SplittableRandom random, boolean limitsSkew) {
        ticks = new RandomTicks(table, random, limitsSkew);
        this.table = table;
        this.random = random;
        steps = new StepSampler(table, random);
    }

    List<State> samples() {
        return samples;
    }

    StepSampler steps() {
        return steps;
    }

    private List<ActionGroup> actionsIn(State state) {
        return actionsByBounds.computeIfAbsent(
                state.bounds(),
                _ -> {
                    var instancesByType =
                            table.sizeOf(state).instance().actions().stream()
                                    .filter(RandomTicks::isRepresentative)
                                    .collect(
                                            Collectors.groupingBy(
                                                    Instance.BoundAction::type,
                                                    LinkedHashMap::new,
                                                    Collectors.toList()));
                    var groups = new ArrayList<ActionGroup>();
                    instancesByType.forEach((type, instances) -> {
                        var fields =
                                type.state().isRecord()
                                        ? Values.map(
                                                Records.components(type.state()),
                                                RecordComponent::getName)
                                        : List.of();
                        groups.add(
                                new ActionGroup(
                                        Values.map(instances, steps::prepare),
                                        type.message().isPresent(),
                                        type.parameters().stream()
                                                .anyMatch(it -> fields.contains(it.name()))));
                    });
                    return groups;
                });
    }

    /// Samples an execution, and returns its last state.
    State walk(SizedInstance size, int length) {
        samples.add(steps.initialState(size));
        return walk(samples.getLast(), length);
    }

    /// Samples up to so many further states, and returns the last one.
    State walk(State start, int length) {
        HangGuard.checkDeadline();
        var actions = actionsIn(start);
        var weights = cumulativeWeights(actions);
        var delays = new Delays(random);
        delays.chooseHeldShares();
        var state = start;
        int end = Math.min(MAX_SAMPLES, samples.size() + length);
        int failures = 0;
        int nextChange = 0;
        int attempt = 0;
        for (; samples.size() < end && failures < MAX_FAILURES; attempt++) {
            if (attempt == nextChange || failures == 2 * MAX_FAILURES / 3) {
                nextChange = attempt + random.nextInt(10, 120);
                delays.chooseSlowHosts();
            }
            if (failures > 3 * MAX_FAILURES / 4 || random.nextInt(150) == 0) {
                delays.chooseHeldPackets();
            }
            int choice =
                    failures > MAX_FAILURES / 2 ? random.nextInt(weights.length) : draw(weights);
            var next = attempt(state, actions, choice, delays);
            failures = next.equals(state) ? failures + 1 : 0;
            if (failures == 0) {
                samples.add(next);
            }
            state = next;
        }
        Work.SAMPLED_SUCCESSOR.charge(attempt);
        return state;
    }

    /// The last weight is that of faults and ticks. Reactions get more, so that protocols advance.
    private double[] cumulativeWeights(List<ActionGroup> actions) {
        var weights = new double[actions.size() + 1];
        double total = 0;
        for (int i = 0; i < actions.size(); i++) {
            total +=
                    Math.exp(
                            actions.get(i).reacts
                                    ? random.nextDouble(-1, 1.5)
                                    : random.nextDouble(-3, 0.5));
            weights[i] = total;
        }
        int environmentShare = table.hasClocks() ? 1 + TICKS_PER_FAULT : 1;
        weights[actions.size()] = total + environmentShare * Math.exp(random.nextDouble(-3, -1));
        return weights;
    }

    private int draw(double[] cumulativeWeights) {
        int position =
                Arrays.binarySearch(
                        cumulativeWeights,
                        random.nextDouble(cumulativeWeights[cumulativeWeights.length - 1]));
        return position < 0 ? -position - 1 : position;
    }

    private State attempt(State state, List<ActionGroup> actions, int choice, Delays delays) {
        try {
            var afterLoss = steps.afterReset(state);
            if (afterLoss.isPresent()) {
                return afterLoss.get();
            }
            if (choice == actions.size()) {
                boolean isTick = table.hasClocks() && random.nextInt(1 + TICKS_PER_FAULT) > 0;
                return isTick ? ticks.advance(state) : steps.fault(state);
            }
            var instances = actions.get(choice).instances;
            // Early arguments come first, or else a host would soon jump to the last ballot.
            int earlyCount =
                    actions.get(choice).storesArgument && random.nextInt(4) > 0
                            ? Math.min(8, instances.size() - 1)
                            : 0;
            var next = state;
            for (int i = 0; next.equals(state) && i < earlyCount + 4; i++) {
                if (i >= earlyCount || random.nextInt(3) > 0) {
                    var action = i < earlyCount ? instances.get(i) : steps.any(instances);
                    next = steps.step(state, action, delays).orElse(state);
                }
            }
            return next;
        } catch (RuntimeException | AssertionError _) {
            return state; // The proof has an obligation for the model's errors.
        }
    }

    /// Returns the successors that many random attempts find.
    List<State> successorsOf(State state) {
        var actions = actionsIn(state);
        var delays = new Delays(random);
        var successors = new LinkedHashMap<Integer, State>();
        for (int i = 0; i < ATTEMPTS_PER_ACTION * (actions.size() + 1); i++) {
            var next = attempt(state, actions, i / ATTEMPTS_PER_ACTION, delays);
            if (!next.equals(state)) {
                successors.putIfAbsent(Arrays.deepHashCode(next.copyMembers()), next);
            }
        }
        return List.copyOf(successors.values());
    }
}
