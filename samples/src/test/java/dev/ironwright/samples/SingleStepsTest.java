package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.internal.simulation.RandomSteps;
import dev.ironwright.explorer.reference.NetworksWithoutConnections;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.explorer.steps.SingleSteps;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;

/// Compares the two ways of taking one step with the successors that a search lists.
class SingleStepsTest {
    private static final int MODELS = 24;
    private static final int WALK_LENGTH = 12;

    /// The parts of a successor that a step of the protocol determines, besides the network.
    private record Result(Step step, Object actor, Optional<?> shared, Optional<?> ghost) {}

    @ParameterizedTest
    @NetworksWithoutConnections
    void randomStepIsChosenAmongAllStepsThatChangeTheState(Network network) {
        int stepCount = 0;
        for (int i = 0; i < MODELS; i++) {
            stepCount += walk(RandomProtocols.instance(Seeds.of(i), network), (_, _) -> {});
        }
        assertTrue(stepCount > MODELS, "the walks took " + stepCount + " steps");
    }

    @ParameterizedTest
    @EnumSource(names = {"UNORDERED", "UNORDERED_LOSSY", "UNORDERED_DUPLICATING"})
    void singleStepsHaveTheResultsOfTheSearch(Network network) {
        var actionTypes = new HashSet<Class<?>>();
        for (int i = 0; i < MODELS; i++) {
            var instance = RandomProtocols.instance(Seeds.of(i), network);
            if (instance.model().limits().isEmpty()) {
                walk(
                        instance,
                        (state, transitions) -> {
                            var expected = resultsOf(instance, transitions);
                            assertEquals(expected, singleResults(instance, state));
                            expected.forEach(it -> actionTypes.add(actionOf(it.step).getClass()));
                        });
            }
        }
        assertTrue(actionTypes.size() >= 4, actionTypes.toString());
    }

    /// Takes a walk whose steps are checked against the search's, and returns its length.
    private static int walk(
            Instance instance, BiConsumer<GlobalState, List<Trace.Transition>> visitor) {
        var tables = new Tables(instance);
        var codec = new StateVectorCodec(tables);
        var steps = new RandomSteps(tables);
        var search = new SuccessorGenerator(instance);
        var random = new SplittableRandom(1);
        var vector = tables.initial().getFirst();
        for (int length = 0; length < WALK_LENGTH; length++) {
            var state = codec.decode(vector);
            var transitions = search.successors(state);
            visitor.accept(state, transitions);
            var changes = Values.filter(transitions, it -> !it.after().equals(state));
            var offered = new ArrayList<Step>();
            var next =
                    steps.take(
                            vector,
                            candidates -> {
                                offered.addAll(candidates);
                                return random.nextInt(candidates.size());
                            });
            assertEquals(setOf(Values.map(changes, Trace.Transition::step)), setOf(offered));
            if (next.isEmpty()) {
                return length;
            }
            vector = next.get().state();
            assertTrue(
                    changes.contains(
                            new Trace.Transition(next.get().step(), codec.decode(vector))));
        }
        return WALK_LENGTH;
    }

    private static Set<Step> setOf(List<Step> steps) {
        return Set.copyOf(steps);
    }

    private static Object actionOf(Step step) {
        return step instanceof Step.Taken taken ? taken.action() : ((Step.Shared) step).action();
    }

    private static Set<Result> resultsOf(Instance instance, List<Trace.Transition> transitions) {
        var results = new HashSet<Result>();
        for (var transition : transitions) {
            var step = transition.step();
            var after = transition.after();
            if (step instanceof Step.Environmental || actionOf(step) instanceof PairAction) {
                continue;
            }
            var actor =
                    step instanceof Step.Taken taken
                            ? after.hosts().get(instance.indexOf(taken.host())).state()
                            : after.shared().orElseThrow();
            results.add(new Result(step, actor, after.shared(), after.ghost()));
        }
        return results;
    }

    private static Set<Result> singleResults(Instance instance, GlobalState state) {
        var results = new HashSet<Result>();
        for (var action : instance.actions()) {
            if (ActionType.isOfNoHost(action.action().getClass())) {
                var shared = state.shared().orElseThrow();
                for (var it : SingleSteps.ofShared(instance, action, shared, state.hosts())) {
                    results.add(
                            new Result(
                                    it.step(), it.next(), Optional.of(it.next()), state.ghost()));
                }
            } else if (!(action.action() instanceof PairAction)) {
                Values.filter(state.hosts(), it -> action.type().state().isInstance(it.state()))
                        .forEach(it -> addResults(instance, state, action, it, results));
            }
        }
        return results;
    }

    private static void addResults(
            Instance instance,
            GlobalState state,
            BoundAction action,
            At<?> host,
            Set<Result> results) {
        // The reversed order shows that an inbox is sorted again.
        var packets =
                Values.filter(state.network(), it -> it.destination().equals(host.id())).reversed();
        var inputs = new ArrayList<List<?>>();
        if (action.action() instanceof Receive) {
            var type = action.type().message().orElseThrow();
            Values.filter(packets, it -> type.isInstance(it.message()))
                    .forEach(it -> inputs.add(List.of(it)));
        } else {
            inputs.add(packets);
        }
        for (var input : inputs) {
            for (var effect : SingleSteps.ofHost(instance, action, host, input, state.shared())) {
                var shared = effect.written().or(state::shared);
                var ghost =
                        state.ghost()
                                .map(it ->
                                        SingleSteps.ghostAfter(
                                                instance.setup().ghost().orElseThrow(),
                                                it,
                                                effect.step(),
                                                host.state(),
                                                effect.next()));
                results.add(new Result(effect.step(), effect.next(), shared, ghost));
            }
        }
    }
}
