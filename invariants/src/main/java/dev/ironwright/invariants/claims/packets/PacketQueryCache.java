package dev.ironwright.invariants.claims.packets;

import com.google.common.collect.ObjectArrays;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.ids.AppendOnlyArray;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.PacketSet;

import java.util.List;
import java.util.Optional;

/// Caches the results of model code that takes a `Packets` component, for a pair of ids that
/// identifies its other inputs. A result stays valid for every set of packets in which the
/// searches of its evaluation have the same results. Reads take no lock.
final class PacketQueryCache {

    /// The result of [#get] if the code reads the entire set, so that nothing is cached.
    static final int READS_ALL_PACKETS = -2;

    /// The number of results with different search results that are cached for a pair.
    private static final int MAX_RESULTS_PER_KEY = 4;

    /// The number of results at which the cache is cleared, if the heap is large enough.
    private static final int MAX_CACHED_RESULTS = 1 << 19;

    /// The heap per result. A result retains its functions and all that they capture.
    private static final int HEAP_BYTES_PER_RESULT = 1 << 14;

    private static final long[] NO_REUSE_MASKS = {};

    private final long maxCachedResults;
    private volatile CacheGeneration currentGeneration = new CacheGeneration();

    private static final class CacheGeneration {
        final PairMap entryIdsByKey = new PairMap();
        final AppendOnlyArray<CacheEntry> entries = new AppendOnlyArray<>();
        int resultCount;
    }

    /// The results for one pair of ids.
    private static final class CacheEntry {
        volatile CachedResult[] results = {};
        volatile boolean readsAllPackets;

        /// The value that was found last, followed by a sufficient condition for it: for each
        /// word of packets, those that may be present, those that matter, and which of these
        /// are.
        volatile long[] reuseMasks = NO_REUSE_MASKS;
    }

    private record CachedResult(List<PacketQuery> queries, int resultValue) {}

    PacketQueryCache(Optimizations optimizations) {
        maxCachedResults =
                optimizations.isEager()
                        ? 32
                        : Math.min(
                                MAX_CACHED_RESULTS,
                                Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_RESULT);
    }

    /// Returns a cached value, [PairMap#ABSENT] or [#READS_ALL_PACKETS].
    int get(int firstInputId, int secondInputId, PacketSet packetsInFlight) {
        var generation = currentGeneration;
        int entryId = generation.entryIdsByKey.get(firstInputId, secondInputId);
        if (entryId == PairMap.ABSENT) {
            return entryId;
        }
        var cacheEntry = generation.entries.get(entryId);
        var reuseMasks = cacheEntry.reuseMasks;
        if (matchesReuseMasks(reuseMasks, packetsInFlight)) {
            return (int) reuseMasks[0];
        }
        return cacheEntry.readsAllPackets
                ? READS_ALL_PACKETS
                : findResult(cacheEntry, packetsInFlight);
    }

    private static boolean matchesReuseMasks(long[] reuseMasks, PacketSet packetsInFlight) {
        if (reuseMasks.length != 1 + 3 * packetsInFlight.words() || packetsInFlight.listed() > 0) {
            return false;
        }
        long differingBits = 0;
        for (int i = 0; i < packetsInFlight.words(); i++) {
            long presentMask = packetsInFlight.word(i);
            differingBits |=
                    presentMask & ~reuseMasks[1 + 3 * i]
                            | presentMask & reuseMasks[2 + 3 * i] ^ reuseMasks[3 + 3 * i];
        }
        return differingBits == 0;
    }

    private static int findResult(CacheEntry cacheEntry, PacketSet packetsInFlight) {
        for (var cachedResult : cacheEntry.results) {
            if (queriesHaveSameResults(cachedResult, packetsInFlight)) {
                cacheEntry.reuseMasks =
                        packetsInFlight.listed() > 0
                                ? NO_REUSE_MASKS
                                : buildReuseMasks(cachedResult, packetsInFlight);
                return cachedResult.resultValue;
            }
        }
        return PairMap.ABSENT;
    }

    private static boolean queriesHaveSameResults(
            CachedResult cachedResult, PacketSet packetsInFlight) {
        for (var query : cachedResult.queries) {
            if (!query.hasSameResult(packetsInFlight)) {
                return false;
            }
        }
        return true;
    }

    /// Returns bit masks for quickly testing whether a cached claim result is valid for
    /// another set of in-flight packets. The result depends only on which packets match the
    /// claim's filters. It is valid if those filters have been applied to every packet of the
    /// other set, and match the same packets as in `packetsInFlight`.
    private static long[] buildReuseMasks(CachedResult cachedResult, PacketSet packetsInFlight) {
        var reuseMasks = new long[1 + 3 * packetsInFlight.words()];
        reuseMasks[0] = cachedResult.resultValue;
        for (int i = 0; i < packetsInFlight.words(); i++) {
            long testedMask = -1;
            long matchingMask = 0;
            for (var query : cachedResult.queries) {
                // In this order, a concurrent test can only add packets to the second mask.
                testedMask &= query.testedMask(i);
                matchingMask |= query.matchingMask(i);
            }
            reuseMasks[1 + 3 * i] = testedMask;
            reuseMasks[2 + 3 * i] = matchingMask;
            reuseMasks[3 + 3 * i] = packetsInFlight.word(i) & matchingMask;
        }
        return reuseMasks;
    }

    /// Stores the result of an evaluation.
    ///
    /// @param queries the result of [QueryRecordingPacketList#finishRecording]
    /// @return false if the pair now counts as reading the entire set
    synchronized boolean put(
            int firstInputId,
            int secondInputId,
            Optional<List<PacketQuery>> queries,
            int resultValue) {
        assert resultValue >= 0 : "negative values would be taken for ABSENT or READS_ALL";
        if (currentGeneration.resultCount++ >= maxCachedResults) {
            currentGeneration = new CacheGeneration();
        }
        int entryId = currentGeneration.entryIdsByKey.get(firstInputId, secondInputId);
        if (entryId == PairMap.ABSENT) {
            entryId = currentGeneration.entries.add(new CacheEntry());
            currentGeneration.entryIdsByKey.put(firstInputId, secondInputId, entryId);
        }
        var cacheEntry = currentGeneration.entries.get(entryId);
        if (queries.isEmpty()
                || cacheEntry.readsAllPackets
                || cacheEntry.results.length == MAX_RESULTS_PER_KEY) {
            cacheEntry.readsAllPackets = true;
            cacheEntry.results = new CachedResult[0];
            return false;
        }
        cacheEntry.results =
                ObjectArrays.concat(
                        new CachedResult(queries.get(), resultValue), cacheEntry.results);
        return true;
    }
}
