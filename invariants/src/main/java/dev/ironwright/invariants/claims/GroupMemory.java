package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.tables.Tables;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Chooses the cache keys of a [ClaimGroup]: entire values at first, then only the fields that
/// its claims read, if the hit rate is low.
///
/// Incremental checking relies on earlier results, so the switch replays all earlier
/// evaluations to record their reads too.
final class GroupMemory {

    /// The number of evaluations after which read tracking is kept or abandoned.
    private static final int TRIAL = 1 << 11;

    /// The ratio of lookups to evaluations above which the cache counts as effective.
    private static final int GOOD_HIT_RATIO = 64;

    /// The number of entries at which the cache is cleared.
    private static final int MAX_ENTRIES = 1 << 20;

    /// The longest state vector that is retained for replay.
    private static final int MAX_STATE_WIDTH = 1 << 12;

    private final Tables tables;
    private final List<ObservedPart> places;
    private final GroupTuples tuples;
    private final Places source;
    private final List<Evaluation> evaluated = new ArrayList<>();
    private @Nullable GroupReading reading;
    private boolean unreadable;
    private final boolean aboutSteps;
    private volatile boolean counting;
    private int evaluations;
    private int lookups;
    private volatile GroupVerdicts verdicts;

    /// The arguments and result of a claim evaluation, retained for replay with read tracking.
    @SuppressWarnings("ArrayRecordComponent")
    private record Evaluation(int place, int element, int[] before, int[] state, boolean holds) {}

    /// @param places the observed parts, followed by the source of witness candidates
    /// @param source the registry that created the parts
    GroupMemory(Tables tables, List<ObservedPart> places, GroupTuples tuples, Places source) {
        this.tables = tables;
        this.places = places;
        this.tuples = tuples;
        this.source = source;
        aboutSteps = places.stream().anyMatch(ChangedPlace.class::isInstance);
        unreadable =
                tables.width() > MAX_STATE_WIDTH
                        || places.stream().mapToInt(GroupMemory::values).sum() < 2;
        verdicts = byViews();
    }

    private static int values(ObservedPart part) {
        return Math.max(1, part.madeOf().size());
    }

    private GroupVerdicts byViews() {
        return new GroupVerdicts(
                tables, places.stream().<ClaimView>map(ClaimView.Everything::new).toList());
    }

    GroupVerdicts verdicts() {
        return verdicts;
    }

    /// Returns true if the cache is keyed by the fields that claims read.
    boolean tracksReads() {
        return reading != null;
    }

    /// Counts a cache lookup. Not synchronized, because an approximate count is sufficient.
    void countLookup() {
        if (counting) {
            lookups++;
        }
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
            var now = state.clone();
            evaluated.add(
                    new Evaluation(place, element, aboutSteps ? before.clone() : now, now, holds));
            if (evaluated.size() == source.many() / 2) {
                startCounting();
            } else if (evaluated.size() >= source.many()) {
                startTrackingIfUseful();
            }
        }
        if (verdicts.size() >= tables.optimizations().threshold(MAX_ENTRIES, 32)) {
            verdicts = new GroupVerdicts(tables, verdicts.keys());
        }
    }

    /// Starts read tracking, unless the cache is effective or symmetry validation needs all
    /// tuples.
    private void startTrackingIfUseful() {
        counting = false;
        unreadable =
                tuples.hasListener()
                        || lookups > GOOD_HIT_RATIO * evaluations
                                && tables.optimizations() != Optimizations.EAGER;
        if (!unreadable) {
            var reader = new GroupReading(tables, source.readClaims(), places);
            for (var it : evaluated) {
                boolean holds =
                        tuples.replayWithTracking(
                                reader, it.place, it.element, it.before, it.state);
                reader.expect(holds == it.holds);
            }
            reading = reader;
            if (reader.isPossible()) {
                replaceCache(new GroupVerdicts(tables, reader.keys()));
            }
            startCounting();
            reviewTracking(reader);
        }
        evaluated.clear();
    }

    /// Clears the cache if its keys omit a newly read field, and stops tracking if it does not
    /// help.
    private void reviewTracking(GroupReading now) {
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
            replaceCache(new GroupVerdicts(tables, now.keys()));
        }
    }

    private void replaceCache(GroupVerdicts next) {
        verdicts = next;
        source.keysChanged();
    }
}
