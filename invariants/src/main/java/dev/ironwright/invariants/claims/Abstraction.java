package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Mistake;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/// The abstraction function of a refinement: maps protocol states to ids of specification
/// states. Results are cached by the parts of the state that the function reads.
final class Abstraction {

    private final Tables tables;
    private final StateEquivalence equivalence;
    private final ClaimEvaluator evaluator;
    private final List<ObservedPart> places = new ArrayList<>();
    private final List<Integer> stateComponents;
    private final PairMap folds = new PairMap();
    private final PairMap known = new PairMap();
    private final Map<Object, Integer> ids = new HashMap<>();
    private final List<Object> values = new ArrayList<>();
    private Consumer<int[]> onComputed = _ -> {};

    Abstraction(Tables tables, ObservedParts all, ClaimType type) {
        this.tables = tables;
        equivalence = StateEquivalence.of(tables.instance().model());
        evaluator = new ClaimEvaluator(tables, type);
        stateComponents = evaluator.stateComponents();
        for (int component : stateComponents) {
            var there = all.of(type.components().get(component));
            if (there.size() != 1 || there.getFirst().many()) {
                throw Mistake.malformed(
                        type.record(),
                        ("refinement %s quantifies over its component %s, but an"
                                        + " abstraction needs exactly one value for each state")
                                .formatted(
                                        type.name(),
                                        type.record().getRecordComponents()[component].getName()),
                        "Use Hosts<…> or Packets<…> to receive all hosts or packets"
                                + " as one value.");
            }
            places.add(there.getFirst());
        }
    }

    /// Registers a listener that receives the state on each cache miss.
    void onComputed(Consumer<int[]> listener) {
        onComputed = listener;
    }

    /// Returns an id for the abstraction's inputs in a state.
    int view(int[] state) {
        int folded = 0;
        for (var part : places) {
            folded = fold(folded, part.view(state, state));
        }
        return folded;
    }

    /// Returns the id of the abstract state.
    int of(int[] state) {
        int folded = view(state);
        int id = known.get(folded, 0);
        return id == PairMap.ABSENT || !tables.optimizations().enabled()
                ? compute(folded, state)
                : id;
    }

    private int fold(int folded, int view) {
        int next = folds.get(folded, view);
        if (next != PairMap.ABSENT) {
            return next;
        }
        synchronized (tables) {
            next = folds.get(folded, view);
            if (next == PairMap.ABSENT) {
                next = folds.size() + 1;
                folds.put(folded, view, next);
            }
            return next;
        }
    }

    private int compute(int folded, int[] state) {
        synchronized (tables) {
            int again = known.get(folded, 0);
            if (again != PairMap.ABSENT && tables.optimizations().enabled()) {
                return again;
            }
            var refinement = refinement(state);
            var value =
                    evaluator.answer(
                            refinement,
                            "abstraction",
                            () ->
                                    Objects.requireNonNull(
                                            refinement.abstraction(),
                                            "abstraction() returned null"));
            Integer id = ids.putIfAbsent(equivalence.wrap(value), values.size());
            if (id == null) {
                id = values.size();
                values.add(value);
            }
            if (again == PairMap.ABSENT) {
                known.put(folded, 0, id);
                onComputed.accept(state.clone());
            }
            return id;
        }
    }

    /// Instantiates the refinement's record with the values of a state.
    Refinement<?> refinement(int[] state) {
        synchronized (tables) {
            var tuple = new ArrayList<List<?>>();
            for (var part : places) {
                tuple.add(List.of(part.value(part.view(state, state))));
            }
            return (Refinement<?>) evaluator.only(tuple);
        }
    }

    /// Returns the abstract state with this id.
    Object value(int id) {
        synchronized (tables) {
            return values.get(id);
        }
    }

    /// Returns true if the abstract state may depend on this slot.
    boolean reads(int slot) {
        for (var part : places) {
            if (part.reads(slot)) {
                return true;
            }
        }
        return false;
    }

    /// Returns the number of distinct inputs evaluated.
    long evaluations() {
        return known.size();
    }
}
