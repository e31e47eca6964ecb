package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.BitMatrix;
import dev.ironwright.invariants.claims.CacheAudit;
import dev.ironwright.invariants.claims.HitRateMonitor;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.refinement.RefinementChecker;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Caches the transitions that satisfy all step invariants and refinements.
///
/// The key is the transition's event id and its *context*: the parts of the source state that
/// those claims read. Most claims read little of the hosts that do not act, so many states
/// share a context.
public final class StepClaimCache {

    private static final VarHandle INT_ARRAY_HANDLE =
            MethodHandles.arrayElementVarHandle(int[].class);

    /// The capacity in 64-bit words. Steps that do not fit are checked again each time.
    private static final int MAX_MATRIX_WORDS = 1 << 22;

    /// The column for a stuttering step; events start at column 1.
    private static final int STUTTER_COLUMN = 0;

    /// With fewer lookups for each new entry, the cache costs more than it saves.
    private static final int MIN_LOOKUPS_PER_ENTRY = 2;

    private final Tables transitionTables;
    private final CacheContext cacheContext;
    private final CachedClaimChecker stepInvariants;
    private final RefinementChecker[] refinements;
    private final HitRateMonitor hitRate;
    private final CacheAudit audit;
    private volatile CacheGeneration latestGeneration;

    /// The cached events that an audit has withheld from the state that a thread is
    /// expanding.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<BitSet> eventsWithheldForAudit = ThreadLocal.withInitial(BitSet::new);

    /// One generation of the step cache, valid until claims read new fields or message types.
    ///
    /// @param firstContextId the smallest context id; smaller ids belong to earlier generations
    /// @param nonHostKeys the key functions of the parts that are not single hosts
    /// @param passingEvents the pairs of context and event that passed
    private record CacheGeneration(
            int cacheKeyVersion,
            int messageTypeCount,
            int firstContextId,
            List<HostKey> hostKeys,
            List<ClaimCacheKey> nonHostKeys,
            PairMap internedPairIds,
            BitMatrix passingEvents) {}

    public StepClaimCache(
            Tables transitionTables,
            CacheContext cacheContext,
            CachedClaimChecker stepInvariants,
            RefinementChecker[] refinements) {
        this.transitionTables = transitionTables;
        this.cacheContext = cacheContext;
        this.stepInvariants = stepInvariants;
        audit = new CacheAudit(cacheContext.settings());
        this.refinements = refinements;
        hitRate = new HitRateMonitor(transitionTables.optimizations(), MIN_LOOKUPS_PER_ENTRY);
        latestGeneration =
                new CacheGeneration(
                        -1,
                        -1,
                        0,
                        List.of(),
                        List.of(),
                        new PairMap(),
                        new BitMatrix(MAX_MATRIX_WORDS));
    }

    /// A part of the state and its cache key function.
    private record KeyedStatePart(ObservedPart observedPart, ClaimCacheKey keyFunction) {}

    /// Computes the contribution of one host's state to the key of the step cache.
    private final class HostKey {
        final int hostIndex;

        /// The groups that read only this host.
        final List<ClaimGroup> singleHostGroups;

        final List<ClaimCacheKey> keyFunctions;
        private final Map<List<Integer>, Integer> idsByKeyList = new HashMap<>();

        /// For each host state, its key plus 1; 0 until `singleHostGroups` is known to hold there.
        private volatile int[] keyByHostStateId = new int[64];

        HostKey(
                int hostIndex,
                List<ClaimGroup> singleHostGroups,
                List<ClaimCacheKey> keyFunctions) {
            this.hostIndex = hostIndex;
            this.singleHostGroups = singleHostGroups;
            this.keyFunctions = keyFunctions;
        }

        /// Returns the key, or [PairMap#ABSENT] if it has not been computed.
        int cachedKeyOf(int[] state) {
            int hostStateId = state[hostIndex];
            var cachedKeys = keyByHostStateId;
            return hostStateId < cachedKeys.length
                    ? (int) INT_ARRAY_HANDLE.getAcquire(cachedKeys, hostStateId) - 1
                    : PairMap.ABSENT;
        }

        int computeHostKey(int[] state) {
            assert Thread.holdsLock(transitionTables);
            if (!singleHostGroups.stream().allMatch(group -> group.holdsWhenStuttering(state))) {
                return PairMap.ABSENT;
            }
            var statePartKeys =
                    keyFunctions.stream()
                            .map(keyFunction -> keyFunction.keyInState(state, state))
                            .toList();
            int hostKey = idsByKeyList.computeIfAbsent(statePartKeys, _ -> idsByKeyList.size());
            int hostStateId = state[hostIndex];
            if (hostStateId >= keyByHostStateId.length) {
                keyByHostStateId =
                        Arrays.copyOf(
                                keyByHostStateId,
                                Math.max(2 * keyByHostStateId.length, hostStateId + 1));
            }
            INT_ARRAY_HANDLE.setRelease(keyByHostStateId, hostStateId, hostKey + 1);
            return hostKey;
        }
    }

    /// Returns the context of steps from this state, or [Monitor#NONE] if it is not yet
    /// known.
    public int contextIdOf(int[] state) {
        if (CacheAudit.ENABLED) {
            eventsWithheldForAudit.get().clear();
        }
        if (hitRate.shouldBypassCache()) {
            return Monitor.NONE;
        }
        hitRate.countLookup();
        var generation = currentGeneration();
        int prefixId = 0;
        for (var hostKey : generation.hostKeys) {
            int statePartKey = hostKey.cachedKeyOf(state);
            if (statePartKey == PairMap.ABSENT) {
                statePartKey = computeHostKey(hostKey, state);
                if (statePartKey == PairMap.ABSENT) {
                    return Monitor.NONE;
                }
            }
            prefixId = internIdPair(generation, prefixId, statePartKey);
        }
        for (var keyFunction : generation.nonHostKeys) {
            prefixId = internIdPair(generation, prefixId, keyFunction.keyInState(state, state));
        }
        for (var refinement : refinements) {
            prefixId = internIdPair(generation, prefixId, refinement.abstractionInputsId(state));
        }
        return generation.firstContextId + prefixId;
    }

    private int computeHostKey(HostKey hostKey, int[] state) {
        synchronized (transitionTables) {
            return hostKey.computeHostKey(state);
        }
    }

    private int internIdPair(CacheGeneration generation, int prefixId, int statePartKey) {
        int cachedId = generation.internedPairIds.get(prefixId, statePartKey);
        if (cachedId != PairMap.ABSENT) {
            return cachedId;
        }
        synchronized (transitionTables) {
            cachedId = generation.internedPairIds.get(prefixId, statePartKey);
            if (cachedId == PairMap.ABSENT) {
                cachedId = generation.internedPairIds.size();
                generation.internedPairIds.put(prefixId, statePartKey, cachedId);
                hitRate.countMiss();
            }
            return cachedId;
        }
    }

    /// Returns true if all claims are known to hold for a stuttering step.
    public boolean holdsWhenStuttering(int contextId, int[] state) {
        if (isKnownToPass(contextId, STUTTER_COLUMN)) {
            return true;
        }
        boolean claimsHold = stepInvariants.holdsWhenStuttering(state);
        if (claimsHold) {
            markPassing(contextId, STUTTER_COLUMN);
        }
        return claimsHold;
    }

    /// See [Monitor#rightEvents].
    public long[] passingEventBits(int contextId) {
        var generation = latestGeneration;
        var passingEventBits =
                contextId >= generation.firstContextId
                        ? generation.passingEvents.wordsOfRow(contextId - generation.firstContextId)
                        : Monitor.NO_EVENTS;
        return CacheAudit.ENABLED ? withholdIfAuditIsDue(passingEventBits) : passingEventBits;
    }

    /// Returns `passingEventBits`, the set of transitions that are cached as satisfying the
    /// claims, unless the cache is due for an audit. In that case returns an empty set, so
    /// that the search checks those transitions again and [#auditIfWithheld] can compare the
    /// results.
    private long[] withholdIfAuditIsDue(long[] passingEventBits) {
        if (passingEventBits.length == 0 || !audit.shouldAuditResult()) {
            return passingEventBits;
        }
        eventsWithheldForAudit.set(BitSet.valueOf(passingEventBits));
        return Monitor.NO_EVENTS;
    }

    /// Returns true if the step is a cache hit that was withheld, after asserting that
    /// uncached evaluation agrees.
    public boolean auditIfWithheld(Arrival step) {
        if (!eventsWithheldForAudit.get().get(step.event() + 1)
                || step.event() == Arrival.NO_EVENT) {
            return false;
        }
        assert stepInvariants.audit().confirmsPassingStep(step, audit)
                : CacheAudit.MISMATCH_MESSAGE;
        for (var refinement : refinements) {
            audit.postponeNextSample(RefinementChecker.EVALUATIONS_PER_AUDIT);
            assert refinement.auditConfirms(true, step, transitionTables)
                    : CacheAudit.MISMATCH_MESSAGE;
        }
        return true;
    }

    /// Records that the event satisfies all claims in this context.
    public void recordPassingEvent(int contextId, int eventId) {
        assert contextId != Monitor.NONE && eventId != Arrival.NO_EVENT : "the step has no key";
        markPassing(contextId, eventId + 1);
    }

    private boolean isKnownToPass(int contextId, int eventColumn) {
        var generation = latestGeneration;
        return contextId >= generation.firstContextId
                && generation.passingEvents.isSet(
                        contextId - generation.firstContextId, eventColumn);
    }

    private void markPassing(int contextId, int eventColumn) {
        synchronized (transitionTables) {
            var generation = latestGeneration;
            if (isCurrent(generation) && contextId >= generation.firstContextId) {
                generation.passingEvents.set(contextId - generation.firstContextId, eventColumn);
            }
        }
    }

    private boolean isCurrent(CacheGeneration generation) {
        return generation.cacheKeyVersion == cacheContext.keyVersion()
                && generation.messageTypeCount == transitionTables.kinds();
    }

    private CacheGeneration currentGeneration() {
        var generation = latestGeneration;
        return isCurrent(generation) ? generation : startGeneration();
    }

    private CacheGeneration startGeneration() {
        synchronized (transitionTables) {
            var oldGeneration = latestGeneration;
            if (isCurrent(oldGeneration)) {
                return oldGeneration;
            }
            int cacheKeyVersion = cacheContext.keyVersion();
            int messageTypeCount = transitionTables.kinds();
            var groups = stepInvariants.groups();
            var multiHostGroupParts =
                    groups.stream()
                            .filter(group -> soleHostIndexOf(group.observedParts()) < 0)
                            .flatMap(this::keyedPartsOf)
                            .distinct()
                            .toList();
            latestGeneration =
                    new CacheGeneration(
                            cacheKeyVersion,
                            messageTypeCount,
                            oldGeneration.firstContextId + oldGeneration.internedPairIds.size() + 1,
                            IntStream.range(0, transitionTables.hosts())
                                    .mapToObj(hostIndex ->
                                            createHostKey(hostIndex, groups, multiHostGroupParts))
                                    .toList(),
                            keyFunctionsForHost(multiHostGroupParts, -1),
                            new PairMap(),
                            new BitMatrix(MAX_MATRIX_WORDS));
            return latestGeneration;
        }
    }

    private HostKey createHostKey(
            int hostIndex, List<ClaimGroup> groups, List<KeyedStatePart> multiHostGroupParts) {
        var singleHostGroups =
                groups.stream()
                        .filter(group -> soleHostIndexOf(group.observedParts()) == hostIndex)
                        .toList();
        return new HostKey(
                hostIndex, singleHostGroups, keyFunctionsForHost(multiHostGroupParts, hostIndex));
    }

    private List<ClaimCacheKey> keyFunctionsForHost(
            List<KeyedStatePart> keyedParts, int hostIndex) {
        return keyedParts.stream()
                .filter(keyedPart -> soleHostIndexOf(List.of(keyedPart.observedPart)) == hostIndex)
                .map(KeyedStatePart::keyFunction)
                .toList();
    }

    /// Pairs each part of the state that the claims read with the function that computes its
    /// cache key.
    ///
    /// The key of a host's state covers only the fields that the claims read. This suffices
    /// because results are cached per transition, which determines the host's next state. The
    /// key of any other part covers all fields, because each may affect the part's next value.
    private Stream<KeyedStatePart> keyedPartsOf(ClaimGroup group) {
        var keyFunctions = group.cacheKeys();
        return IntStream.range(0, keyFunctions.size())
                .mapToObj(i -> {
                    var observedPart = group.observedParts().get(i);
                    boolean readsOnlyHosts =
                            slotIndicesOf(observedPart)
                                    .allMatch(slot -> slot < transitionTables.hosts());
                    return new KeyedStatePart(
                            observedPart,
                            readsOnlyHosts
                                    ? keyFunctions.get(i)
                                    : new ClaimCacheKey.WholeValueKey(observedPart));
                });
    }

    private static IntStream slotIndicesOf(ObservedPart observedPart) {
        return observedPart.underlyingSlots().stream().mapToInt(ObservedPart.SlotRef::slot);
    }

    /// Returns the index of a host if the given parts of the state consist of only that host's
    /// local state. Otherwise returns -1.
    private int soleHostIndexOf(List<ObservedPart> observedParts) {
        if (observedParts.stream()
                .anyMatch(observedPart -> observedPart.underlyingSlots().isEmpty())) {
            return -1;
        }
        var slotIndices =
                observedParts.stream()
                        .flatMapToInt(StepClaimCache::slotIndicesOf)
                        .distinct()
                        .toArray();
        return slotIndices.length == 1 && slotIndices[0] < transitionTables.hosts()
                ? slotIndices[0]
                : -1;
    }
}
