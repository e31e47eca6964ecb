package dev.ironwright.invariants.report.machine;

import dev.ironwright.explorer.HostCrash;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.report.Tree;
import dev.ironwright.invariants.report.machine.StateMachine.Edge;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Outcome.Move;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// Derives state machines from the results of a search: one for each role, each host, the
/// shared variables and, if it is small, the whole system.
public final class Machines {

    /// The name of the shared variables as a subject.
    static final String SHARED = "shared";

    /// The subject name of the whole system, whose states are the global states.
    public static final String SYSTEM = "system";

    /// The maximum number of global states for which the whole system is offered.
    public static final int MOST_OF_SYSTEM = SystemSteps.MAX_STATES;

    private final Report report;
    private final Instance instance;

    /// Whether the whole system has few enough states to display.
    private final boolean isSystemSmall;

    private final Map<String, LocalSteps> stepsByRole = new LinkedHashMap<>();
    private final Map<Class<?>, ActionType> actionTypes = new HashMap<>();

    private Machines(Report report) {
        this.report = report;
        instance = report.instance();
        isSystemSmall = SystemSteps.isSmall(report);
        instance.model().actions().forEach(type -> actionTypes.put(type.record(), type));
        instance.hosts().forEach(host -> stepsByRole.putIfAbsent(host.role(), new LocalSteps()));
    }

    /// Collects the hosts' transitions from the tables of a search. May be slow.
    public static Machines of(Report report) {
        var machines = new Machines(report);
        for (var state : new Stepper(report.instance()).initial()) {
            state.hosts().forEach(machines::addInitialState);
            state.shared().ifPresent(it -> machines.steps(SHARED).start(0, it));
        }
        report.cells().forEach(machines::add);
        report.crashes().forEach(machines::add);
        return machines;
    }

    private LocalSteps steps(String role) {
        return stepsByRole.computeIfAbsent(role, _ -> new LocalSteps());
    }

    private void addInitialState(At<?> host) {
        steps(host.id().role()).start(host.id().index(), host.state());
    }

    private void add(Cell cell) {
        switch (cell.outcome()) {
            case Outcome.Skip<?> _ -> {}
            case Outcome.Stay<?> _ -> add(cell, Outcome.to(cell.state()));
            case Outcome.Move<?> move -> add(cell, move);
            case Outcome.OneOf<?>(var moves) -> moves.forEach(move -> add(cell, move));
        }
    }

    private void add(Cell cell, Move<?> move) {
        var type = actionTypes.get(cell.action().getClass());
        var message =
                Optional.ofNullable(type).flatMap(ActionType::message).map(Class::getSimpleName);
        var label =
                new TransitionLabel(
                        cell.action().getClass().getSimpleName(), message.orElse(""), false);
        if (cell.host().isEmpty()) {
            steps(SHARED).step(0, cell.state(), move.next(), label);
            return;
        }
        var host = cell.host().get();
        steps(host.role()).step(host.index(), cell.state(), move.next(), label);
        if (cell.action() instanceof PairAction<?, ?>
                && cell.read().orElse(null) instanceof At<?>(var other, var before)) {
            var after = move.shared().orElse(before);
            steps(other.role()).step(other.index(), before, after, label);
        } else {
            var before = cell.read();
            move.shared()
                    .filter(it -> !before.equals(Optional.of(it)))
                    .ifPresent(it -> steps(SHARED).step(0, before.orElseThrow(), it, label));
        }
    }

    private void add(HostCrash crash) {
        var label = new TransitionLabel("crashes", "", true);
        steps(crash.host().role())
                .step(crash.host().index(), crash.before(), crash.survivor(), label);
    }

    /// Returns the available subjects: each role, such as `server`, followed by its hosts,
    /// such as `server0`.
    public List<String> subjects() {
        var names = new ArrayList<String>();
        stepsByRole.keySet().stream()
                .filter(role -> !isSystem(role))
                .forEach(role -> {
                    names.add(role);
                    var hosts = instance.hosts().stream().filter(it -> it.role().equals(role));
                    var element = hosts.map(HostId::toString).toList();
                    if (element.size() > 1) {
                        names.addAll(element);
                    }
                });
        if (isSystemSmall && !names.contains(SYSTEM)) {
            names.add(SYSTEM);
        }
        return List.copyOf(names);
    }

    /// Returns the hosts that a subject stands for, or [#SYSTEM] for the whole system.
    public List<String> hosts(String subject) {
        if (isSystem(subject)) {
            return List.of(SYSTEM);
        }
        return instance.hosts().stream()
                .filter(host -> subject.equals(host.role()) || subject.equals(host.toString()))
                .map(HostId::toString)
                .toList();
    }

    /// The fields to choose from.
    public List<String> fields(String subject) {
        return localSteps(subject).fields();
    }

    /// Returns the fields that give the most informative graph that is still readable.
    public List<String> suggested(String subject) {
        return isSystem(subject)
                ? SystemSteps.distinguishingFields(localSteps(subject))
                : new FieldChoice(localSteps(subject)).best();
    }

    /// The state machine of a host or role, where states that are equal in these fields are one node.
    public StateMachine machine(String subject, List<String> fields) {
        var transitions = localSteps(subject);
        var host = host(subject).map(HostId::index);
        var steps = transitions.steps(host);
        var initialStates = transitions.starts(host);
        var nodes = new StateProjection(transitions, fields);
        initialStates.forEach(state -> nodes.of(state).initial = true);
        var edges = new LinkedHashMap<List<Integer>, TreeSet<TransitionLabel>>();
        for (var step : steps) {
            var from = nodes.of(step.from());
            var to = nodes.of(step.to());
            if (from == to) {
                from.staying.add(step.label());
            } else {
                edges.computeIfAbsent(List.of(from.index, to.index), _ -> new TreeSet<>())
                        .add(step.label());
            }
        }
        var unorderedEdges =
                edges.entrySet().stream()
                        .map(element ->
                                new Edge(
                                        element.getKey().getFirst(),
                                        element.getKey().getLast(),
                                        element.getValue()))
                        .toList();
        var order = new NodeOrder(nodes.all(), unorderedEdges).sortedIndices();
        return new StateMachine(
                subject,
                fields,
                order.stream().map(nodes.all()::get).toList(),
                unorderedEdges.stream()
                        .map(it ->
                                new Edge(
                                        order.indexOf(it.from()),
                                        order.indexOf(it.to()),
                                        it.steps()))
                        .sorted(Comparator.comparingInt(Edge::from).thenComparingInt(Edge::to))
                        .toList(),
                nodes.states());
    }

    private boolean isSystem(String subject) {
        return subject.equals(SYSTEM)
                && instance.hosts().stream().noneMatch(host -> host.role().equals(SYSTEM));
    }

    /// Returns the transitions of the named role or host, or of the whole system. The whole
    /// system's transitions are computed on first use.
    private LocalSteps localSteps(String subject) {
        if (isSystem(subject)) {
            return stepsByRole.computeIfAbsent(SYSTEM, _ -> SystemSteps.of(report));
        }
        var role = host(subject).map(HostId::role).orElse(subject);
        return Optional.ofNullable(stepsByRole.get(role))
                .orElseThrow(
                        () -> new IllegalArgumentException("unknown host or role: " + subject));
    }

    private Optional<HostId> host(String subject) {
        return instance.hosts().stream().filter(it -> it.toString().equals(subject)).findFirst();
    }

    static Map<String, Tree> selectFields(Map<String, Tree> values, List<String> fields) {
        var selectedValues = new LinkedHashMap<String, Tree>();
        for (var field : fields) {
            var value = values.get(field);
            if (value != null) {
                selectedValues.put(field, value);
            }
        }
        return selectedValues;
    }
}
