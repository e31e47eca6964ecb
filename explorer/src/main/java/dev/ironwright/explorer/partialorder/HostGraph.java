package dev.ironwright.explorer.partialorder;

import dev.ironwright.explorer.equivalence.StateEquivalence;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/// The local state graph of one host, used by partial-order reduction to predict the host's
/// future steps.
///
/// The reachable steps and packets are computed once per strongly connected component.
final class HostGraph {

    private final List<Object> states;
    private final List<Element> elements;
    private final StateEquivalence equivalence;
    private final Map<Object, Integer> ids = new HashMap<>();
    private final @Nullable LocalOutcomes[][] outcomeTable;
    private final BitSet[] effectiveElements;
    private final int[] component;
    private final Reachable[] reachableByComponent;

    /// The steps and packets that are reachable from a host state.
    ///
    /// @param enabled the steps that can eventually have an effect
    /// @param accepted the steps that can eventually be enabled, even without an effect
    /// @param sent the packets that can be sent
    /// @param observed the steps that ghost variables can observe
    private record Reachable(BitSet enabled, BitSet accepted, BitSet sent, BitSet observed) {}

    HostGraph(
            List<Object> states,
            List<Element> elements,
            List<Map<Integer, LocalOutcomes>> outcomes,
            List<BitSet> enabledElements,
            StateEquivalence equivalence) {
        this.equivalence = equivalence;
        this.states = List.copyOf(states);
        this.elements = List.copyOf(elements);
        outcomeTable = new LocalOutcomes[states.size()][elements.size()];
        effectiveElements = new BitSet[states.size()];
        for (int state = 0; state < states.size(); state++) {
            ids.put(equivalence.wrap(states.get(state)), state);
            effectiveElements[state] = new BitSet(elements.size());
            for (var entry : outcomes.get(state).entrySet()) {
                outcomeTable[state][entry.getKey()] = entry.getValue();
                effectiveElements[state].set(entry.getKey());
            }
        }
        var components = new StrongComponents(states.size(), this::forEachNext);
        component = components.ofNode();
        reachableByComponent = new Reachable[components.count()];
        for (int componentNumber = 0;
                componentNumber < reachableByComponent.length;
                componentNumber++) {
            reachableByComponent[componentNumber] =
                    reachableFrom(
                            componentNumber, components.members(componentNumber), enabledElements);
        }
    }

    private void forEachNext(int state, IntConsumer visitor) {
        effectiveElements[state].stream()
                .forEach(e -> cell(state, e).moves().forEach(m -> visitor.accept(m.next())));
    }

    /// Computes the steps and packets that are reachable from a strongly connected component.
    /// Its successor components have smaller numbers, so their results are already available.
    private Reachable reachableFrom(int number, int[] members, List<BitSet> enabledElements) {
        var result = new Reachable(new BitSet(), new BitSet(), new BitSet(), new BitSet());
        for (int state : members) {
            result.enabled.or(effectiveElements[state]);
            result.accepted.or(enabledElements.get(state));
            for (int e = effectiveElements[state].nextSetBit(0);
                    e >= 0;
                    e = effectiveElements[state].nextSetBit(e + 1)) {
                for (var move : cell(state, e).moves()) {
                    move.sends().forEach(result.sent::set);
                    if (move.observed()) {
                        result.observed.set(e);
                    }
                    if (component[move.next()] != number) {
                        var next = reachableByComponent[component[move.next()]];
                        result.enabled.or(next.enabled);
                        result.accepted.or(next.accepted);
                        result.sent.or(next.sent);
                        result.observed.or(next.observed);
                    }
                }
            }
        }
        return result;
    }

    int size() {
        return states.size();
    }

    Object state(int id) {
        return states.get(id);
    }

    /// Returns the id of a state, or -1 if it is not in the graph.
    int idOf(Object state) {
        return ids.getOrDefault(equivalence.wrap(state), -1);
    }

    List<Element> elements() {
        return elements;
    }

    /// Returns the outcomes of an element that is enabled in the state.
    LocalOutcomes cell(int state, int element) {
        var elementOutcomes = outcomeTable[state][element];
        if (elementOutcomes == null) {
            throw new IllegalStateException(
                    "no outcome is recorded in this host state for step " + element);
        }
        return elementOutcomes;
    }

    /// Returns the outcomes of an element, or null if it has no effect in the state.
    @Nullable LocalOutcomes cellOrNull(int state, int element) {
        return outcomeTable[state][element];
    }

    /// Returns the elements that have an effect in a state.
    BitSet effectiveIn(int state) {
        return effectiveElements[state];
    }

    /// Returns the elements that have an effect in a state or in one reachable from it.
    BitSet everEnabled(int state) {
        return reachableByComponent[component[state]].enabled;
    }

    /// Returns the elements that are enabled, even without an effect, in a state or in one
    /// reachable from it.
    BitSet everAccepted(int state) {
        return reachableByComponent[component[state]].accepted;
    }

    /// Returns the packets that may be sent in a state or in one reachable from it.
    BitSet everSent(int state) {
        return reachableByComponent[component[state]].sent;
    }

    /// Returns the elements that the ghost variables observe in a state or in one reachable
    /// from it.
    BitSet everObserved(int state) {
        return reachableByComponent[component[state]].observed;
    }

    /// Returns true if the host cannot return from `next` to `state`.
    boolean leaves(int state, int next) {
        return component[state] != component[next];
    }
}
