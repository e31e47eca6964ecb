package dev.ironwright.invariants.claims.refinement;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.ids.AppendOnlyArray;
import dev.ironwright.explorer.ids.IdSequenceCache;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.AbstractionFunction;
import dev.ironwright.invariants.claims.CacheAudit;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ClaimCache;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.ObservedParts;
import dev.ironwright.invariants.claims.packets.PacketQueryMemoizer;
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
final class CachedAbstraction implements AbstractionFunction {

    /// The size limit of the cache in 32-bit words, if the heap is large enough.
    private static final int MAX_CACHE_WORDS = 1 << 25;

    /// The usual maximum length of a key.
    private static final int TYPICAL_KEY_LENGTH = 12;

    private final Tables transitionTables;
    private final StateEquivalence equivalence;
    private final ClaimEvaluator evaluator;
    private final List<ObservedPart> inputParts = new ArrayList<>();
    private final List<Integer> stateComponentIndices;
    private final PairMap internedPairIds = new PairMap();
    private final IdSequenceCache abstractStateIdsByInputs;
    private final PacketQueryMemoizer packetQueryMemoizer;
    private final boolean readsChannels;
    private final boolean cachesResults;
    private final LongAdder evaluationCount = new LongAdder();
    private final Map<Object, Integer> idsByAbstractState = new ConcurrentHashMap<>();
    private final AppendOnlyArray<Mapping> mappings = new AppendOnlyArray<>();

    /// The last result, which most states share.
    private volatile Optional<AllowedSteps> lastAllowedSteps = Optional.empty();

    /// Whether the function reads each slot that is not a channel.
    private final boolean[] readsSlot;

    private @Nullable Consumer<int[]> cacheMissListener;

    /// The results of a refinement's methods in one state.
    private record Mapping(Object abstractState, Optional<AllowedSteps> allowedSteps) {}

    CachedAbstraction(
            Tables transitionTables,
            ObservedParts observedParts,
            ClaimType claimType,
            CacheSettings settings) {
        cachesResults = settings.usesCache(ClaimCache.REFINEMENTS);
        this.transitionTables = transitionTables;
        equivalence = transitionTables.equivalence();
        evaluator = new ClaimEvaluator(transitionTables, claimType);
        stateComponentIndices = evaluator.stateComponentIndices();
        for (int componentIndex : stateComponentIndices) {
            var componentParts = observedParts.partsOf(claimType.components().get(componentIndex));
            if (componentParts.size() != 1 || componentParts.getFirst().isMultiValued()) {
                throw Mistake.malformed(
                        claimType.record(),
                        ("refinement %s quantifies over its component %s, but an"
                                        + " abstraction needs exactly one value for each state")
                                .formatted(
                                        claimType.name(),
                                        claimType
                                                .record()
                                                .getRecordComponents()[componentIndex]
                                                .getName()),
                        "Use Hosts<…> or Packets<…> to receive all hosts or packets"
                                + " as one value.");
            }
            inputParts.add(componentParts.getFirst());
        }
        readsSlot = new boolean[transitionTables.firstChannelSlot()];
        for (int slot = 0; slot < readsSlot.length; slot++) {
            for (var inputPart : inputParts) {
                readsSlot[slot] |= inputPart.readsSlot(slot);
            }
        }
        readsChannels = claimType.readsPackets();
        packetQueryMemoizer =
                new PacketQueryMemoizer(transitionTables, claimType, inputParts, settings);

        int cacheWordCount = (int) Math.min(MAX_CACHE_WORDS, Runtime.getRuntime().maxMemory() / 64);
        abstractStateIdsByInputs =
                new IdSequenceCache(
                        transitionTables.optimizations().isEager() ? 256 : cacheWordCount);
    }

    /// Registers a listener that receives the state on each cache miss.
    void setCacheMissListener(Consumer<int[]> listener) {
        cacheMissListener = listener;
    }

    /// Returns an id for the abstraction's inputs in a state.
    int inputsIdOf(int[] state) {
        int prefixId = 0;
        for (var inputPart : inputParts) {
            prefixId = internIdPair(prefixId, inputPart.valueId(state, state));
        }
        return prefixId;
    }

    @Override
    public int abstractStateId(int[] state) {
        // The symmetry check must see the function with every input.
        int abstractStateId =
                cacheMissListener == null && packetQueryMemoizer.isCachingWorthwhile()
                        ? packetQueryMemoizer.getOrCompute(
                                state, state, this::countAndEvaluate, this::idOfValue)
                        : PacketQueryMemoizer.NOT_CACHED;
        return abstractStateId == PacketQueryMemoizer.NOT_CACHED
                ? idCachedByInputs(state)
                : abstractStateId;
    }

    @Override
    public int abstractStateIdAfter(Arrival step, SlotValues slotValues) {
        int abstractStateId = step.memo().get(this);
        if (abstractStateId < 0) {
            abstractStateId = abstractStateId(step.state(), slotValues);
            step.memo().put(this, abstractStateId);
        }
        return abstractStateId;
    }

    /// Like [#abstractStateIdAfter], for the predecessor.
    int abstractStateIdBefore(Arrival step, SlotValues slotValues) {
        var sourceStateMemo = step.memoBefore();
        int abstractStateId = sourceStateMemo.get(this);
        if (abstractStateId < 0) {
            abstractStateId = abstractStateId(Objects.requireNonNull(step.before()), slotValues);
            sourceStateMemo.put(this, abstractStateId);
        }
        return abstractStateId;
    }

    @Override
    public int abstractStateId(int[] state, SlotValues slotValues) {
        return readsUninternedSlot(slotValues)
                ? computeIdWithoutCache(state, slotValues)
                : abstractStateId(state);
    }

    private boolean readsUninternedSlot(SlotValues slotValues) {
        for (int slot = 0; slot < readsSlot.length; slot++) {
            if (readsSlot[slot] && slotValues.isDirect(slot)) {
                return true;
            }
        }
        return false;
    }

    private int computeIdWithoutCache(int[] state, SlotValues slotValues) {
        return idOfValue(
                countAndEvaluate(ObservedPart.valuesInState(inputParts, state, state, slotValues)));
    }

    private int idCachedByInputs(int[] state) {
        var inputsKey = new IdSequenceCache.IdSequenceKey(TYPICAL_KEY_LENGTH);
        for (var inputPart : inputParts) {
            inputPart.appendToKey(state, inputsKey);
        }

        int cachedId = abstractStateIdsByInputs.get(inputsKey);
        if (cachedId != PairMap.ABSENT && cachesResults) {
            return cachedId;
        }

        int abstractStateId =
                idOfValue(
                        evaluateAbstraction(
                                ObservedPart.valuesInState(
                                        inputParts, state, state, transitionTables)));
        if (abstractStateIdsByInputs.put(inputsKey, abstractStateId)) {
            evaluationCount.increment();
            if (cacheMissListener != null) {
                cacheMissListener.accept(state);
            }
        }
        return abstractStateId;
    }

    private int internIdPair(int prefixId, int inputValueId) {
        int pairId = internedPairIds.get(prefixId, inputValueId);
        if (pairId != PairMap.ABSENT) {
            return pairId;
        }
        synchronized (transitionTables) {
            pairId = internedPairIds.get(prefixId, inputValueId);
            if (pairId == PairMap.ABSENT) {
                pairId = internedPairIds.size() + 1;
                internedPairIds.put(prefixId, inputValueId, pairId);
            }
            return pairId;
        }
    }

    private Mapping countAndEvaluate(List<List<?>> arguments) {
        evaluationCount.increment();
        return evaluateAbstraction(arguments);
    }

    private Mapping evaluateAbstraction(List<List<?>> arguments) {
        var mapping = mappingOf(evaluator.instantiateOnlyBinding(arguments));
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
        return evaluator.invokeClaimMethod(
                refinement,
                "abstraction",
                () ->
                        Objects.requireNonNull(
                                refinement.abstraction(), "abstraction() returned null"));
    }

    private int idOfValue(Mapping mapping) {
        var key = new Mapping(equivalence.wrap(mapping.abstractState), mapping.allowedSteps);
        var id = idsByAbstractState.get(key);
        return id != null ? id : intern(key, mapping);
    }

    private synchronized int intern(Object key, Mapping mapping) {
        return idsByAbstractState.computeIfAbsent(key, _ -> mappings.add(mapping));
    }

    /// Returns the steps allowed from a state.
    ///
    /// @param id the result of [#abstractStateId] for that state
    /// @throws MistakeException if a method of the refinement throws
    AllowedSteps allowedSteps(int id, int[] state, SlotValues decoder) {
        return mappings.get(id)
                .allowedSteps
                .orElseGet(() -> AllowedSteps.of(evaluator, instantiateRefinement(state, decoder)));
    }

    /// Instantiates the refinement's record with the values of a state.
    Refinement<?> instantiateRefinement(int[] state, SlotValues slotValues) {
        return (Refinement<?>)
                evaluator.instantiateOnlyBinding(
                        ObservedPart.valuesInState(inputParts, state, state, slotValues));
    }

    @Override
    public List<ObservedPart> observedParts() {
        return inputParts;
    }

    @Override
    public ClaimEvaluator evaluator() {
        return evaluator;
    }

    @Override
    public Object abstractState(int abstractStateId) {
        return mappings.get(abstractStateId).abstractState;
    }

    @Override
    public boolean readsSlot(int slot) {
        return slot < readsSlot.length ? readsSlot[slot] : readsChannels;
    }

    /// Returns the number of distinct inputs evaluated.
    long evaluationCount() {
        return evaluationCount.sum();
    }
}
