package dev.ironwright.operations.explore;

import com.google.common.hash.Hashing;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.internal.simulation.RandomSteps;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.intervention.UserInterventions;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The steps of one instance that [FaultRule] allows, on the checker's state vectors, and the
/// states and steps that answer a question. Not thread-safe.
final class StepGraph {
    /// The faults are part of a node, because a dropped packet returns when it is sent again.
    @SuppressWarnings("ArrayRecordComponent")
    record Node(int[] state, UserInterventions faults) {}

    record Edge(Step step, Node target) {}

    private final Question question;
    private final boolean keepsConstraints;
    private final Tables tables;
    private final StateVectorCodec codec;
    private final RandomSteps steps;
    private final ClaimMonitor claims;
    private final Map<UserInterventions, Integer> faultIds = new HashMap<>();

    /// @param keepsConstraints whether a search ends at a state that a constraint prunes
    StepGraph(Instance instance, Question question, boolean keepsConstraints) {
        this.question = question;
        this.keepsConstraints = keepsConstraints;
        tables = new Tables(instance.claiming(question.claimNames(instance.model())));
        codec = new StateVectorCodec(tables);
        steps = new RandomSteps(tables);
        claims = new ClaimMonitor(tables);
    }

    Node nodeOf(GlobalState state, UserInterventions faults) {
        return new Node(codec.encode(state), faults);
    }

    GlobalState stateOf(Node node) {
        return codec.decode(node.state);
    }

    List<Trace.Transition> transitionsOf(List<Edge> path) {
        return path.stream().map(it -> new Trace.Transition(it.step, stateOf(it.target))).toList();
    }

    /// Returns the steps that no fault withholds, also those that change nothing.
    List<Edge> edgesFrom(Node node) {
        var faults = node.faults;
        var rule =
                new FaultRule(
                        tables.instance(),
                        faults,
                        hostsOf(node.state),
                        () -> stateOf(node),
                        this::effectsOf);
        // A step that the rule allows ends no stop and opens no route.
        boolean canChange =
                !faults.droppedPackets().isEmpty() || !faults.arrivedPackets().isEmpty();
        var edges = new ArrayList<Edge>();
        for (var successor : steps.successorsOf(node.state)) {
            if (rule.blockReason(effectOf(successor)).isEmpty()) {
                var faultsAfter = canChange ? faults.afterStep(successor.step()) : faults;
                // Equal faults share one object, because a search keeps many nodes.
                edges.add(
                        new Edge(
                                successor.step(),
                                new Node(
                                        successor.state(),
                                        faultsAfter.equals(faults) ? faults : faultsAfter)));
            }
        }
        return edges;
    }

    /// Returns the steps that change the node, and after which a search continues.
    List<Edge> movesFrom(Node node) {
        return edgesFrom(node).stream().filter(it -> isMove(node, it)).toList();
    }

    boolean isMove(Node node, Edge edge) {
        return !(Arrays.equals(node.state, edge.target.state)
                        && node.faults.equals(edge.target.faults))
                && admits(edge.target);
    }

    private Set<FaultRule.Effect> effectsOf(GlobalState state) {
        return steps.successorsOf(codec.encode(state)).stream()
                .map(this::effectOf)
                .collect(Collectors.toSet());
    }

    private FaultRule.Effect effectOf(RandomSteps.Successor successor) {
        return new FaultRule.Effect(successor.step(), hostsOf(successor.state()));
    }

    private List<At<?>> hostsOf(int[] state) {
        var hosts = new ArrayList<At<?>>(tables.hosts());
        for (int i = 0; i < tables.hosts(); i++) {
            hosts.add(new At<>(tables.hostId(i), tables.state(i, state[i])));
        }
        return hosts;
    }

    boolean admits(Node node) {
        return !keepsConstraints || claims.admits(Arrival.at(node.state));
    }

    /// Returns true if the state alone answers the question with yes.
    boolean isTarget(Node node) {
        return switch (question) {
            case Question.Goal _ -> !claims.goalsReachedIn(node.state).isEmpty();
            case Question.Condition(var assertion) ->
                    assertion.failureMessage(stateOf(node)).isEmpty();
            case Question.Violation _, Question.AnyViolation _ ->
                    claims.firstViolatedInvariant(Arrival.at(node.state)) != Monitor.NONE;
        };
    }

    /// Returns true if the step violates a claim that the question is about.
    boolean isTargetStep(Node before, Node after) {
        return claims.watchesSteps()
                && claims.stepViolation(Arrival.of(before.state, after.state)) != Monitor.NONE;
    }

    boolean reachesTarget(Node before, Node after) {
        return isTarget(after) || isTargetStep(before, after);
    }

    long fingerprint(Node node) {
        var hasher = Hashing.murmur3_128().newHasher();
        for (int id : node.state) {
            hasher.putInt(id);
        }
        return hasher.putInt(faultIds.computeIfAbsent(node.faults, _ -> faultIds.size()))
                .hash()
                .asLong();
    }
}
