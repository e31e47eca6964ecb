package dev.ironwright.invariants.claims.packets;

import com.google.common.collect.ObjectArrays;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.ids.GrowingArray;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.PacketSet;

import java.util.List;
import java.util.Optional;

/// Caches the results of model code that takes a `Packets` component, for a pair of ids that
/// identifies its other inputs. A result stays valid for every set of packets in which the
/// searches of its evaluation have the same results. Reads take no lock.
final class SearchCache {

    /// The result of [#get] if the code reads the entire set, so that nothing is cached.
    static final int READS_ALL = -2;

    /// The number of results with different search results that are cached for a pair.
    private static final int MAX_RESULTS = 4;

    /// The number of results at which the cache is cleared, if the heap is large enough.
    private static final int MAX_SIZE = 1 << 19;

    /// The heap per result. A result retains its functions and all that they capture.
    private static final int HEAP_PER_RESULT = 1 << 14;

    private static final long[] NO_REUSE_MASKS = {};

    private final long maxSize;
    private volatile Generation currentGeneration = new Generation();

    private static final class Generation {
        final PairMap ids = new PairMap();
        final GrowingArray<Entry> entries = new GrowingArray<>();
        int size;
    }

    /// The results for one pair of ids.
    private static final class Entry {
        volatile Result[] results = {};
        volatile boolean readsAll;

        /// The value that was found last, followed by a sufficient condition for it: for each
        /// word of packets, those that may be present, those that matter, and which of these
        /// are.
        volatile long[] reuseMasks = NO_REUSE_MASKS;
    }

    private record Result(List<PacketQuery> queries, int value) {}

    SearchCache(Optimizations mode) {
        maxSize =
                mode.isEager()
                        ? 32
                        : Math.min(MAX_SIZE, Runtime.getRuntime().maxMemory() / HEAP_PER_RESULT);
    }

    /// Returns a cached value, [PairMap#ABSENT] or [#READS_ALL].
    int get(int firstId, int secondId, PacketSet packetsInFlight) {
        var generation = currentGeneration;
        int id = generation.ids.get(firstId, secondId);
        if (id == PairMap.ABSENT) {
            return id;
        }
        var entry = generation.entries.get(id);
        var reuseMasks = entry.reuseMasks;
        if (matchesReuseMasks(reuseMasks, packetsInFlight)) {
            return (int) reuseMasks[0];
        }
        return entry.readsAll ? READS_ALL : findResult(entry, packetsInFlight);
    }

    private static boolean matchesReuseMasks(long[] reuseMasks, PacketSet packetsInFlight) {
        if (reuseMasks.length != 1 + 3 * packetsInFlight.words() || packetsInFlight.listed() > 0) {
            return false;
        }
        long differences = 0;
        for (int i = 0; i < packetsInFlight.words(); i++) {
            long presentMask = packetsInFlight.word(i);
            differences |=
                    presentMask & ~reuseMasks[1 + 3 * i]
                            | presentMask & reuseMasks[2 + 3 * i] ^ reuseMasks[3 + 3 * i];
        }
        return differences == 0;
    }

    private static int findResult(Entry entry, PacketSet packetsInFlight) {
        for (var result : entry.results) {
            if (hasSameResults(result, packetsInFlight)) {
                entry.reuseMasks =
                        packetsInFlight.listed() > 0
                                ? NO_REUSE_MASKS
                                : buildReuseMasks(result, packetsInFlight);
                return result.value;
            }
        }
        return PairMap.ABSENT;
    }

    private static boolean hasSameResults(Result result, PacketSet packetsInFlight) {
        for (var query : result.queries) {
            if (!query.hasSameResult(packetsInFlight)) {
                return false;
            }
        }
        return true;
    }

    /// Builds bit masks for a fast test of whether a cached result applies to another set of
    /// in-flight packets. It applies if the result's queries have already tested every packet
    /// of that set, and exactly the same packets match.
    private static long[] buildReuseMasks(Result result, PacketSet packetsInFlight) {
        var reuseMasks = new long[1 + 3 * packetsInFlight.words()];
        reuseMasks[0] = result.value;
        for (int i = 0; i < packetsInFlight.words(); i++) {
            long testedMask = -1;
            long matchingMask = 0;
            for (var query : result.queries) {
                // In this order, a concurrent test can only add packets to the second mask.
                testedMask &= query.tested(i);
                matchingMask |= query.matching(i);
            }
            reuseMasks[1 + 3 * i] = testedMask;
            reuseMasks[2 + 3 * i] = matchingMask;
            reuseMasks[3 + 3 * i] = packetsInFlight.word(i) & matchingMask;
        }
        return reuseMasks;
    }

    /// Stores the result of an evaluation.
    ///
    /// @param queries the result of [SearchedPackets#finish]
    /// @return false if the pair now counts as reading the entire set
    synchronized boolean put(
            int firstId, int secondId, Optional<List<PacketQuery>> queries, int value) {
        assert value >= 0 : "negative values would be taken for ABSENT or READS_ALL";
        if (currentGeneration.size++ >= maxSize) {
            currentGeneration = new Generation();
        }
        int id = currentGeneration.ids.get(firstId, secondId);
        if (id == PairMap.ABSENT) {
            id = currentGeneration.entries.add(new Entry());
            currentGeneration.ids.put(firstId, secondId, id);
        }
        var entry = currentGeneration.entries.get(id);
        if (queries.isEmpty() || entry.readsAll || entry.results.length == MAX_RESULTS) {
            entry.readsAll = true;
            entry.results = new Result[0];
            return false;
        }
        entry.results = ObjectArrays.concat(new Result(queries.get(), value), entry.results);
        return true;
    }
}
