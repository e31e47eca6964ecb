package dev.ironwright.diagrams.machine;

import dev.ironwright.reports.ValueTree;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The local states and transitions that a search found for the hosts of one role.
final class RoleTransitionGraph {

    private final Map<Object, Integer> idsByState = new HashMap<>();
    private final List<Map<String, ValueTree>> fieldValuesByState = new ArrayList<>();
    private final Set<LocalStep> steps = new LinkedHashSet<>();
    private final Set<InitialHostState> initialStates = new LinkedHashSet<>();

    /// A transition between two local states of a host.
    ///
    /// @param hostIndex the index of the host within its role
    record LocalStep(int hostIndex, int sourceStateId, int targetStateId, TransitionLabel label) {}

    /// A host and one of its initial states, as indices.
    record InitialHostState(int hostIndex, int stateId) {}

    void addInitialState(int hostIndex, Object state) {
        initialStates.add(new InitialHostState(hostIndex, internState(state)));
    }

    void addStep(int hostIndex, Object sourceState, Object targetState, TransitionLabel label) {
        steps.add(
                new LocalStep(
                        hostIndex, internState(sourceState), internState(targetState), label));
    }

    private int internState(Object state) {
        var existingId = idsByState.get(state);
        if (existingId != null) {
            return existingId;
        }
        idsByState.put(state, fieldValuesByState.size());
        fieldValuesByState.add(StateFields.flatten(state));
        return fieldValuesByState.size() - 1;
    }

    /// The values of the fields of each state.
    List<Map<String, ValueTree>> fieldValuesByState() {
        return fieldValuesByState;
    }

    /// Returns the steps of one host, or of all hosts.
    List<LocalStep> steps(Optional<Integer> hostIndex) {
        return steps.stream()
                .filter(localStep -> hostIndex.isEmpty() || hostIndex.get() == localStep.hostIndex)
                .toList();
    }

    /// Returns the initial states of one host, or of all hosts.
    Set<Integer> initialStateIds(Optional<Integer> hostIndex) {
        var initialStateIds = new LinkedHashSet<Integer>();
        initialStates.stream()
                .filter(initialState ->
                        hostIndex.isEmpty() || hostIndex.get() == initialState.hostIndex)
                .forEach(initialState -> initialStateIds.add(initialState.stateId));
        return initialStateIds;
    }

    /// The names of all fields, in the order in which states have them.
    List<String> fieldNames() {
        var fieldNames = new LinkedHashMap<String, Boolean>();
        fieldValuesByState.forEach(
                fieldValues -> fieldValues.keySet().forEach(name -> fieldNames.put(name, true)));
        return List.copyOf(fieldNames.keySet());
    }
}
