package dev.ironwright.invariants.claims.refinement;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.GrowingArray;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.ids.TupleMap;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.Abstraction;
import dev.ironwright.invariants.claims.CacheAudit;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ClaimCache;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.ClaimTuples;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.ObservedParts;
import dev.ironwright.invariants.claims.packets.SearchMemo;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/// An abstraction function whose results are cached by the parts of the state that it reads.
///
/// An id identifies an abstract state together with the [AllowedSteps] from it, so that results
/// cached by id depend on every method of the refinement.
final class CachedAbstraction implements Abstraction {

    /// The size limit of the cache in 32-bit words, if the heap is large enough.
    private static final int MAX_CACHE_WORDS = 1 << 25;

    /// The usual maximum length of a key.
    private static final int KEY_LENGTH = 12;

    private final Tables tables;
    private final StateEquivalence equivalence;
    private final ClaimEvaluator evaluator;
    private final List<ObservedPart> parts = new ArrayList<>();
    private final List<Integer> stateComponents;
    private final PairMap pairIds = new PairMap();
    private final TupleMap idsByInputs;
    private final SearchMemo searchMemo;
    private final boolean readsChannels;
    private final boolean cachesResults;
    private final LongAdder evaluations = new LongAdder();
    private final Map<Object, Integer> ids = new ConcurrentHashMap<>();
    private final GrowingArray<Mapping> mappings = new GrowingArray<>();

    /// The last result, which most states share.
    private volatile Optional<AllowedSteps> lastAllowedSteps = Optional.empty();

    /// Whether the function reads each slot that is not a channel.
    private final boolean[] readsSlot;

    private @Nullable Consumer<int[]> onComputed;

    /// The results of a refinement's methods in one state.
    private record Mapping(Object abstractState, Optional<AllowedSteps> allowedSteps) {}

    CachedAbstraction(
            Tables tables, ObservedParts observedParts, ClaimType type, CacheSettings settings) {
        cachesResults = settings.uses(ClaimCache.REFINEMENTS);
        this.tables = tables;
        equivalence = StateEquivalence.of(tables.instance().model());
        evaluator = new ClaimEvaluator(tables, type);
        stateComponents = evaluator.stateComponents();
        for (int component : stateComponents) {
            var componentParts = observedParts.of(type.components().get(component));
            if (componentParts.size() != 1 || componentParts.getFirst().isMultiValued()) {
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
            parts.add(componentParts.getFirst());
        }
        readsSlot = new boolean[tables.firstChannelSlot()];
        for (int slot = 0; slot < readsSlot.length; slot++) {
            for (var part : parts) {
                readsSlot[slot] |= part.reads(slot);
            }
        }
        readsChannels = ClaimTuples.readsChannels(type);
        searchMemo = new SearchMemo(tables, type, parts, settings);

        int cacheWords = (int) Math.min(MAX_CACHE_WORDS, Runtime.getRuntime().maxMemory() / 64);
        idsByInputs = new TupleMap(tables.optimizations().isEager() ? 256 : cacheWords);
    }

    /// Registers a listener that receives the state on each cache miss.
    void onComputed(Consumer<int[]> listener) {
        onComputed = listener;
    }

    /// Returns an id for the abstraction's inputs in a state.
    int view(int[] state) {
        int prefixId = 0;
        for (var part : parts) {
            prefixId = internPair(prefixId, part.view(state, state));
        }
        return prefixId;
    }

    @Override
    public int idOf(int[] state) {
        // The symmetry check must see the function with every input.
        int id =
                onComputed == null && searchMemo.isUseful()
                        ? searchMemo.evaluate(state, state, this::countAndEvaluate, this::idOfValue)
                        : SearchMemo.NOT_CACHED;
        return id == SearchMemo.NOT_CACHED ? idByInputs(state) : id;
    }

    @Override
    public int idAfter(Arrival step, SlotValues decoder) {
        int id = step.memo().get(this);
        if (id < 0) {
            id = idOf(step.state(), decoder);
            step.memo().put(this, id);
        }
        return id;
    }

    /// Like [#idAfter], for the predecessor.
    int idBefore(Arrival step, SlotValues decoder) {
        var memo = step.memoBefore();
        int id = memo.get(this);
        if (id < 0) {
            id = idOf(Objects.requireNonNull(step.before()), decoder);
            memo.put(this, id);
        }
        return id;
    }

    @Override
    public int idOf(int[] state, SlotValues decoder) {
        return isDirect(decoder) ? idWithoutCache(state, decoder) : idOf(state);
    }

    private boolean isDirect(SlotValues decoder) {
        for (int slot = 0; slot < readsSlot.length; slot++) {
            if (readsSlot[slot] && decoder.isDirect(slot)) {
                return true;
            }
        }
        return false;
    }

    private int idWithoutCache(int[] state, SlotValues decoder) {
        return idOfValue(countAndEvaluate(ObservedPart.valuesIn(parts, state, state, decoder)));
    }

    private int idByInputs(int[] state) {
        var key = new TupleMap.Key(KEY_LENGTH);
        for (var part : parts) {
            part.addKey(state, key);
        }

        int cachedId = idsByInputs.get(key);
        if (cachedId != PairMap.ABSENT && cachesResults) {
            return cachedId;
        }

        int id = idOfValue(evaluate(ObservedPart.valuesIn(parts, state, state, tables)));
        if (idsByInputs.put(key, id)) {
            evaluations.increment();
            if (onComputed != null) {
                onComputed.accept(state);
            }
        }
        return id;
    }

    private int internPair(int prefixId, int view) {
        int pairId = pairIds.get(prefixId, view);
        if (pairId != PairMap.ABSENT) {
            return pairId;
        }
        synchronized (tables) {
            pairId = pairIds.get(prefixId, view);
            if (pairId == PairMap.ABSENT) {
                pairId = pairIds.size() + 1;
                pairIds.put(prefixId, view, pairId);
            }
            return pairId;
        }
    }

    private Mapping countAndEvaluate(List<List<?>> arguments) {
        evaluations.increment();
        return evaluate(arguments);
    }

    private Mapping evaluate(List<List<?>> arguments) {
        var mapping = mappingOf(evaluator.instantiateOnlyTuple(arguments));
        if (CacheAudit.ENABLED) {
            evaluator.logEvaluation(
                    arguments, repeatedClaim -> mappingOf(repeatedClaim).equals(mapping));
        }
        return mapping;
    }

    private Mapping mappingOf(Claim claim) {
        var abstractState = callAbstraction(claim);
        var allowedSteps = AllowedSteps.ifDefined(evaluator, (Refinement<?>) claim);
        var sharedSteps = lastAllowedSteps;
        if (allowedSteps.equals(sharedSteps)) {
            return new Mapping(abstractState, sharedSteps);
        }
        lastAllowedSteps = allowedSteps;
        return new Mapping(abstractState, allowedSteps);
    }

    private Object callAbstraction(Claim claim) {
        var refinement = (Refinement<?>) claim;
        return evaluator.invoke(
                refinement,
                "abstraction",
                () ->
                        Objects.requireNonNull(
                                refinement.abstraction(), "abstraction() returned null"));
    }

    private int idOfValue(Mapping mapping) {
        var key = new Mapping(equivalence.wrap(mapping.abstractState), mapping.allowedSteps);
        var id = ids.get(key);
        return id != null ? id : intern(key, mapping);
    }

    private synchronized int intern(Object key, Mapping mapping) {
        return ids.computeIfAbsent(key, _ -> mappings.add(mapping));
    }

    /// Returns the steps allowed from a state.
    ///
    /// @param id the result of [#idOf] for that state
    /// @throws MistakeException if a method of the refinement throws
    AllowedSteps allowedSteps(int id, int[] state, SlotValues decoder) {
        return mappings.get(id)
                .allowedSteps
                .orElseGet(() -> AllowedSteps.of(evaluator, refinement(state, decoder)));
    }

    /// Instantiates the refinement's record with the values of a state.
    Refinement<?> refinement(int[] state, SlotValues decoder) {
        return (Refinement<?>)
                evaluator.instantiateOnlyTuple(ObservedPart.valuesIn(parts, state, state, decoder));
    }

    @Override
    public List<ObservedPart> parts() {
        return parts;
    }

    @Override
    public ClaimEvaluator evaluator() {
        return evaluator;
    }

    @Override
    public Object value(int id) {
        return mappings.get(id).abstractState;
    }

    @Override
    public boolean reads(int slot) {
        return slot < readsSlot.length ? readsSlot[slot] : readsChannels;
    }

    /// Returns the number of distinct inputs evaluated.
    long evaluations() {
        return evaluations.sum();
    }
}
