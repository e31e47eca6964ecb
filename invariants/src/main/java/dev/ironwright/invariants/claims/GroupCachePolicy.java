package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// Chooses the cache keys of a [ClaimGroup]: entire values at first, then only the fields that
/// its claims read, if the hit rate is low.
///
/// Incremental checking relies on earlier results, so the switch replays all earlier
/// evaluations to record their reads too.
final class GroupCachePolicy {

    /// The number of evaluations after which read tracking is kept or abandoned.
    private static final int TRIAL = 1 << 11;

    /// The ratio of lookups to evaluations above which the cache counts as effective.
    private static final int GOOD_HIT_RATIO = 64;

    /// Claims over two values are cheaper to evaluate for up to this many pairs than to track.
    private static final int FEW_PAIRS = 1 << 18;

    /// The ratio below which evaluating without the cache, and so without the lock, is faster.
    private static final int MIN_HIT_RATIO = 4;

    /// The number of entries at which the cache is cleared.
    private static final int MAX_ENTRIES = 1 << 20;

    /// The longest state vector that is retained for replay.
    private static final int MAX_STATE_WIDTH = 1 << 12;

    private final Tables tables;
    private final List<ObservedPart> places;
    private final GroupTuples tuples;
    private final ObservedParts source;
    private final List<Evaluation> evaluated = new ArrayList<>();
    private @Nullable GroupReadTracker reading;
    private boolean unreadable;
    private final boolean aboutSteps;

    /// The slots of the two values that the claims read; empty if they read more.
    private final int[] pair;

    /// The number of cache misses at which read tracking is considered next.
    private int many;

    /// The number of leading slots of a state that the claims can read.
    private final int slotsRead;

    private volatile boolean counting;
    private int evaluations;
    private int lookups;
    private final HitRate hits;
    private volatile GroupResultCache verdicts;

    /// The arguments and result of a claim evaluation, retained for replay with read tracking.
    @SuppressWarnings("ArrayRecordComponent")
    private record Evaluation(int place, int element, int[] before, int[] state, boolean holds) {}

    /// @param places the observed parts, followed by the source of witness candidates
    /// @param source the registry that created the parts
    GroupCachePolicy(
            Tables tables, List<ObservedPart> places, GroupTuples tuples, ObservedParts source) {
        this.tables = tables;
        this.places = places;
        this.tuples = tuples;
        this.source = source;
        hits = new HitRate(tables.optimizations(), MIN_HIT_RATIO);
        aboutSteps = places.stream().anyMatch(ChangedPart.class::isInstance);
        unreadable =
                !source.settings().uses(ClaimCache.READ_TRACKING) || tables.width() > MAX_STATE_WIDTH
                        || places.stream().mapToInt(GroupCachePolicy::values).sum() < 2;
        boolean readsChannels = places.stream().anyMatch(part -> part.madeOf().isEmpty());
        var slots =
                places.stream()
                        .flatMap(part -> part.madeOf().stream())
                        .mapToInt(ObservedPart.Part::slot)
                        .toArray();
        boolean isPair =
                !readsChannels
                        && slots.length == 2
                        && IntStream.of(slots).allMatch(slot -> slot <= tables.ghostSlot());
        many = source.settings().trackingThreshold();
        pair = isPair && many == CacheSettings.DEFAULT_TRACKING_THRESHOLD ? slots : new int[0];
        slotsRead = readsChannels ? tables.width() : tables.firstChannelSlot();
        verdicts = byViews();
    }

    private static int values(ObservedPart part) {
        return Math.max(1, part.madeOf().size());
    }

    private GroupResultCache byViews() {
        return new GroupResultCache(
                tables, places.stream().<ClaimCacheKey>map(ClaimCacheKey.Everything::new).toList());
    }

    GroupResultCache verdicts() {
        return verdicts;
    }

    /// Returns true if the cache is keyed by the fields that claims read.
    boolean tracksReads() {
        return reading != null;
    }

    /// Counts a cache lookup. Not synchronized, because an approximate count is sufficient.
    void countLookup() {
        hits.countLookup();
        if (counting) {
            lookups++;
        }
    }

    /// Returns true if the cache misses too often, and read tracking does not help.
    boolean isUseless() {
        return hits.isLow();
    }

    private void startCounting() {
        evaluations = 0;
        lookups = 0;
        counting = true;
    }

    /// Records an evaluation after a cache miss. Callers must hold the lock on the tables.
    void recordEvaluation(int place, int element, int[] before, int[] state, boolean holds) {
        evaluations++;
        if (reading != null) {
            reviewTracking(reading);
        } else if (!unreadable) {
            var now = Arrays.copyOf(state, slotsRead);
            evaluated.add(
                    new Evaluation(
                            place,
                            element,
                            aboutSteps ? Arrays.copyOf(before, slotsRead) : now,
                            now,
                            holds));
            if (evaluated.size() == many / 2 && hasFewPairs()) {
                many *= 2;
            } else if (evaluated.size() == many / 2) {
                startCounting();
            } else if (evaluated.size() >= many) {
                startTrackingIfUseful();
            }
        } else if (!tuples.hasListener()) {
            hits.countMiss();
        }
        if (verdicts.size() >= tables.optimizations().threshold(MAX_ENTRIES, 32)) {
            verdicts = new GroupResultCache(tables, verdicts.keys());
        }
    }

    private boolean hasFewPairs() {
        return pair.length == 2
                && (long) tables.values(pair[0]).size() * tables.values(pair[1]).size()
                        <= FEW_PAIRS;
    }

    /// Starts read tracking, unless the cache is effective or symmetry validation needs all
    /// tuples.
    private void startTrackingIfUseful() {
        counting = false;
        unreadable =
                tuples.hasListener()
                        || lookups > GOOD_HIT_RATIO * evaluations
                                && !tables.optimizations().isEager();
        if (!unreadable) {
            var reader = new GroupReadTracker(tables, source.readClaims(), places);
            for (var it : evaluated) {
                boolean holds =
                        tuples.replayWithTracking(
                                reader, it.place, it.element, it.before, it.state);
                reader.expect(holds == it.holds);
            }
            reading = reader;
            if (reader.isPossible()) {
                replaceCache(new GroupResultCache(tables, reader.keys()));
            }
            startCounting();
            reviewTracking(reader);
        }
        evaluated.clear();
    }

    /// Clears the cache if its keys omit a newly read field, and stops tracking if it does not
    /// help.
    private void reviewTracking(GroupReadTracker now) {
        if (counting && evaluations == tables.optimizations().threshold(TRIAL, 64)) {
            counting = false;
            unreadable = lookups < GOOD_HIT_RATIO / 2 * evaluations;
        }
        if (unreadable || !now.isPossible()) {
            unreadable = true;
            counting = false;
            reading = null;
            tuples.stopTracking();
            replaceCache(byViews());
        } else if (!now.isCoveredBy(verdicts.keys())) {
            replaceCache(new GroupResultCache(tables, now.keys()));
        }
    }

    private void replaceCache(GroupResultCache next) {
        verdicts = next;
        source.keysChanged();
    }
}
