package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CacheSettings;
import dev.ironwright.invariants.claims.ChangedPart;
import dev.ironwright.invariants.claims.ClaimCache;
import dev.ironwright.invariants.claims.HitRate;
import dev.ironwright.invariants.claims.ObservedPart;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// Chooses the cache keys of a [ClaimGroup]: entire values at first, then only the fields
/// that its claims read, if the hit rate is low.
///
/// Incremental checking relies on earlier results, so the switch replays all earlier
/// evaluations to record their reads too.
final class GroupCachePolicy {

    /// The number of evaluations after which read tracking is kept or abandoned.
    private static final int TRIAL_EVALUATIONS = 1 << 11;

    /// The ratio of lookups to evaluations above which the cache counts as effective.
    private static final int GOOD_HIT_RATIO = 64;

    /// Claims over two values are cheaper to evaluate for up to this many pairs than to
    /// track.
    private static final int MAX_UNTRACKED_PAIRS = 1 << 18;

    /// The ratio below which evaluating without the cache, and so without the lock, is
    /// faster.
    private static final int MIN_HIT_RATIO = 4;

    /// The number of entries at which the cache is cleared.
    private static final int MAX_ENTRIES = 1 << 20;

    /// The longest state vector that is retained for replay.
    private static final int MAX_STATE_WIDTH = 1 << 12;

    private final Tables tables;
    private final List<ObservedPart> parts;
    private final GroupTuples tuples;
    private final CacheContext context;
    private final List<Evaluation> evaluationsToReplay = new ArrayList<>();
    private @Nullable GroupReadTracker activeTracker;
    private boolean trackingRuledOut;
    private final boolean readsPredecessor;

    /// The slots of the two values that the claims read; empty if they read more.
    private final int[] pairSlots;

    /// The number of cache misses at which read tracking is considered next.
    private int trackingThreshold;

    /// The number of leading slots of a state that the claims can read.
    private final int slotsRead;

    private volatile boolean isCountingLookups;
    private int evaluations;
    private int lookups;
    private final HitRate hitRate;
    private volatile GroupResultCache cache;

    /// The arguments and result of a claim evaluation, retained for replay with read
    /// tracking.
    @SuppressWarnings("ArrayRecordComponent")
    private record Evaluation(
            int partIndex, int element, int[] before, int[] state, boolean holds) {}

    /// @param parts the observed parts, followed by the source of witness candidates

    GroupCachePolicy(
            Tables tables, List<ObservedPart> parts, GroupTuples tuples, CacheContext context) {
        this.tables = tables;
        this.parts = parts;
        this.tuples = tuples;
        this.context = context;
        hitRate = new HitRate(tables.optimizations(), MIN_HIT_RATIO);
        readsPredecessor = parts.stream().anyMatch(ChangedPart.class::isInstance);
        trackingRuledOut =
                !context.settings().uses(ClaimCache.READ_TRACKING)
                        || tables.width() > MAX_STATE_WIDTH
                        || parts.stream().mapToInt(GroupCachePolicy::slotCount).sum() < 2;
        boolean readsChannels = parts.stream().anyMatch(part -> part.slots().isEmpty());
        var slots =
                parts.stream()
                        .flatMap(part -> part.slots().stream())
                        .mapToInt(ObservedPart.SlotRef::slot)
                        .toArray();
        boolean isPair =
                !readsChannels
                        && slots.length == 2
                        && IntStream.of(slots).allMatch(slot -> slot <= tables.ghostSlot());
        trackingThreshold = context.settings().trackingThreshold();
        pairSlots =
                isPair && trackingThreshold == CacheSettings.DEFAULT_TRACKING_THRESHOLD
                        ? slots
                        : new int[0];
        slotsRead = readsChannels ? tables.width() : tables.firstChannelSlot();
        cache = newCacheByValues();
    }

    private static int slotCount(ObservedPart part) {
        return Math.max(1, part.slots().size());
    }

    private GroupResultCache newCacheByValues() {
        return new GroupResultCache(
                tables, parts.stream().<ClaimCacheKey>map(ClaimCacheKey.ByValue::new).toList());
    }

    GroupResultCache cache() {
        return cache;
    }

    /// Returns true if the cache is keyed by the fields that claims read.
    boolean tracksReads() {
        return activeTracker != null;
    }

    /// Counts a cache lookup. Not synchronized, because an approximate count is sufficient.
    void countLookup() {
        hitRate.countLookup();
        if (isCountingLookups) {
            lookups++;
        }
    }

    /// Returns true if the cache misses too often, and read tracking does not help.
    boolean isUseless() {
        return hitRate.isLow();
    }

    private void startCounting() {
        evaluations = 0;
        lookups = 0;
        isCountingLookups = true;
    }

    /// Records an evaluation after a cache miss.
    void recordEvaluation(int partIndex, int element, int[] before, int[] state, boolean holds) {
        assert Thread.holdsLock(tables);
        evaluations++;
        if (activeTracker != null) {
            reviewTracking(activeTracker);
        } else if (!trackingRuledOut) {
            var stateCopy = Arrays.copyOf(state, slotsRead);
            evaluationsToReplay.add(
                    new Evaluation(
                            partIndex,
                            element,
                            readsPredecessor ? Arrays.copyOf(before, slotsRead) : stateCopy,
                            stateCopy,
                            holds));
            if (evaluationsToReplay.size() == trackingThreshold / 2 && hasFewPairs()) {
                trackingThreshold *= 2;
            } else if (evaluationsToReplay.size() == trackingThreshold / 2) {
                startCounting();
            } else if (evaluationsToReplay.size() >= trackingThreshold) {
                startTrackingIfUseful();
            }
        } else if (!tuples.hasListener()) {
            hitRate.countMiss();
        }
        if (cache.size() >= tables.optimizations().threshold(MAX_ENTRIES, 32)) {
            cache = new GroupResultCache(tables, cache.keys());
        }
    }

    private boolean hasFewPairs() {
        return pairSlots.length == 2
                && (long) tables.values(pairSlots[0]).size() * tables.values(pairSlots[1]).size()
                        <= MAX_UNTRACKED_PAIRS;
    }

    /// Starts tracking which fields the claims read, so that cache keys can omit all other
    /// fields. Does not start if the hit rate is already good, or if the symmetry check needs
    /// to observe every evaluation.
    private void startTrackingIfUseful() {
        isCountingLookups = false;
        trackingRuledOut =
                tuples.hasListener()
                        || lookups > GOOD_HIT_RATIO * evaluations
                                && !tables.optimizations().isEager();
        if (!trackingRuledOut) {
            var tracker = new GroupReadTracker(tables, context.instrumentedClaims(), parts);
            for (var it : evaluationsToReplay) {
                boolean holds =
                        tuples.replayWithTracking(
                                tracker, it.partIndex, it.element, it.before, it.state);
                tracker.abandonUnless(holds == it.holds);
            }
            activeTracker = tracker;
            if (tracker.isUsable()) {
                replaceCache(new GroupResultCache(tables, tracker.keys()));
            }
            startCounting();
            reviewTracking(tracker);
        }
        evaluationsToReplay.clear();
    }

    /// Replaces the result cache if a claim has read a field that the cache keys do not
    /// include. Reverts to keys over entire values if field-read tracking has failed or has
    /// not raised the hit rate.
    private void reviewTracking(GroupReadTracker tracker) {
        if (isCountingLookups
                && evaluations == tables.optimizations().threshold(TRIAL_EVALUATIONS, 64)) {
            isCountingLookups = false;
            trackingRuledOut = lookups < GOOD_HIT_RATIO / 2 * evaluations;
        }
        if (trackingRuledOut || !tracker.isUsable()) {
            trackingRuledOut = true;
            isCountingLookups = false;
            activeTracker = null;
            tuples.stopTracking();
            replaceCache(newCacheByValues());
        } else if (!tracker.isCoveredBy(cache.keys())) {
            replaceCache(new GroupResultCache(tables, tracker.keys()));
        }
        assert activeTracker == null
                        ? !cache.keyedByReads()
                        : activeTracker.isCoveredBy(cache.keys())
                : "the cache keys omit a field that a claim has read";
    }

    private void replaceCache(GroupResultCache newCache) {
        assert Thread.holdsLock(tables);
        cache = newCache;
        context.keysChanged();
    }
}
