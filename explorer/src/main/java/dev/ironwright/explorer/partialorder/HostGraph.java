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
    private final @Nullable LocalOutcomes[][] cells;
    private final BitSet[] effective;
    private final int[] component;
    private final Reachable[] reachable;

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
        cells = new LocalOutcomes[states.size()][elements.size()];
        effective = new BitSet[states.size()];
        for (int state = 0; state < states.size(); state++) {
            ids.put(equivalence.wrap(states.get(state)), state);
            effective[state] = new BitSet(elements.size());
            for (var each : outcomes.get(state).entrySet()) {
                cells[state][each.getKey()] = each.getValue();
                effective[state].set(each.getKey());
            }
        }
        var components = new StrongComponents(states.size(), this::forEachNext);
        component = components.ofNode();
        reachable = new Reachable[components.count()];
        for (int each = 0; each < reachable.length; each++) {
            reachable[each] = reachableFrom(each, components.members(each), enabledElements);
        }
    }

    private void forEachNext(int state, IntConsumer visitor) {
        effective[state].stream()
                .forEach(e -> cell(state, e).moves().forEach(m -> visitor.accept(m.next())));
    }

    /// Computes the steps and packets that are reachable from a strongly connected component.
    /// Its successor components have smaller numbers, so their results are already available.
    private Reachable reachableFrom(int number, int[] members, List<BitSet> enabledElements) {
        var all = new Reachable(new BitSet(), new BitSet(), new BitSet(), new BitSet());
        for (int state : members) {
            all.enabled.or(effective[state]);
            all.accepted.or(enabledElements.get(state));
            for (int e = effective[state].nextSetBit(0);
                    e >= 0;
                    e = effective[state].nextSetBit(e + 1)) {
                for (var move : cell(state, e).moves()) {
                    move.sends().forEach(all.sent::set);
                    if (move.observed()) {
                        all.observed.set(e);
                    }
                    if (component[move.next()] != number) {
                        var next = reachable[component[move.next()]];
                        all.enabled.or(next.enabled);
                        all.accepted.or(next.accepted);
                        all.sent.or(next.sent);
                        all.observed.or(next.observed);
                    }
                }
            }
        }
        return all;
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
        var cell = cells[state][element];
        if (cell == null) {
            throw new IllegalStateException(
                    "no outcome is recorded in this host state for step " + element);
        }
        return cell;
    }

    /// Returns the outcomes of an element, or null if it has no effect in the state.
    @Nullable LocalOutcomes cellOrNull(int state, int element) {
        return cells[state][element];
    }

    /// Returns the elements that have an effect in a state.
    BitSet effectiveIn(int state) {
        return effective[state];
    }

    /// Returns the elements that have an effect in a state or in one reachable from it.
    BitSet everEnabled(int state) {
        return reachable[component[state]].enabled;
    }

    /// Returns the elements that are enabled, even without an effect, in a state or in one
    /// reachable from it.
    BitSet everAccepted(int state) {
        return reachable[component[state]].accepted;
    }

    /// Returns the packets that may be sent in a state or in one reachable from it.
    BitSet everSent(int state) {
        return reachable[component[state]].sent;
    }

    /// Returns the elements that the ghost variables observe in a state or in one reachable
    /// from it.
    BitSet everObserved(int state) {
        return reachable[component[state]].observed;
    }

    /// Returns true if the host cannot return from `next` to `state`.
    boolean leaves(int state, int next) {
        return component[state] != component[next];
    }
}
