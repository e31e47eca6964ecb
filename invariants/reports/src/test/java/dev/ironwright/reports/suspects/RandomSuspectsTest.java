package dev.ironwright.reports.suspects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.EnumMultiset;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.reference.RandomProtocols;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.explain.OutcomeLines;
import dev.ironwright.reports.suspects.Behaviour.Grain;
import dev.ironwright.reports.suspects.ParallelSearch.Remainder;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/// Compares the experiments with plain searches, on random protocols.
@Tag("integration")
class RandomSuspectsTest {
    private static final int COUNTEREXAMPLES = 8;
    private static final List<Network> NETWORKS = List.of(Network.values());

    /// The plain search under an experiment decodes every state, so it gets only small models.
    private static final int MAX_SEARCHED_STATES = 3_000;

    private record Counterexample(long seed, Instance instance, Trace trace, String claim) {}

    private static Iterable<Counterexample> counterexamples() {
        return () ->
                IntStream.range(0, 5_000)
                        .mapToObj(RandomSuspectsTest::check)
                        .flatMap(Optional::stream)
                        .iterator();
    }

    private static Optional<Counterexample> check(int index) {
        long seed = Seeds.of(index);
        var instance = RandomProtocols.instance(seed, NETWORKS.get(index % NETWORKS.size()));
        var plan =
                Plan.DEFAULT
                        .withWorkers(1)
                        .withDeadlock(false)
                        .withRandomSearch(false)
                        .withMaxStates(500);
        var verdict =
                Checker.check(instance, plan, new Control(), Progress.Listener.SILENT).verdict();
        return verdict instanceof Verdict.Violated it && it.trace().length() > 2
                ? Optional.of(new Counterexample(seed, instance, it.trace(), it.property()))
                : Optional.empty();
    }

    @Test
    void parallelSearchAgreesWithOneSearchForEachSet() {
        int graphCount = 0;
        var results = new ArrayList<Optional<Remainder>>();
        for (var found : counterexamples()) {
            var budget = new Budget(new Control());
            var tables = new Tables(found.instance);
            var reader = new StepReader(found.instance, new OutcomeLines(found.instance.model()));
            var exploration =
                    new Exploration(new StateSpace(tables, reader, budget), found.trace, budget);
            var graph =
                    exploration.graph(
                            new Behaviour(
                                    tables,
                                    found.instance.model().claim(found.claim).orElseThrow()));
            var sets = randomSets(graph, new Random(found.seed));
            var expected = sets.stream().map(it -> searchPlainly(graph, it)).toList();
            assertEquals(expected, ParallelSearch.run(graph, sets, budget), "seed " + found.seed);
            results.addAll(expected);
            if (++graphCount == COUNTEREXAMPLES) {
                break;
            }
        }
        assertTrue(results.contains(Optional.empty()));
        assertTrue(new HashSet<>(results).size() > 2 * COUNTEREXAMPLES);
    }

    /// Returns more than one batch. Every other set has the violating labels, so that it is safe.
    private static List<BitSet> randomSets(StepGraph graph, Random random) {
        var violating = new BitSet();
        for (var edges : graph.edges) {
            for (int edge = 0; edge < edges.length; edge += 2) {
                if (edges[edge] == StateSpace.VIOLATION) {
                    violating.set(edges[edge + 1]);
                }
            }
        }
        var sets = new ArrayList<BitSet>();
        for (int i = 0; i < Long.SIZE + 7; i++) {
            var set = i % 2 == 0 ? new BitSet() : (BitSet) violating.clone();
            double density = 0.7 * random.nextDouble();
            IntStream.range(0, graph.labelFeatures.length)
                    .filter(_ -> random.nextDouble() < density)
                    .forEach(set::set);
            sets.add(set);
        }
        return sets;
    }

    private static Optional<Remainder> searchPlainly(StepGraph graph, BitSet forbidden) {
        var queue = new ArrayDeque<>(IntStream.of(graph.initialStates).boxed().toList());
        var seen = new HashSet<>(queue);
        var features = new BitSet();
        int visitedCount = 0;
        while (!queue.isEmpty()) {
            int state = queue.remove();
            if (graph.stateFeatures[state] >= 0) {
                features.set(graph.stateFeatures[state]);
                visitedCount++;
            }
            for (int edge = 0; edge < graph.edges[state].length; edge += 2) {
                int target = graph.edges[state][edge];
                int label = graph.edges[state][edge + 1];
                if (forbidden.get(label) || target == state) {
                    continue;
                }
                if (target == StateSpace.VIOLATION) {
                    return Optional.empty();
                }
                IntStream.of(graph.labelFeatures[label]).forEach(features::set);
                if (seen.add(target)) {
                    queue.add(target);
                }
            }
        }
        var grains =
                EnumMultiset.create(
                        features.stream().mapToObj(graph.grains::get).toList(), Grain.class);
        return Optional.of(new Remainder(visitedCount, grains));
    }

    @Test
    void experimentsOnCompleteGraphsRemoveEveryViolation() {
        int checkedCount = 0;
        for (var found : counterexamples()) {
            var suspects = Suspects.find(found.instance, found.trace, found.claim, new Control());
            assertNotEquals(Suspects.Basis.UNAVAILABLE, suspects.basis(), "seed " + found.seed);
            if (suspects.basis() == Suspects.Basis.COMPLETE
                    && suspects.stateCount() <= MAX_SEARCHED_STATES) {
                for (var suspect : suspects.ranked()) {
                    var message = "seed %d: %s".formatted(found.seed, suspect);
                    assertFalse(canViolate(found.instance, suspect.experiment()), message);
                    checkedCount++;
                }
            }
            if (checkedCount >= COUNTEREXAMPLES) {
                break;
            }
        }
        assertTrue(checkedCount >= COUNTEREXAMPLES);
    }

    /// Searches the model itself, and applies the experiment to whole states as the window does.
    private static boolean canViolate(Instance instance, Experiment experiment) {
        var tables = new Tables(instance);
        var monitor = new ClaimMonitor(tables);
        var codec = new StateVectorCodec(tables);
        var queue = new ArrayDeque<>(tables.initial());
        queue.removeIf(it -> !monitor.admits(Arrival.at(it)));
        var seen = new HashSet<Long>();
        var next = new Arrival(tables.width());
        while (!queue.isEmpty()) {
            var state = queue.remove();
            var before = codec.decode(state);
            var rows = new Row[tables.rowsAtMost()];
            for (int r = 0, rowCount = tables.rowsOf(state, rows); r < rowCount; r++) {
                for (int i = 0; i < rows[r].size(); i++) {
                    tables.apply(state, rows[r], i, next);
                    var transition =
                            new Trace.Transition(
                                    rows[r].event(i).step(), codec.decode(next.state()));
                    if (experiment.forbids(before, transition)) {
                        continue;
                    }
                    if (monitor.violation(next) != Monitor.NONE
                            || monitor.stepViolation(next) != Monitor.NONE) {
                        return true;
                    }
                    if (monitor.admits(next) && seen.add(tables.fingerprint(next.state()))) {
                        queue.add(next.state().clone());
                    }
                }
            }
        }
        return false;
    }
}
