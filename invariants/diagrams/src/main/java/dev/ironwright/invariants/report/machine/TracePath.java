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
        var before = Map.<String, Object>of();
        var places = Map.<String, Integer>of();
        for (var state : trace.states()) {
            var current = parts(machine.subject(), state);
            var next = new LinkedHashMap<String, Integer>();
            var taken = new TreeSet<Integer>();
            for (var part : current.entrySet()) {
                var name = part.getKey();
                boolean unchanged = part.getValue().equals(before.get(name));
                int node =
                        unchanged ? places.getOrDefault(name, -1) : machine.nodeOf(part.getValue());
                int edge = edge(machine, places.getOrDefault(name, -1), node);
                if (edge >= 0) {
                    taken.add(edge);
                }
                if (node >= 0) {
                    next.put(name, node);
                }
            }
            positions.add(new Position(next, taken));
            before = current;
            places = next;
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

    private static Map<String, Object> parts(String subject, GlobalState state) {
        var parts = new LinkedHashMap<String, Object>();
        for (var host : state.hosts()) {
            if (covers(subject, host.id())) {
                parts.put(host.id().toString(), host.state());
            }
        }
        if (subject.equals(Machines.SYSTEM) && parts.isEmpty()) {
            parts.put(subject, state);
        }
        if (subject.equals(Machines.SHARED)) {
            state.shared().ifPresent(it -> parts.put(subject, it));
        }
        return parts;
    }

    private static boolean covers(String subject, HostId host) {
        return subject.equals(host.role()) || subject.equals(host.toString());
    }

    private static int edge(StateMachine machine, int from, int to) {
        for (int i = 0; i < machine.edges().size(); i++) {
            var edge = machine.edges().get(i);
            if (edge.from() == from && edge.to() == to) {
                return i;
            }
        }
        return -1;
    }
}
