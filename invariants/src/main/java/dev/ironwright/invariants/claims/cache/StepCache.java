package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Arrival;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.BitMatrix;
import dev.ironwright.invariants.claims.CacheAudit;
import dev.ironwright.invariants.claims.HitRate;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.refinement.RefinementTable;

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
public final class StepCache {

    private static final VarHandle KEYS = MethodHandles.arrayElementVarHandle(int[].class);

    /// The capacity in 64-bit words. Steps that do not fit are checked again each time.
    private static final int MAX_WORDS = 1 << 22;

    /// The column for a stuttering step; events start at column 1.
    private static final int STUTTER = 0;

    /// With fewer lookups for each new entry, the cache costs more than it saves.
    private static final int MIN_LOOKUPS_PER_ENTRY = 2;

    private final Tables tables;
    private final CacheContext cacheContext;
    private final ClaimTable claims;
    private final RefinementTable[] refinements;
    private final HitRate hitRate;
    private final CacheAudit audit;
    private volatile Generation latestGeneration;

    /// The cached events that an audit has withheld from the state that a thread is
    /// expanding.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<BitSet> withheldEvents = ThreadLocal.withInitial(BitSet::new);

    /// One generation of the step cache, valid until claims read new fields or message types.
    ///
    /// @param firstContext the smallest context id; smaller ids belong to earlier generations
    /// @param otherKeys the key functions of the parts that are not single hosts
    /// @param holds the pairs of context and event that passed
    private record Generation(
            int keyVersion,
            int channelKinds,
            int firstContext,
            List<HostKey> hosts,
            List<ClaimCacheKey> otherKeys,
            PairMap pairIds,
            BitMatrix holds) {}

    public StepCache(
            Tables tables,
            CacheContext cacheContext,
            ClaimTable claims,
            RefinementTable[] refinements) {
        this.tables = tables;
        this.cacheContext = cacheContext;
        this.claims = claims;
        audit = new CacheAudit(cacheContext.settings());
        this.refinements = refinements;
        hitRate = new HitRate(tables.optimizations(), MIN_LOOKUPS_PER_ENTRY);
        latestGeneration =
                new Generation(
                        -1, -1, 0, List.of(), List.of(), new PairMap(), new BitMatrix(MAX_WORDS));
    }

    /// A part of the state and its cache key function.
    private record KeyedPart(ObservedPart part, ClaimCacheKey key) {}

    /// Computes the contribution of one host's state to the key of the step cache.
    private final class HostKey {
        final int host;

        /// The groups that read only this host.
        final List<ClaimGroup> ownGroups;

        final List<ClaimCacheKey> keys;
        private final Map<List<Integer>, Integer> ids = new HashMap<>();

        /// For each host state, its key plus 1; 0 until `ownGroups` is known to hold there.
        private volatile int[] keysByState = new int[64];

        HostKey(int host, List<ClaimGroup> ownGroups, List<ClaimCacheKey> keys) {
            this.host = host;
            this.ownGroups = ownGroups;
            this.keys = keys;
        }

        /// Returns the key, or [PairMap#ABSENT] if it has not been computed.
        int keyOf(int[] state) {
            int id = state[host];
            var cachedKeys = keysByState;
            return id < cachedKeys.length
                    ? (int) KEYS.getAcquire(cachedKeys, id) - 1
                    : PairMap.ABSENT;
        }

        int computeKey(int[] state) {
            assert Thread.holdsLock(tables);
            if (!ownGroups.stream().allMatch(group -> group.holdsWhenStuttering(state))) {
                return PairMap.ABSENT;
            }
            var partKeys = keys.stream().map(key -> key.keyIn(state, state)).toList();
            int hostKey = ids.computeIfAbsent(partKeys, _ -> ids.size());
            int id = state[host];
            if (id >= keysByState.length) {
                keysByState = Arrays.copyOf(keysByState, Math.max(2 * keysByState.length, id + 1));
            }
            KEYS.setRelease(keysByState, id, hostKey + 1);
            return hostKey;
        }
    }

    /// Returns the context of steps from this state, or [Monitor#NONE] if it is not yet
    /// known.
    public int contextOf(int[] state) {
        if (CacheAudit.ENABLED) {
            withheldEvents.get().clear();
        }
        if (hitRate.isLow()) {
            return Monitor.NONE;
        }
        hitRate.countLookup();
        var generation = current();
        int prefixId = 0;
        for (var host : generation.hosts) {
            int partKey = host.keyOf(state);
            if (partKey == PairMap.ABSENT) {
                partKey = computeKey(host, state);
                if (partKey == PairMap.ABSENT) {
                    return Monitor.NONE;
                }
            }
            prefixId = internPair(generation, prefixId, partKey);
        }
        for (var key : generation.otherKeys) {
            prefixId = internPair(generation, prefixId, key.keyIn(state, state));
        }
        for (var refinement : refinements) {
            prefixId = internPair(generation, prefixId, refinement.view(state));
        }
        return generation.firstContext + prefixId;
    }

    private int computeKey(HostKey host, int[] state) {
        synchronized (tables) {
            return host.computeKey(state);
        }
    }

    private int internPair(Generation generation, int prefixId, int partKey) {
        int cachedId = generation.pairIds.get(prefixId, partKey);
        if (cachedId != PairMap.ABSENT) {
            return cachedId;
        }
        synchronized (tables) {
            cachedId = generation.pairIds.get(prefixId, partKey);
            if (cachedId == PairMap.ABSENT) {
                cachedId = generation.pairIds.size();
                generation.pairIds.put(prefixId, partKey, cachedId);
                hitRate.countMiss();
            }
            return cachedId;
        }
    }

    /// Returns true if all claims are known to hold for a stuttering step.
    public boolean holdsWhenStuttering(int context, int[] state) {
        if (contains(context, STUTTER)) {
            return true;
        }
        boolean holds = claims.holdsWhenStuttering(state);
        if (holds) {
            put(context, STUTTER);
        }
        return holds;
    }

    /// See [Monitor#rightEvents].
    public long[] knownToHold(int context) {
        var generation = latestGeneration;
        var events =
                context >= generation.firstContext
                        ? generation.holds.row(context - generation.firstContext)
                        : Monitor.NO_EVENTS;
        return CacheAudit.ENABLED ? withholdIfAuditIsDue(events) : events;
    }

    /// Returns the given bit set of transitions that are cached as passing, or an empty set if
    /// an audit is due. The empty set forces the search to check those transitions again, so
    /// that [#auditIfWithheld] can compare the results.
    private long[] withholdIfAuditIsDue(long[] events) {
        if (events.length == 0 || !audit.isDue()) {
            return events;
        }
        withheldEvents.set(BitSet.valueOf(events));
        return Monitor.NO_EVENTS;
    }

    /// Returns true if the step is a cache hit that was withheld, after asserting that
    /// uncached evaluation agrees.
    public boolean auditIfWithheld(Arrival step) {
        if (!withheldEvents.get().get(step.event() + 1) || step.event() == Arrival.NO_EVENT) {
            return false;
        }
        assert claims.audit().confirmsPassingStep(step, audit) : CacheAudit.MISMATCH;
        for (var refinement : refinements) {
            audit.countEvaluations(RefinementTable.AUDIT_COST);
            assert refinement.confirms(true, step, tables) : CacheAudit.MISMATCH;
        }
        return true;
    }

    /// Records that the event satisfies all claims in this context.
    public void recordPass(int context, int event) {
        assert context != Monitor.NONE && event != Arrival.NO_EVENT : "the step has no key";
        put(context, event + 1);
    }

    private boolean contains(int context, int event) {
        var generation = latestGeneration;
        return context >= generation.firstContext
                && generation.holds.has(context - generation.firstContext, event);
    }

    private void put(int context, int event) {
        synchronized (tables) {
            var generation = latestGeneration;
            if (isCurrent(generation) && context >= generation.firstContext) {
                generation.holds.add(context - generation.firstContext, event);
            }
        }
    }

    private boolean isCurrent(Generation generation) {
        return generation.keyVersion == cacheContext.keyVersion()
                && generation.channelKinds == tables.kinds();
    }

    private Generation current() {
        var generation = latestGeneration;
        return isCurrent(generation) ? generation : startGeneration();
    }

    private Generation startGeneration() {
        synchronized (tables) {
            var oldGeneration = latestGeneration;
            if (isCurrent(oldGeneration)) {
                return oldGeneration;
            }
            int keyVersion = cacheContext.keyVersion();
            int channelKinds = tables.kinds();
            var groups = claims.groups();
            var sharedParts =
                    groups.stream()
                            .filter(group -> onlyHostOf(group.observedParts()) < 0)
                            .flatMap(this::keyedParts)
                            .distinct()
                            .toList();
            latestGeneration =
                    new Generation(
                            keyVersion,
                            channelKinds,
                            oldGeneration.firstContext + oldGeneration.pairIds.size() + 1,
                            IntStream.range(0, tables.hosts())
                                    .mapToObj(host -> hostKey(host, groups, sharedParts))
                                    .toList(),
                            keys(sharedParts, -1),
                            new PairMap(),
                            new BitMatrix(MAX_WORDS));
            return latestGeneration;
        }
    }

    private HostKey hostKey(int host, List<ClaimGroup> groups, List<KeyedPart> sharedParts) {
        var ownGroups =
                groups.stream().filter(group -> onlyHostOf(group.observedParts()) == host).toList();
        return new HostKey(host, ownGroups, keys(sharedParts, host));
    }

    private List<ClaimCacheKey> keys(List<KeyedPart> parts, int host) {
        return parts.stream()
                .filter(keyedPart -> onlyHostOf(List.of(keyedPart.part)) == host)
                .map(KeyedPart::key)
                .toList();
    }

    /// Pairs each part of the state that the claims read with the function that computes its
    /// cache key.
    ///
    /// A host's key needs only the fields that the claims read, because the transition's id
    /// already determines the host's next state. Any other part is keyed by its entire value,
    /// because any field may affect its next value.
    private Stream<KeyedPart> keyedParts(ClaimGroup group) {
        var keys = group.keys();
        return IntStream.range(0, keys.size())
                .mapToObj(i -> {
                    var part = group.observedParts().get(i);
                    boolean readsOnlyHosts = slots(part).allMatch(slot -> slot < tables.hosts());
                    return new KeyedPart(
                            part, readsOnlyHosts ? keys.get(i) : new ClaimCacheKey.ByValue(part));
                });
    }

    private static IntStream slots(ObservedPart part) {
        return part.slots().stream().mapToInt(ObservedPart.SlotRef::slot);
    }

    /// Returns the index of a host if the given parts of the state consist of only that host's
    /// local state. Otherwise returns -1.
    private int onlyHostOf(List<ObservedPart> parts) {
        if (parts.stream().anyMatch(part -> part.slots().isEmpty())) {
            return -1;
        }
        var slots = parts.stream().flatMapToInt(StepCache::slots).distinct().toArray();
        return slots.length == 1 && slots[0] < tables.hosts() ? slots[0] : -1;
    }
}
