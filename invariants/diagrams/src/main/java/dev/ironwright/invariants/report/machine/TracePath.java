package dev.ironwright.invariants.report.machine;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.HostId;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The path of a trace through a state machine diagram.
///
/// @param positions one per state of the trace
public record TracePath(List<Position> positions) {

    public static final TracePath NONE = new TracePath(List.of());

    /// The nodes and edges of a state machine diagram to highlight for one state of a trace.
    ///
    /// @param places the node index of each host that has a matching node
    /// @param taken the indices of the edges traversed by the preceding step
    public record Position(Map<String, Integer> places, Set<Integer> taken) {}

    public TracePath {
        positions = List.copyOf(positions);
    }

    public static TracePath of(StateMachine machine, Trace trace) {
        var positions = new ArrayList<Position>();
        var previousStates = Map.<String, Object>of();
        var nodeByHost = Map.<String, Integer>of();
        for (var state : trace.states()) {
            var currentStates = statesByHost(machine.subject(), state);
            var nextNodeByHost = new LinkedHashMap<String, Integer>();
            var takenEdges = new TreeSet<Integer>();
            for (var hostState : currentStates.entrySet()) {
                var name = hostState.getKey();
                boolean unchanged = hostState.getValue().equals(previousStates.get(name));
                int node =
                        unchanged
                                ? nodeByHost.getOrDefault(name, -1)
                                : machine.nodeOf(hostState.getValue());
                int edge = edgeIndex(machine, nodeByHost.getOrDefault(name, -1), node);
                if (edge >= 0) {
                    takenEdges.add(edge);
                }
                if (node >= 0) {
                    nextNodeByHost.put(name, node);
                }
            }
            positions.add(new Position(nextNodeByHost, takenEdges));
            previousStates = currentStates;
            nodeByHost = nextNodeByHost;
        }
        return new TracePath(positions);
    }

    /// Returns the indices of all edges that the trace takes.
    public Set<Integer> taken() {
        var edges = new TreeSet<Integer>();
        positions.forEach(each -> edges.addAll(each.taken));
        return edges;
    }

    /// Returns the indices of all nodes that the trace visits.
    public Set<Integer> visited() {
        var nodes = new TreeSet<Integer>();
        positions.forEach(each -> nodes.addAll(each.places.values()));
        return nodes;
    }

    private static Map<String, Object> statesByHost(String subject, GlobalState state) {
        var states = new LinkedHashMap<String, Object>();
        for (var host : state.hosts()) {
            if (includesHost(subject, host.id())) {
                states.put(host.id().toString(), host.state());
            }
        }
        if (subject.equals(Machines.SYSTEM) && states.isEmpty()) {
            states.put(subject, state);
        }
        if (subject.equals(Machines.SHARED)) {
            state.shared().ifPresent(it -> states.put(subject, it));
        }
        return states;
    }

    private static boolean includesHost(String subject, HostId host) {
        return subject.equals(host.role()) || subject.equals(host.toString());
    }

    private static int edgeIndex(StateMachine machine, int from, int to) {
        for (int i = 0; i < machine.edges().size(); i++) {
            var edge = machine.edges().get(i);
            if (edge.from() == from && edge.to() == to) {
                return i;
            }
        }
        return -1;
    }
}
