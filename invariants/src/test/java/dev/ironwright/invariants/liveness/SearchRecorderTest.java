package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.reference.RandomSharedReceivers;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.Monitors;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/// Compares the graph that the safety search records with the graph of a second, uncached
/// exploration.
class SearchRecorderTest {

    private static final Plan PLAN = Plan.DEFAULT.withWorkers(2).withDeadlock(false);

    @Tag("integration")
    @ParameterizedTest
    @EnumSource(names = {"ON", "EAGER", "DIRECT", "SWITCHING"})
    void recordedGraphHasSameEdgesAndVerdictsAsExploredGraph(Optimizations optimizations) {
        var outcomes = new ArrayList<String>();
        for (int i = 0; i < 12; i++) {
            var instance = randomInstance(Seeds.of(i));
            var plan = PLAN.withOptimizations(optimizations);
            var tables = new Tables(instance, Optimizations.UNCACHED);
            var explored =
                    new StateGraph(
                                    tables,
                                    Monitors.of(tables),
                                    new LivenessLimits(plan, new Control()))
                            .explore();
            if (explored.size() > 0) {
                var recorded = record(instance, plan).orElseThrow();
                var description = instance.bounds().toString();
                assertEquals(edges(explored), edges(recorded), description);
                assertEquals(outcomes(explored), outcomes(recorded), description);
                outcomes.addAll(outcomes(recorded));
            }
        }
        assertTrue(outcomes.contains("needs a trace"), outcomes::toString);
        assertTrue(outcomes.stream().anyMatch(it -> it.startsWith("Holds")), outcomes::toString);
    }

    @Tag("integration")
    @Test
    void incompleteOrReducedSearchGivesNoGraph() {
        var instance =
                Model.of(LivenessClaimDeciderTest.Counters.class)
                        .within(new LivenessClaimDeciderTest.Counters.Bounds());
        assertEquals(32_768, record(instance, PLAN).orElseThrow().size());
        assertEquals(Optional.empty(), record(instance, PLAN.withMaxStates(100)));
        assertEquals(
                Optional.empty(), record(instance, PLAN.withPartialOrder(Plan.PartialOrder.ON)));
    }

    @Test
    void directEvaluationGivesTheSameLassosAsTheTables() {
        assertSameResults(Sweeps.fixed("0 1 2 3"));
    }

    @Tag("integration")
    @Test
    void directEvaluationGivesTheSameLassosOnRandomProtocols() {
        assertSameResults(Sweeps.anchoredRange(4, 28));
    }

    private static void assertSameResults(LongStream seeds) {
        var directVerdicts = new HashSet<Class<?>>();
        Sweeps.forEach(
                seeds,
                seed -> {
                    var instance = randomInstance(seed);
                    var expected = results(explore(instance, Optimizations.TABLES));
                    var direct = explore(instance, Optimizations.DIRECT);
                    assertEquals(expected, results(direct));
                    assertEquals(expected, results(explore(instance, Optimizations.SWITCHING)));
                    if (direct.storedEdges() != null) {
                        expected.forEach(result -> directVerdicts.add(result.verdict().getClass()));
                    }
                });
        assertTrue(
                directVerdicts.containsAll(
                        Set.of(LivenessVerdict.Holds.class, LivenessVerdict.Violated.class)),
                directVerdicts::toString);
    }

    @Tag("integration")
    @ParameterizedTest
    @EnumSource
    void directEvaluationGivesTheSameGraphWithSharedVariablesAndFaults(Network network) {
        var directGraphs = new ArrayList<StateGraph>();
        Sweeps.forEach(
                Sweeps.anchoredRange(0, 10),
                seed -> {
                    for (var instance :
                            List.of(
                                    RandomProtocols.instance(seed, network),
                                    RandomSharedReceivers.instance(seed, network))) {
                        var plan = PLAN.withWorkers(1).withMaxStates(100);
                        var direct =
                                explore(instance, plan.withOptimizations(Optimizations.DIRECT));
                        assertEquals(
                                edges(
                                        explore(
                                                instance,
                                                plan.withOptimizations(Optimizations.TABLES))),
                                edges(direct));
                        if (direct.storedEdges() != null) {
                            directGraphs.add(direct);
                        }
                    }
                });
        assertFalse(directGraphs.isEmpty());
        assertTrue(directGraphs.stream().anyMatch(it -> it.transitionTables().hasEnvironment()));
    }

    private static StateGraph explore(Instance instance, Optimizations mode) {
        return explore(instance, PLAN.withOptimizations(mode));
    }

    private static StateGraph explore(Instance instance, Plan plan) {
        var tables = new Tables(instance, plan.optimizations());
        return new StateGraph(tables, Monitors.of(tables), new LivenessLimits(plan, new Control()))
                .explore();
    }

    private static List<LivenessClaimResult> results(StateGraph graph) {
        var instance = graph.transitionTables().instance();
        var decider = new LivenessClaimDecider(graph, instance.setup().fairness());
        return instance.model().claims().stream()
                .filter(it -> it.is(Temporal.class) && graph.size() > 0)
                .map(decider::decideWithinLimits)
                .toList();
    }

    private static Instance randomInstance(long seed) {
        return Model.of(RandomTokenProtocol.class).within(new RandomTokenProtocol.Bounds(seed));
    }

    private static Optional<StateGraph> record(Instance instance, Plan plan) {
        var control = new Control();
        var recorder = new SearchRecorder(new LivenessLimits(plan, control));
        return recorder.takeGraph(
                Checker.checkObserved(
                        instance,
                        plan,
                        control,
                        Progress.Listener.SILENT,
                        recorder::observeSearch));
    }

    /// Returns each state's steps and their targets, by fingerprint.
    private static Map<Long, List<String>> edges(StateGraph graph) {
        var edgesByState = new HashMap<Long, List<String>>();
        var successors = new SuccessorBuffer(graph);
        for (int state = 0; state < graph.size(); state++) {
            assertEquals(
                    graph.fingerprint(state),
                    graph.transitionTables().fingerprint(graph.state(state)));
            var edges = new ArrayList<String>();
            for (int i = 0, count = successors.loadSuccessors(state); i < count; i++) {
                int target = successors.targetIndex(i);
                edges.add(
                        successors.event(i).step()
                                + " "
                                + (target < 0 ? "pruned" : graph.fingerprint(target)));
            }
            edgesByState.put(graph.fingerprint(state), edges.stream().sorted().toList());
        }
        return edgesByState;
    }

    private static List<String> outcomes(StateGraph graph) {
        var instance = graph.transitionTables().instance();
        var decider = new LivenessClaimDecider(graph, instance.setup().fairness());
        var outcomes = new ArrayList<>(decider.ineffectiveFairnessWarnings());
        for (var claim : instance.model().claims()) {
            if (claim.is(Temporal.class)) {
                try {
                    outcomes.add(describe(decider.decideWithinLimits(claim)));
                } catch (StateGraph.MissingPathsException _) {
                    outcomes.add("needs a trace");
                }
            }
        }
        return outcomes;
    }

    private static String describe(LivenessClaimResult result) {
        return switch (result.verdict()) {
            case LivenessVerdict.Violated _, LivenessVerdict.BrokenProofChain _ -> "needs a trace";
            case LivenessVerdict.Holds _, LivenessVerdict.Undecided _ ->
                    result.verdict().toString()
                            + List.of(
                                    result.bindingCount(),
                                    result.warnings(),
                                    result.unneededFairness(),
                                    result.truncatingBounds());
        };
    }
}
