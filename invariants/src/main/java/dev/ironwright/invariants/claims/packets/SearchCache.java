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

    private static final long[] NO_SUMMARY = {};

    private final long maxSize;
    private volatile Generation current = new Generation();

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
        volatile long[] summary = NO_SUMMARY;
    }

    private record Result(List<PacketQuery> queries, int value) {}

    SearchCache(Optimizations mode) {
        maxSize =
                mode.isEager()
                        ? 32
                        : Math.min(MAX_SIZE, Runtime.getRuntime().maxMemory() / HEAP_PER_RESULT);
    }

    /// Returns a cached value, [PairMap#ABSENT] or [#READS_ALL].
    int get(int firstId, int secondId, PacketSet inFlight) {
        var generation = current;
        int id = generation.ids.get(firstId, secondId);
        if (id == PairMap.ABSENT) {
            return id;
        }
        var entry = generation.entries.get(id);
        var summary = entry.summary;
        if (applies(summary, inFlight)) {
            return (int) summary[0];
        }
        return entry.readsAll ? READS_ALL : findResult(entry, inFlight);
    }

    private static boolean applies(long[] summary, PacketSet inFlight) {
        if (summary.length != 1 + 3 * inFlight.words() || inFlight.listed() > 0) {
            return false;
        }
        long differences = 0;
        for (int i = 0; i < inFlight.words(); i++) {
            long present = inFlight.word(i);
            differences |=
                    present & ~summary[1 + 3 * i]
                            | present & summary[2 + 3 * i] ^ summary[3 + 3 * i];
        }
        return differences == 0;
    }

    private static int findResult(Entry entry, PacketSet inFlight) {
        for (var result : entry.results) {
            if (hasSameResults(result, inFlight)) {
                entry.summary = inFlight.listed() > 0 ? NO_SUMMARY : summary(result, inFlight);
                return result.value;
            }
        }
        return PairMap.ABSENT;
    }

    private static boolean hasSameResults(Result result, PacketSet inFlight) {
        for (var query : result.queries) {
            if (!query.hasSameResult(inFlight)) {
                return false;
            }
        }
        return true;
    }

    /// Builds the bit masks with which a result is reused quickly. It remains valid for any
    /// set of packets that have all been tested, and of which exactly the same ones match.
    private static long[] summary(Result result, PacketSet inFlight) {
        var summary = new long[1 + 3 * inFlight.words()];
        summary[0] = result.value;
        for (int i = 0; i < inFlight.words(); i++) {
            long tested = -1;
            long matching = 0;
            for (var query : result.queries) {
                // In this order, a concurrent test can only add packets to the second mask.
                tested &= query.tested(i);
                matching |= query.matching(i);
            }
            summary[1 + 3 * i] = tested;
            summary[2 + 3 * i] = matching;
            summary[3 + 3 * i] = inFlight.word(i) & matching;
        }
        return summary;
    }

    /// Stores the result of an evaluation.
    ///
    /// @param queries the result of [SearchedPackets#finish]
    /// @return false if the pair now counts as reading the entire set
    synchronized boolean put(
            int firstId, int secondId, Optional<List<PacketQuery>> queries, int value) {
        assert value >= 0 : "negative values would be taken for ABSENT or READS_ALL";
        if (current.size++ >= maxSize) {
            current = new Generation();
        }
        int id = current.ids.get(firstId, secondId);
        if (id == PairMap.ABSENT) {
            id = current.entries.add(new Entry());
            current.ids.put(firstId, secondId, id);
        }
        var entry = current.entries.get(id);
        if (queries.isEmpty() || entry.readsAll || entry.results.length == MAX_RESULTS) {
            entry.readsAll = true;
            entry.results = new Result[0];
            return false;
        }
        entry.results = ObjectArrays.concat(new Result(queries.get(), value), entry.results);
        return true;
    }
}
