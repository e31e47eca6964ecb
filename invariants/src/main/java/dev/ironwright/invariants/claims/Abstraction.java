package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.GrowingArray;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.ids.TupleMap;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/// The abstraction function of a refinement: maps protocol states to ids of specification
/// states. Results are cached by the parts of the state that the function reads.
final class Abstraction {

    /// The size limit of the cache in 32-bit words, if the heap is large enough.
    private static final int MAX_CACHE = 1 << 25;

    /// The usual maximum length of a key.
    private static final int KEY_LENGTH = 12;

    private final Tables tables;
    private final StateEquivalence equivalence;
    private final ClaimEvaluator evaluator;
    private final List<ObservedPart> places = new ArrayList<>();
    private final List<Integer> stateComponents;
    private final PairMap folds = new PairMap();
    private final TupleMap known;
    private final SearchMemo searches;
    private final boolean readsChannels;
    private final LongAdder evaluations = new LongAdder();
    private final Map<Object, Integer> ids = new ConcurrentHashMap<>();
    private final GrowingArray<Object> values = new GrowingArray<>();

    /// Whether the function reads each slot that is not a channel.
    private final boolean[] readsSlot;

    private @Nullable Consumer<int[]> onComputed;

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
        readsSlot = new boolean[tables.firstChannelSlot()];
        for (int slot = 0; slot < readsSlot.length; slot++) {
            for (var part : places) {
                readsSlot[slot] |= part.reads(slot);
            }
        }
        readsChannels = ClaimTuples.readsChannels(type);
        searches = new SearchMemo(tables, type, places, all.settings());

        int size = (int) Math.min(MAX_CACHE, Runtime.getRuntime().maxMemory() / 64);
        known = new TupleMap(tables.optimizations().isEager() ? 256 : size);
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
        // The symmetry check must see the function with every input.
        int id =
                onComputed == null && searches.isUseful()
                        ? searches.evaluate(state, state, this::countAndEvaluate, this::id)
                        : SearchMemo.NOT_CACHED;
        return id == SearchMemo.NOT_CACHED ? byInputs(state) : id;
    }

    /// Like [#of(int[])], for a state that may have temporary ids.
    int after(Arrival step, SlotValues decoder) {
        int id = step.memo().get(this);
        if (id < 0) {
            id = in(step.state(), decoder);
            step.memo().put(this, id);
        }
        return id;
    }

    /// Like [#after], for the predecessor.
    int before(Arrival step, SlotValues decoder) {
        var memo = step.memoBefore();
        int id = memo.get(this);
        if (id < 0) {
            id = in(Objects.requireNonNull(step.before()), decoder);
            memo.put(this, id);
        }
        return id;
    }

    /// Like [#of(int[])], for a state that may have temporary ids.
    int in(int[] state, SlotValues decoder) {
        return isDirect(decoder) ? direct(state, decoder) : of(state);
    }

    private boolean isDirect(SlotValues decoder) {
        for (int slot = 0; slot < readsSlot.length; slot++) {
            if (readsSlot[slot] && decoder.isDirect(slot)) {
                return true;
            }
        }
        return false;
    }

    private int direct(int[] state, SlotValues decoder) {
        return id(countAndEvaluate(SearchMemo.values(places, state, state, decoder)));
    }

    private int byInputs(int[] state) {
        var key = new TupleMap.Key(KEY_LENGTH);
        for (var part : places) {
            part.addKey(state, key);
        }

        int cached = known.get(key);
        if (cached != PairMap.ABSENT && tables.optimizations().enabled()) {
            return cached;
        }

        int id = id(evaluate(SearchMemo.values(places, state, state, tables)));
        if (known.put(key, id)) {
            evaluations.increment();
            if (onComputed != null) {
                onComputed.accept(state);
            }
        }
        return id;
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

    private Object countAndEvaluate(List<List<?>> tuple) {
        evaluations.increment();
        return evaluate(tuple);
    }

    private Object evaluate(List<List<?>> tuple) {
        var refinement = (Refinement<?>) evaluator.only(tuple);
        return evaluator.answer(
                refinement,
                "abstraction",
                () ->
                        Objects.requireNonNull(
                                refinement.abstraction(), "abstraction() returned null"));
    }

    private int id(Object value) {
        var key = equivalence.wrap(value);
        var id = ids.get(key);
        return id != null ? id : intern(key, value);
    }

    private synchronized int intern(Object key, Object value) {
        return ids.computeIfAbsent(key, _ -> values.add(value));
    }

    /// Instantiates the refinement's record with the values of a state.
    Refinement<?> refinement(int[] state, SlotValues decoder) {
        return (Refinement<?>) evaluator.only(SearchMemo.values(places, state, state, decoder));
    }

    /// Returns the part that each state-dependent component ranges over.
    List<ObservedPart> parts() {
        return places;
    }

    /// Records the fields that the function reads in a state, for a tracker of its [#parts].
    void recordReads(GroupReadTracker tracker, int[] state) {
        tracker.abstracts(evaluator, SearchMemo.values(places, state, state, tables));
    }

    /// Returns the abstract state with this id.
    Object value(int id) {
        return values.get(id);
    }

    /// Returns true if the abstract state may depend on this slot.
    boolean reads(int slot) {
        return slot < readsSlot.length ? readsSlot[slot] : readsChannels;
    }

    /// Returns the number of distinct inputs evaluated.
    long evaluations() {
        return evaluations.sum();
    }
}
