package dev.ironwright.junit.internal;

import dev.ironwright.explorer.Step;
import dev.ironwright.junit.internal.ModelGraph.Edge;
import dev.ironwright.junit.internal.ModelGraph.Input;
import dev.ironwright.junit.internal.ModelGraph.LocalTransition;
import dev.ironwright.junit.internal.ModelGraph.Node;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Generates and runs the executions for one instance of a model.
public final class TestGenerator {

    /// Limits how often paths are planned again around outcomes that the implementation declines.
    private static final int MAX_PLANNING_ROUNDS = 50;

    private final ModelGraph graph;
    private final ExecutionRunner runner;
    private final CoverageRecorder coverage;

    public TestGenerator(
            Instance instance, Callable<SystemUnderTest> factory, CoverageRecorder coverage) {
        this.graph = new ModelGraph(instance);
        this.runner = new ExecutionRunner(graph, factory, coverage);
        this.coverage = coverage;
    }

    /// The result of a breadth-first search.
    ///
    /// @param witnesses the first edge found for each transition
    private record SearchTree(
            Map<Node, Edge> parents, Map<LocalTransition, Edge> witnesses, boolean isExhaustive) {

        List<Input> inputsThrough(Edge last) {
            var inputs = new ArrayList<Input>();
            for (var edge = last; edge != null; edge = parents.get(edge.source())) {
                inputs.add(edge.input());
            }
            return inputs.reversed();
        }
    }

    /// Tries to take every local transition that occurs within `maxStates` states.
    public void coverTransitions(int maxStates) {
        var starts = runner.run(_ -> {}).candidates();
        var explored = search(graph.initialNodes(), Set.of(), maxStates);
        coverage.setTargets(explored.witnesses.keySet(), explored.isExhaustive);
        var declined = new HashSet<LocalTransition>();
        var triedPaths = new HashSet<List<Input>>();
        var crashPaths = new LinkedHashMap<LocalTransition, List<Input>>();
        for (int round = 0; round < MAX_PLANNING_ROUNDS; round++) {
            var declinedBefore = Set.copyOf(declined);
            var tree = search(starts, declined, maxStates);
            for (var witness : tree.witnesses.values()) {
                var path = tree.inputsThrough(witness);
                crashAfter(witness)
                        .ifPresent(crash ->
                                crashPaths.put(
                                        witness.transition(),
                                        Stream.concat(path.stream(), Stream.of(crash)).toList()));
                if (coverage.isMissing(witness.transition()) && triedPaths.add(path)) {
                    declined.addAll(runner.run(it -> followAndExtend(it, path)).declined);
                }
            }
            declined.removeIf(it -> !coverage.isMissing(it));
            if (declined.equals(declinedBefore)) {
                break;
            }
        }
        for (var path : crashPaths.values()) {
            runner.run(execution -> {
                path.forEach(execution::tryApply);
                restartCrashedHosts(execution);
            });
        }
    }

    /// Returns the crash of the host that took a step, if the model allows it. One crash in each
    /// state would miss a handler that does not persist a state which another handler also reaches.
    private static Optional<Input> crashAfter(Edge edge) {
        return edge.step() instanceof Step.Taken taken
                ? edge.target().edges().stream()
                        .filter(it -> it.step().equals(new Step.Crash(taken.host())))
                        .map(Edge::input)
                        .findFirst()
                : Optional.empty();
    }

    /// Runs random walks. Each step picks a kind of step first, so that packets and parameters
    /// with many values do not crowd out the other actions.
    public void walk(int count, int length, Random random) {
        for (int i = 0; i < count; i++) {
            graph.clear();
            runner.run(execution -> {
                while (execution.inputs.size() < length) {
                    var edgesByKind =
                            choices(execution)
                                    .collect(
                                            Collectors.groupingBy(
                                                    it -> CoverageRecorder.kindOf(it.step()),
                                                    TreeMap::new,
                                                    Collectors.toList()));
                    if (edgesByKind.isEmpty()) {
                        break;
                    }
                    var edges =
                            List.copyOf(edgesByKind.values())
                                    .get(random.nextInt(edgesByKind.size()));
                    execution.apply(edges.get(random.nextInt(edges.size())).input());
                }
                restartCrashedHosts(execution);
            });
        }
    }

    /// Follows a path, then takes uncovered transitions while there are any, which saves starts.
    private void followAndExtend(Execution execution, List<Input> path) {
        path.forEach(execution::tryApply);
        var tried = new HashSet<LocalTransition>();
        execution.possibleTransitions().forEach(tried::addAll);
        while (true) {
            var next =
                    choices(execution)
                            .filter(it ->
                                    coverage.isMissing(it.transition())
                                            && !tried.contains(it.transition()))
                            .findFirst();
            if (next.isEmpty()) {
                break;
            }
            tried.add(next.get().transition());
            execution.apply(next.get().input());
        }
        restartCrashedHosts(execution);
    }

    /// A crashed host is not observed, so only its restart shows the effect of the crash.
    private static void restartCrashedHosts(Execution execution) {
        choices(execution)
                .filter(it -> it.step() instanceof Step.Restart)
                .map(Edge::input)
                .distinct()
                .toList()
                .forEach(execution::tryApply);
    }

    private static Stream<Edge> choices(Execution execution) {
        return execution.satisfiesConstraints()
                ? execution.enabledEdges().stream().filter(it -> it.target().satisfiesConstraints)
                : Stream.of();
    }

    private static SearchTree search(
            List<Node> starts, Set<LocalTransition> avoided, int maxStates) {
        var parents = new HashMap<Node, Edge>();
        var witnesses = new LinkedHashMap<LocalTransition, Edge>();
        var visited = new HashSet<>(starts);
        var queue = new ArrayDeque<>(starts);
        queue.removeIf(it -> !it.satisfiesConstraints);
        while (!queue.isEmpty() && visited.size() <= maxStates) {
            for (var edge : queue.removeFirst().edges()) {
                if (edge.target().satisfiesConstraints && !avoided.contains(edge.transition())) {
                    witnesses.putIfAbsent(edge.transition(), edge);
                    if (visited.add(edge.target())) {
                        parents.put(edge.target(), edge);
                        queue.add(edge.target());
                    }
                }
            }
        }
        return new SearchTree(parents, witnesses, queue.isEmpty());
    }
}
