package dev.ironwright.junit.internal;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The state graph of a model, expanded on demand.
final class ModelGraph {

    /// The part of a step that the test controls. The implementation chooses the outcome.
    record Input(List<Object> parts) {}

    /// The unit of coverage: a step, with the acting host's state and the values that change.
    record LocalTransition(Step step, List<Object> values) {}

    record Edge(Node source, Input input, LocalTransition transition, Node target) {

        Step step() {
            return transition.step();
        }
    }

    /// A distinct state. Nodes are compared by identity.
    final class Node {
        final GlobalState state;
        final boolean satisfiesConstraints;
        private @Nullable List<Edge> edges;

        private Node(GlobalState state) {
            this.state = state;
            satisfiesConstraints = claims.admits(state);
        }

        List<Edge> edges() {
            if (edges == null) {
                edges = stepper.successors(state).stream().map(it -> edge(this, it)).toList();
            }
            return edges;
        }
    }

    final Instance instance;
    final StateClaims claims;
    private final SuccessorGenerator stepper;
    private final List<GlobalState> initialStates;
    private final Map<GlobalState, Node> nodes = new HashMap<>();
    private final Map<Step, Input> inputs = new HashMap<>();
    private final Map<LocalTransition, LocalTransition> transitions = new HashMap<>();

    ModelGraph(Instance instance) {
        this.instance = instance;
        claims = new StateClaims(instance);
        stepper = new SuccessorGenerator(instance);
        initialStates = stepper.initialStates();
    }

    List<Node> initialNodes() {
        return initialStates.stream().map(this::node).toList();
    }

    /// Frees the expanded states. Existing nodes must not be used afterwards.
    void clear() {
        nodes.clear();
        transitions.clear();
    }

    /// Returns the host that acts, crashes, restarts or ticks in a step.
    static Optional<HostId> hostOf(Step step) {
        return switch (step) {
            case Step.Taken taken -> Optional.of(taken.host());
            case Step.Crash(var host) -> Optional.of(host);
            case Step.Restart(var host) -> Optional.of(host);
            case Step.Tick(var host) -> Optional.of(host);
            default -> Optional.empty();
        };
    }

    private Node node(GlobalState state) {
        return nodes.computeIfAbsent(state, Node::new);
    }

    private Edge edge(Node source, Trace.Transition transition) {
        var step = transition.step();
        var before = source.state;
        var after = transition.after();
        var values = new ArrayList<Object>();
        int actorIndex = hostOf(step).map(instance::indexOf).orElse(-1);
        for (int i = 0; i < before.hosts().size(); i++) {
            if (i == actorIndex || !before.hosts().get(i).equals(after.hosts().get(i))) {
                values.addAll(List.of(before.hosts().get(i), after.hosts().get(i)));
            }
        }
        if (!before.shared().equals(after.shared())) {
            values.addAll(List.of(before.shared(), after.shared()));
        }
        before.environment().flatMap(it -> hostOf(step).map(it::clock)).ifPresent(values::add);
        return new Edge(
                source,
                inputs.computeIfAbsent(step, this::inputOf),
                transitions.computeIfAbsent(new LocalTransition(step, values), it -> it),
                node(after));
    }

    private Input inputOf(Step step) {
        return new Input(
                switch (step) {
                    case Step.Taken taken when taken.received().isPresent() ->
                            List.of(taken.received().get());
                    case Step.Taken taken ->
                            List.of(taken.host(), instance.withoutSharedValue(taken.action()));
                    default -> List.of(step);
                });
    }
}
