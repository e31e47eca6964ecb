package dev.ironwright.junit.internal;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.junit.internal.ModelGraph.Edge;
import dev.ironwright.junit.internal.ModelGraph.Input;
import dev.ironwright.junit.internal.ModelGraph.LocalTransition;
import dev.ironwright.junit.internal.ModelGraph.Node;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// One run of an implementation in lockstep with its model.
///
/// The *candidates* are the model states that match all observations so far. The implementation
/// diverges when none is left.
final class Execution {

    /// The inputs applied, including one that failed.
    final List<Input> inputs = new ArrayList<>();

    /// The initial observation, and one for each successful step.
    final List<Observation> observations = new ArrayList<>();

    /// The allowed outcomes that the implementation did not choose.
    final Set<LocalTransition> declined = new HashSet<>();

    private final ModelGraph graph;
    private final List<List<Edge>> matchingEdges = new ArrayList<>();
    private List<Node> candidates;
    private @Nullable SystemUnderTest system;

    Execution(ModelGraph graph) {
        this.graph = graph;
        candidates = graph.initialNodes();
    }

    /// Starts a system, lets `schedule` apply inputs, and closes the system in any case.
    Optional<DivergenceException> run(
            Callable<SystemUnderTest> factory, Consumer<Execution> schedule) {
        DivergenceException failure = null;
        try {
            start(factory);
            schedule.accept(this);
        } catch (DivergenceException e) {
            failure = e;
        } finally {
            try {
                if (system != null) {
                    system.close();
                }
            } catch (Exception | AssertionError e) {
                if (failure == null) {
                    failure = thrown("closing the system", e, traceTo(candidates.getFirst()));
                } else {
                    failure.addNote("Closing the system also threw " + e + ".");
                }
            }
        }
        return Optional.ofNullable(failure);
    }

    List<Node> candidates() {
        return candidates;
    }

    boolean satisfiesConstraints() {
        return candidates.stream().allMatch(it -> it.satisfiesConstraints);
    }

    /// Returns the edges of the inputs that every candidate enables. Any other input might be
    /// disabled in the implementation's real state, and cause a false divergence.
    List<Edge> enabledEdges() {
        if (candidates.size() == 1) {
            return candidates.getFirst().edges();
        }
        var edges = new ArrayList<Edge>();
        var common = new HashSet<Input>();
        candidates.getFirst().edges().forEach(it -> common.add(it.input()));
        for (var candidate : candidates) {
            edges.addAll(candidate.edges());
            common.retainAll(
                    candidate.edges().stream().map(Edge::input).collect(Collectors.toSet()));
        }
        edges.removeIf(it -> !common.contains(it.input()));
        return edges;
    }

    /// Applies an input if it is enabled and the constraints hold, and returns whether it did.
    boolean tryApply(Input input) {
        boolean isEnabled =
                satisfiesConstraints()
                        && enabledEdges().stream().anyMatch(it -> it.input().equals(input));
        if (isEnabled) {
            apply(input);
        }
        return isEnabled;
    }

    /// Applies an enabled input, and keeps the outcomes that match the implementation's.
    void apply(Input input) {
        var outcomes = enabledEdges().stream().filter(it -> it.input().equals(input)).toList();
        var first = outcomes.getFirst();
        var running = Objects.requireNonNull(system);
        inputs.add(input);
        Observation observation;
        try {
            running.apply(first.step());
            observation = Observation.read(running, first.target().state, graph.instance);
            if (observation.sent().isPresent() != observations.getFirst().sent().isPresent()) {
                throw new IllegalStateException(
                        "takeSent returns a list only sometimes; return an empty list if nothing"
                                + " was sent");
            }
        } catch (Exception | AssertionError | StackOverflowError e) {
            throw thrown("the step", e, traceThrough(first));
        }
        var matches =
                outcomes.stream().filter(it -> differences(observation, it).isEmpty()).toList();
        if (matches.isEmpty()) {
            var closest =
                    outcomes.stream()
                            .min(Comparator.comparingInt(it -> differences(observation, it).size()))
                            .orElseThrow();
            throw mismatch(
                    observation,
                    differences(observation, closest),
                    traceThrough(closest),
                    outcomes.size());
        }
        outcomes.forEach(it -> declined.add(it.transition()));
        matches.forEach(it -> declined.remove(it.transition()));
        observations.add(observation);
        matchingEdges.add(matches);
        candidates = matches.stream().map(Edge::target).distinct().toList();
    }

    /// Returns, for each step, the transitions that match both earlier and later observations.
    List<Set<LocalTransition>> possibleTransitions() {
        var possible = new ArrayList<Set<LocalTransition>>();
        var targets = new HashSet<>(candidates);
        for (var edges : matchingEdges.reversed()) {
            var surviving = edges.stream().filter(it -> targets.contains(it.target())).toList();
            possible.add(surviving.stream().map(Edge::transition).collect(Collectors.toSet()));
            targets.clear();
            surviving.forEach(it -> targets.add(it.source()));
        }
        return possible.reversed();
    }

    /// Returns an execution of the model that matches all observations and ends in a candidate.
    Trace traceTo(Node candidate) {
        var transitions = new ArrayList<Trace.Transition>();
        var node = candidate;
        for (var edges : matchingEdges.reversed()) {
            var target = node;
            var edge =
                    edges.stream()
                            .filter(it -> it.target().equals(target))
                            .findFirst()
                            .orElseThrow();
            transitions.add(new Trace.Transition(edge.step(), target.state));
            node = edge.source();
        }
        return new Trace(node.state, transitions.reversed());
    }

    private Trace traceThrough(Edge edge) {
        return traceTo(edge.source()).then(new Trace.Transition(edge.step(), edge.target().state));
    }

    private void start(Callable<SystemUnderTest> factory) {
        Observation observation;
        try {
            system = factory.call();
            observation = Observation.read(system, candidates.getFirst().state, graph.instance);
        } catch (Exception | AssertionError e) {
            throw thrown("starting the system", e, traceTo(candidates.getFirst()));
        }
        var matches =
                candidates.stream()
                        .filter(it -> initialDifferences(observation, it).isEmpty())
                        .toList();
        if (matches.isEmpty()) {
            var closest =
                    candidates.stream()
                            .min(
                                    Comparator.comparingInt(
                                            it -> initialDifferences(observation, it).size()))
                            .orElseThrow();
            throw mismatch(
                    observation,
                    initialDifferences(observation, closest),
                    traceTo(closest),
                    candidates.size());
        }
        observations.add(observation);
        candidates = matches;
    }

    private List<String> initialDifferences(Observation observation, Node node) {
        return observation.differences(
                node.state, node.state.network(), graph.instance.setup().network());
    }

    private List<String> differences(Observation observation, Edge edge) {
        return observation.differences(
                edge.target().state,
                edge.step() instanceof Step.Taken taken ? taken.sent() : List.of(),
                graph.instance.setup().network());
    }

    private DivergenceException mismatch(
            Observation observation, List<String> differences, Trace trace, int outcomeCount) {
        var driverError = DriverErrors.in(observation, trace.last());
        if (driverError.isPresent()) {
            return new DivergenceException(driverError.get(), graph.instance, trace, null)
                    .inDriver();
        }
        var failure = new DivergenceException(differences.getFirst(), graph.instance, trace, null);
        differences.stream().skip(1).forEach(it -> failure.addNote("Also, " + it + "."));
        if (outcomeCount > 1) {
            failure.addNote("This is the closest of %s allowed outcomes.".formatted(outcomeCount));
        }
        if (!observations.isEmpty()
                && observation.fieldsByOwner().equals(observations.getLast().fieldsByOwner())
                && observation.sent().orElse(List.of()).isEmpty()) {
            failure.addNote(
                    "The last step had no observed effect. Check that the driver handles it.");
        }
        return failure;
    }

    private DivergenceException thrown(String activity, Throwable cause, Trace trace) {
        if (cause instanceof InterruptedException) {
            Thread.currentThread().interrupt();
        }
        var failure =
                new DivergenceException(activity + " threw " + cause, graph.instance, trace, cause);
        return system != null && DriverErrors.isThrownByDriver(cause, system)
                ? failure.inDriver()
                        .addNote(
                                "The exception did not come from the implementation's code. Check"
                                    + " that the driver handles this step, and the implementation's"
                                    + " results.")
                : failure;
    }
}
