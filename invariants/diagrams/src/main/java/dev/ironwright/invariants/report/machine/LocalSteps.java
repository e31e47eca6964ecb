package dev.ironwright.invariants.report.machine;

import dev.ironwright.invariants.report.Tree;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The local states and transitions that a search found for the hosts of one role.
final class LocalSteps {

    private final Map<Object, Integer> ids = new HashMap<>();
    private final List<Map<String, Tree>> states = new ArrayList<>();
    private final Set<LocalStep> steps = new LinkedHashSet<>();
    private final Set<Start> initialStates = new LinkedHashSet<>();

    /// A transition between two local states of a host.
    ///
    /// @param host the index of the host within its role
    record LocalStep(int host, int from, int to, TransitionLabel label) {}

    /// A host and one of its initial states, as indices.
    record Start(int host, int state) {}

    void start(int host, Object state) {
        initialStates.add(new Start(host, id(state)));
    }

    void step(int host, Object from, Object to, TransitionLabel label) {
        steps.add(new LocalStep(host, id(from), id(to), label));
    }

    private int id(Object state) {
        var existingId = ids.get(state);
        if (existingId != null) {
            return existingId;
        }
        ids.put(state, states.size());
        states.add(StateFields.of(state));
        return states.size() - 1;
    }

    /// The values of the fields of each state.
    List<Map<String, Tree>> states() {
        return states;
    }

    /// Returns the steps of one host, or of all hosts.
    List<LocalStep> steps(Optional<Integer> host) {
        return steps.stream().filter(each -> host.isEmpty() || host.get() == each.host).toList();
    }

    /// Returns the initial states of one host, or of all hosts.
    Set<Integer> starts(Optional<Integer> host) {
        var initial = new LinkedHashSet<Integer>();
        initialStates.stream()
                .filter(each -> host.isEmpty() || host.get() == each.host)
                .forEach(each -> initial.add(each.state));
        return initial;
    }

    /// The names of all fields, in the order in which states have them.
    List<String> fields() {
        var names = new LinkedHashMap<String, Boolean>();
        states.forEach(state -> state.keySet().forEach(name -> names.put(name, true)));
        return List.copyOf(names.keySet());
    }
}
