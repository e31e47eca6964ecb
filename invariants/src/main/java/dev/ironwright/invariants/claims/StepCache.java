package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Tables;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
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
final class StepCache {

    private static final VarHandle SEEN = MethodHandles.arrayElementVarHandle(int[].class);

    /// The capacity in 64-bit words. Steps that do not fit are checked again each time.
    private static final int MAX_WORDS = 1 << 22;

    /// The column for a stuttering step; events start at column 1.
    private static final int STUTTER = 0;

    /// With fewer lookups for each new entry, the cache costs more than it saves.
    private static final int MIN_LOOKUPS_PER_ENTRY = 2;

    private final Tables tables;
    private final ObservedParts places;
    private final ClaimTable claims;
    private final RefinementTable[] refinements;
    private final HitRate hits;
    private volatile Contexts now;

    /// One generation of the step cache, valid until claims read new fields or message types.
    ///
    /// @param first the smallest context id; smaller ids belong to earlier generations
    /// @param others the key functions of the parts that are not single hosts
    /// @param holds the pairs of context and event that passed
    private record Contexts(
            int keyVersion,
            int kinds,
            int first,
            List<SeenHost> hosts,
            List<ClaimCacheKey> others,
            PairMap folds,
            BitMatrix holds) {}

    StepCache(
            Tables tables, ObservedParts places, ClaimTable claims, RefinementTable[] refinements) {
        this.tables = tables;
        this.places = places;
        this.claims = claims;
        this.refinements = refinements;
        hits = new HitRate(tables.optimizations(), MIN_LOOKUPS_PER_ENTRY);
        now =
                new Contexts(
                        -1, -1, 0, List.of(), List.of(), new PairMap(), new BitMatrix(MAX_WORDS));
    }

    /// A part of the state and its cache key function.
    private record Seen(ObservedPart place, ClaimCacheKey key) {}

    /// Computes the contribution of one host's state to the key of the step cache.
    private static final class SeenHost {
        final int host;

        /// The groups that read only this host.
        final List<ClaimGroup> own;

        final List<ClaimCacheKey> keys;
        private final Map<List<Integer>, Integer> ids = new HashMap<>();

        /// For each host state, its key plus 1; 0 until `own` is known to hold there.
        private volatile int[] seen = new int[64];

        SeenHost(int host, List<ClaimGroup> own, List<ClaimCacheKey> keys) {
            this.host = host;
            this.own = own;
            this.keys = keys;
        }

        /// Returns the key, or [PairMap#ABSENT] if it has not been computed.
        int of(int[] state) {
            int id = state[host];
            var known = seen;
            return id < known.length ? (int) SEEN.getAcquire(known, id) - 1 : PairMap.ABSENT;
        }

        /// Callers must hold the lock on the tables.
        int computeKey(int[] state) {
            if (!own.stream().allMatch(group -> group.holdsWhenStuttering(state))) {
                return PairMap.ABSENT;
            }
            var all = keys.stream().map(key -> key.of(state, state)).toList();
            int found = ids.computeIfAbsent(all, _ -> ids.size());
            int id = state[host];
            if (id >= seen.length) {
                seen = Arrays.copyOf(seen, Math.max(2 * seen.length, id + 1));
            }
            SEEN.setRelease(seen, id, found + 1);
            return found;
        }
    }

    /// Returns the context of steps from this state, or [Monitor#NONE] if it is not yet known.
    int of(int[] state) {
        if (hits.isLow()) {
            return Monitor.NONE;
        }
        hits.countLookup();
        var contexts = current();
        int folded = 0;
        for (var host : contexts.hosts) {
            int seen = host.of(state);
            if (seen == PairMap.ABSENT) {
                seen = computeKey(host, state);
                if (seen == PairMap.ABSENT) {
                    return Monitor.NONE;
                }
            }
            folded = fold(contexts, folded, seen);
        }
        for (var key : contexts.others) {
            folded = fold(contexts, folded, key.of(state, state));
        }
        for (var refinement : refinements) {
            folded = fold(contexts, folded, refinement.view(state));
        }
        return contexts.first + folded;
    }

    private int computeKey(SeenHost host, int[] state) {
        synchronized (tables) {
            return host.computeKey(state);
        }
    }

    private int fold(Contexts contexts, int folded, int seen) {
        int known = contexts.folds.get(folded, seen);
        if (known != PairMap.ABSENT) {
            return known;
        }
        synchronized (tables) {
            known = contexts.folds.get(folded, seen);
            if (known == PairMap.ABSENT) {
                known = contexts.folds.size();
                contexts.folds.put(folded, seen, known);
                hits.countMiss();
            }
            return known;
        }
    }

    /// Returns true if all claims are known to hold for a stuttering step.
    boolean holdsWhenStuttering(int context, int[] state) {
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
    long[] knownToHold(int context) {
        var contexts = now;
        return context >= contexts.first
                ? contexts.holds.row(context - contexts.first)
                : Monitor.NO_EVENTS;
    }

    /// Records that the event satisfies all claims in this context.
    void recordPass(int context, int event) {
        put(context, event + 1);
    }

    private boolean contains(int context, int event) {
        var contexts = now;
        return context >= contexts.first && contexts.holds.has(context - contexts.first, event);
    }

    private void put(int context, int event) {
        synchronized (tables) {
            var contexts = now;
            if (isCurrent(contexts) && context >= contexts.first) {
                contexts.holds.add(context - contexts.first, event);
            }
        }
    }

    private boolean isCurrent(Contexts contexts) {
        return contexts.keyVersion == places.keyVersion() && contexts.kinds == tables.kinds();
    }

    private Contexts current() {
        var contexts = now;
        return isCurrent(contexts) ? contexts : renew();
    }

    private Contexts renew() {
        synchronized (tables) {
            var old = now;
            if (isCurrent(old)) {
                return old;
            }
            int keyVersion = places.keyVersion();
            int kinds = tables.kinds();
            var groups = claims.groups();
            var together =
                    groups.stream()
                            .filter(group -> hostOf(group.observedParts()) < 0)
                            .flatMap(this::seenBy)
                            .distinct()
                            .toList();
            now =
                    new Contexts(
                            keyVersion,
                            kinds,
                            old.first + old.folds.size() + 1,
                            IntStream.range(0, tables.hosts())
                                    .mapToObj(host -> seenHost(host, groups, together))
                                    .toList(),
                            keys(together, -1),
                            new PairMap(),
                            new BitMatrix(MAX_WORDS));
            return now;
        }
    }

    private SeenHost seenHost(int host, List<ClaimGroup> groups, List<Seen> together) {
        var own = groups.stream().filter(group -> hostOf(group.observedParts()) == host).toList();
        return new SeenHost(host, own, keys(together, host));
    }

    private List<ClaimCacheKey> keys(List<Seen> some, int host) {
        return some.stream()
                .filter(seen -> hostOf(List.of(seen.place)) == host)
                .map(Seen::key)
                .toList();
    }

    /// Returns a group's key functions. The event determines a host's next state, so the fields
    /// read suffice for hosts. The next ghost state depends on the entire previous one.
    private Stream<Seen> seenBy(ClaimGroup group) {
        var keys = group.keys();
        return IntStream.range(0, keys.size())
                .mapToObj(i -> {
                    var place = group.observedParts().get(i);
                    boolean hosts = slots(place).allMatch(slot -> slot < tables.hosts());
                    return new Seen(
                            place, hosts ? keys.get(i) : new ClaimCacheKey.Everything(place));
                });
    }

    private static IntStream slots(ObservedPart place) {
        return place.madeOf().stream().mapToInt(ObservedPart.Part::slot);
    }

    /// Returns the host if these parts read one host and nothing else, otherwise -1.
    private int hostOf(List<ObservedPart> some) {
        if (some.stream().anyMatch(place -> place.madeOf().isEmpty())) {
            return -1;
        }
        var slots = some.stream().flatMapToInt(StepCache::slots).distinct().toArray();
        return slots.length == 1 && slots[0] < tables.hosts() ? slots[0] : -1;
    }
}
