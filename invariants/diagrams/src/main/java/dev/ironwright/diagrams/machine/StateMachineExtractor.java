package dev.ironwright.diagrams.machine;

import dev.ironwright.diagrams.machine.StateMachine.Edge;
import dev.ironwright.diagrams.machine.StateMachine.Node;
import dev.ironwright.explorer.HostCrash;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Outcome.Move;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ValueTree;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Derives state machines from the results of a search: one for each role, each host, the
/// shared variables and, if it is small, the whole system.
public final class StateMachineExtractor {

    /// The name of the shared variables as a subject.
    static final String SHARED_SUBJECT = "shared";

    /// The subject name of the whole system, whose states are the global states.
    public static final String SYSTEM_SUBJECT = "system";

    /// The maximum number of global states for which the whole system is offered.
    public static final int MAX_SYSTEM_STATES = GlobalStateGraphs.MAX_STATES;

    private final Report report;
    private final Instance instance;

    /// Whether the whole system has few enough states to display.
    private final boolean isSystemSmall;

    private final Map<String, RoleTransitionGraph> graphsByRole = new LinkedHashMap<>();
    private final Map<Class<?>, ActionType> actionTypes = new HashMap<>();

    private StateMachineExtractor(Report report) {
        this.report = report;
        instance = report.instance();
        isSystemSmall = GlobalStateGraphs.isSmallEnoughToDraw(report);
        instance.model()
                .actions()
                .forEach(actionType -> actionTypes.put(actionType.record(), actionType));
        instance.hosts()
                .forEach(host -> graphsByRole.putIfAbsent(host.role(), new RoleTransitionGraph()));
    }

    /// Collects the hosts' transitions from the tables of a search. May be slow.
    public static StateMachineExtractor of(Report report) {
        var extractor = new StateMachineExtractor(report);
        for (var state : new SuccessorGenerator(report.instance()).initialStates()) {
            state.hosts().forEach(extractor::addInitialState);
            state.shared()
                    .ifPresent(it -> extractor.graphOfRole(SHARED_SUBJECT).addInitialState(0, it));
        }
        report.cells().forEach(extractor::addOutcomes);
        report.crashes().forEach(extractor::addCrash);
        return extractor;
    }

    private RoleTransitionGraph graphOfRole(String roleName) {
        return graphsByRole.computeIfAbsent(roleName, _ -> new RoleTransitionGraph());
    }

    private void addInitialState(At<?> host) {
        graphOfRole(host.id().role()).addInitialState(host.id().index(), host.state());
    }

    private void addOutcomes(Cell actionResult) {
        switch (actionResult.outcome()) {
            case Outcome.Skip<?> _ -> {}
            case Outcome.Stay<?> _ -> addTransition(actionResult, Outcome.to(actionResult.state()));
            case Outcome.Move<?> move -> addTransition(actionResult, move);
            case Outcome.OneOf<?>(var moves) ->
                    moves.forEach(move -> addTransition(actionResult, move));
        }
    }

    private void addTransition(Cell actionResult, Move<?> move) {
        var actionType = actionTypes.get(actionResult.action().getClass());
        var messageTypeName =
                Optional.ofNullable(actionType)
                        .flatMap(ActionType::message)
                        .map(Class::getSimpleName);
        var label =
                new TransitionLabel(
                        actionResult.action().getClass().getSimpleName(),
                        messageTypeName.orElse(""),
                        false);
        if (actionResult.host().isEmpty()) {
            graphOfRole(SHARED_SUBJECT).addStep(0, actionResult.state(), move.next(), label);
            return;
        }
        var host = actionResult.host().get();
        graphOfRole(host.role()).addStep(host.index(), actionResult.state(), move.next(), label);
        if (actionResult.action() instanceof PairAction<?, ?>
                && actionResult.read().orElse(null)
                        instanceof At<?>(var partnerId, var stateBefore)) {
            var stateAfter = move.shared().orElse(stateBefore);
            graphOfRole(partnerId.role())
                    .addStep(partnerId.index(), stateBefore, stateAfter, label);
        } else {
            var stateBefore =
                    Optional.ofNullable(actionType)
                            .flatMap(it -> it.sharedValueIn(actionResult.action()))
                            .or(actionResult::read);
            move.shared()
                    .filter(it -> !stateBefore.equals(Optional.of(it)))
                    .ifPresent(it ->
                            graphOfRole(SHARED_SUBJECT)
                                    .addStep(0, stateBefore.orElseThrow(), it, label));
        }
    }

    private void addCrash(HostCrash crash) {
        var label = new TransitionLabel("crashes", "", true);
        graphOfRole(crash.host().role())
                .addStep(crash.host().index(), crash.before(), crash.survivor(), label);
    }

    /// Returns the available subjects: each role, such as `server`, followed by its hosts,
    /// such as `server0`.
    public List<String> subjectNames() {
        var subjectNames = new ArrayList<String>();
        graphsByRole.keySet().stream()
                .filter(roleName -> !isSystem(roleName))
                .forEach(roleName -> {
                    subjectNames.add(roleName);
                    var hosts = instance.hosts().stream().filter(it -> it.role().equals(roleName));
                    var hostNames = hosts.map(HostId::toString).toList();
                    if (hostNames.size() > 1) {
                        subjectNames.addAll(hostNames);
                    }
                });
        if (isSystemSmall && !subjectNames.contains(SYSTEM_SUBJECT)) {
            subjectNames.add(SYSTEM_SUBJECT);
        }
        return List.copyOf(subjectNames);
    }

    /// Returns the hosts that a subject stands for, or [#SYSTEM_SUBJECT] for the whole system.
    public List<String> hostNamesOf(String subjectName) {
        if (isSystem(subjectName)) {
            return List.of(SYSTEM_SUBJECT);
        }
        return instance.hosts().stream()
                .filter(host ->
                        subjectName.equals(host.role()) || subjectName.equals(host.toString()))
                .map(HostId::toString)
                .toList();
    }

    /// The fields to choose from.
    public List<String> fieldNamesOf(String subjectName) {
        return transitionGraphOf(subjectName).fieldNames();
    }

    /// Returns the fields that give the most informative graph that is still readable.
    public List<String> suggestedFields(String subjectName) {
        return isSystem(subjectName)
                ? GlobalStateGraphs.distinguishingFields(transitionGraphOf(subjectName))
                : new DiagramFieldSelector(transitionGraphOf(subjectName)).selectBestFields();
    }

    /// The state machine of a host or role, where states that are equal in these fields are one
    /// node.
    public StateMachine buildMachine(String subjectName, List<String> fieldNames) {
        var transitionGraph = transitionGraphOf(subjectName);
        var hostIndex = findHost(subjectName).map(HostId::index);
        var steps = transitionGraph.steps(hostIndex);
        var initialStateIds = transitionGraph.initialStateIds(hostIndex);
        var projection = new StateProjection(transitionGraph, fieldNames);
        initialStateIds.forEach(stateId -> projection.nodeFor(stateId).isInitial = true);
        var labelsByNodePair = new LinkedHashMap<List<Integer>, TreeSet<TransitionLabel>>();
        for (var step : steps) {
            var sourceNode = projection.nodeFor(step.sourceStateId());
            var targetNode = projection.nodeFor(step.targetStateId());
            if (sourceNode == targetNode) {
                sourceNode.selfLoopLabels.add(step.label());
            } else {
                labelsByNodePair
                        .computeIfAbsent(
                                List.of(sourceNode.index, targetNode.index), _ -> new TreeSet<>())
                        .add(step.label());
            }
        }
        var unorderedEdges =
                labelsByNodePair.entrySet().stream()
                        .map(edgeEntry ->
                                new Edge(
                                        edgeEntry.getKey().getFirst(),
                                        edgeEntry.getKey().getLast(),
                                        edgeEntry.getValue()))
                        .toList();
        var nodeOrder = new NodeOrder(projection.buildNodes(), unorderedEdges).sortedIndices();
        return new StateMachine(
                subjectName,
                fieldNames,
                nodeOrder.stream().map(projection.buildNodes()::get).toList(),
                unorderedEdges.stream()
                        .map(it ->
                                new Edge(
                                        nodeOrder.indexOf(it.sourceNodeIndex()),
                                        nodeOrder.indexOf(it.targetNodeIndex()),
                                        it.transitionLabels()))
                        .sorted(
                                Comparator.comparingInt(Edge::sourceNodeIndex)
                                        .thenComparingInt(Edge::targetNodeIndex))
                        .toList(),
                projection.stateCount());
    }

    private boolean isSystem(String subjectName) {
        return subjectName.equals(SYSTEM_SUBJECT)
                && instance.hosts().stream().noneMatch(host -> host.role().equals(SYSTEM_SUBJECT));
    }

    /// Returns the transitions of the named role or host, or of the whole system. The whole
    /// system's transitions are computed on first use.
    private RoleTransitionGraph transitionGraphOf(String subjectName) {
        if (isSystem(subjectName)) {
            return graphsByRole.computeIfAbsent(
                    SYSTEM_SUBJECT, _ -> GlobalStateGraphs.buildGraph(report));
        }
        var roleName = findHost(subjectName).map(HostId::role).orElse(subjectName);
        return Optional.ofNullable(graphsByRole.get(roleName))
                .orElseThrow(
                        () -> new IllegalArgumentException("unknown host or role: " + subjectName));
    }

    private Optional<HostId> findHost(String subjectName) {
        return instance.hosts().stream()
                .filter(it -> it.toString().equals(subjectName))
                .findFirst();
    }

    static Map<String, ValueTree> selectFields(
            Map<String, ValueTree> fieldValues, List<String> fieldNames) {
        var selectedValues = new LinkedHashMap<String, ValueTree>();
        for (var fieldName : fieldNames) {
            var value = fieldValues.get(fieldName);
            if (value != null) {
                selectedValues.put(fieldName, value);
            }
        }
        return selectedValues;
    }

    /// Sorts the nodes of a state machine in a canonical breadth-first order, so that its diagram
    /// does not depend on the search order.
    private static final class NodeOrder {

        private final List<Node> nodes;
        private final List<Edge> edges;

        NodeOrder(List<Node> nodes, List<Edge> edges) {
            this.nodes = nodes;
            this.edges = edges;
        }

        /// Returns the indices of the nodes in canonical order.
        List<Integer> sortedIndices() {
            var byName =
                    Comparator.comparing(
                            (Integer nodeIndex) -> nodes.get(nodeIndex).labelLines().toString());
            var visitedNodes =
                    new LinkedHashSet<>(
                            nodeIndices()
                                    .filter(nodeIndex -> nodes.get(nodeIndex).isInitial())
                                    .sorted(byName)
                                    .toList());
            var nodeQueue = new ArrayList<>(visitedNodes);
            while (!nodeQueue.isEmpty()) {
                var currentNode = nodeQueue.removeFirst();
                edges.stream()
                        .filter(edge -> edge.sourceNodeIndex() == currentNode)
                        .sorted(
                                Comparator.comparing((Edge edge) -> edge.transitionLabels().first())
                                        .thenComparing(Edge::targetNodeIndex, byName))
                        .map(Edge::targetNodeIndex)
                        .filter(visitedNodes::add)
                        .forEach(nodeQueue::add);
            }
            nodeIndices().sorted(byName).forEach(visitedNodes::add);
            return List.copyOf(visitedNodes);
        }

        private Stream<Integer> nodeIndices() {
            return IntStream.range(0, nodes.size()).boxed();
        }
    }
}
