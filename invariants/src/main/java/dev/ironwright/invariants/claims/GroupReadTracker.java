package dev.ironwright.invariants.claims;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.reading.ReadSet;
import dev.ironwright.invariants.reading.ReadTracker;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Refinement;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Records which fields the claims of a [ClaimGroup] read, by repeating each evaluation on
/// instrumented copies of the model's classes.
///
/// Claims are pure, so values that agree in those fields give the same result. Callers must
/// hold the lock on the tables.
final class GroupReadTracker {

    private final Tables tables;
    private final InstrumentedClaims claims;
    private final ReadTracker readings;
    private final List<PartReads> places = new ArrayList<>();
    private boolean possible = true;

    /// The fields read so far from one part of the state.
    private static final class PartReads {
        final ObservedPart part;

        /// The index under which [ReadTracker] tracks the first value of this part.
        final int first;

        final List<ReadSet> read = new ArrayList<>();
        boolean compared;

        PartReads(ObservedPart part, int first, ReadTracker readings) {
            this.part = part;
            this.first = first;
            part.madeOf().forEach(_ -> read.add(readings.nothing()));
        }
    }

    /// @param places the observed parts, followed by the source of witness candidates
    GroupReadTracker(Tables tables, InstrumentedClaims claims, List<ObservedPart> places) {
        this.tables = tables;
        this.claims = claims;
        readings = claims.readings();
        int first = 0;
        for (var part : places) {
            this.places.add(new PartReads(part, first, readings));
            first += part.madeOf().size();
        }
    }

    /// Returns false if read tracking has failed for any claim.
    boolean isPossible() {
        return possible;
    }

    /// Returns true if the instrumented claim fails for some tuple of these values.
    ///
    /// @param placeOf the index of the part that each state-dependent component ranges over
    boolean fails(
            ClaimEvaluator evaluator,
            ImmutableIntArray placeOf,
            List<List<?>> values,
            List<?> candidates) {
        return record(
                placeOf,
                values,
                copies -> {
                    var chosen =
                            candidates.isEmpty()
                                    ? candidates
                                    : watched(candidates, places.getLast());
                    return claims.copyOf(evaluator).firstFailure(copies, chosen).isPresent();
                });
    }

    /// Records the reads of a refinement's abstraction function, including the records that
    /// become part of its result.
    void abstracts(ClaimEvaluator evaluator, List<List<?>> values) {
        var _ =
                record(
                        ImmutableIntArray.copyOf(IntStream.range(0, values.size())),
                        values,
                        copies -> {
                            var copy = claims.copyOf(evaluator);
                            var refinement = (Refinement<?>) copy.only(copies);
                            readings.readEntirely(
                                    copy.answer(
                                            refinement, "abstraction", refinement::abstraction));
                            return true;
                        });
    }

    private boolean record(
            ImmutableIntArray placeOf, List<List<?>> values, Predicate<List<List<?>>> code) {
        if (!possible) {
            return false;
        }
        try {
            readings.begin();
            var copies = new ArrayList<List<?>>();
            for (int i = 0; i < values.size(); i++) {
                copies.add(watched(values.get(i), places.get(placeOf.get(i))));
            }
            boolean result = code.test(copies);
            places.forEach(this::collectReads);
            expect(readings.isComplete());
            return result;
        } catch (RuntimeException | LinkageError | StackOverflowError | AssertionError _) {
            possible = false;
            return false;
        }
    }

    /// Abandons read tracking if the condition is false.
    void expect(boolean same) {
        possible &= same;
    }

    private List<?> watched(List<?> values, PartReads seen) {
        if (seen.read.isEmpty()) {
            return readings.copies(values);
        }
        var next = new Numbers(seen.first);
        var copies = values.stream().<Object>map(value -> watched(value, next)).toList();
        if (next.now != seen.first + seen.read.size()) {
            throw new IllegalStateException(
                    "the number of tracked values does not match the slots of " + seen.part);
        }
        return copies;
    }

    /// A counter that numbers tracked values in the order of [ObservedPart#madeOf].
    private static final class Numbers {
        int now;

        Numbers(int first) {
            now = first;
        }
    }

    private Object watched(Object value, Numbers next) {
        return switch (value) {
            case At<?> at -> watched(at, next);
            case Change<?>(var id, var before, var after) -> {
                int first = next.now;
                var was = readings.watch(next.now++, before);
                var is = readings.watch(next.now++, after);
                readings.watchChange(first, was, is, before.equals(after));
                yield new Change<>(id, was, is);
            }
            case Hosts<?>(var all) ->
                    new Hosts<>(all.stream().<At<Object>>map(at -> watched(at, next)).toList());
            default -> readings.watch(next.now++, value);
        };
    }

    private At<Object> watched(At<?> at, Numbers next) {
        return new At<>(at.id(), readings.watch(next.now++, at.state()));
    }

    private void collectReads(PartReads seen) {
        for (int i = 0; i < seen.read.size(); i++) {
            seen.read.set(i, readings.readOf(seen.first + i, seen.read.get(i)));
            seen.compared |= readings.wasCompared(seen.first);
        }
    }

    /// Returns true if these cache keys account for all reads so far.
    boolean isCoveredBy(List<ClaimCacheKey> keys) {
        for (int i = 0; i < keys.size(); i++) {
            var seen = places.get(i);
            if (keys.get(i) instanceof ClaimCacheKey.OfParts parts
                    && !parts.covers(seen.read, seen.compared)) {
                return false;
            }
        }
        return true;
    }

    /// Returns cache key functions that account for all reads so far.
    List<ClaimCacheKey> keys() {
        return places.stream().map(this::keyOf).toList();
    }

    private ClaimCacheKey keyOf(PartReads seen) {
        if (seen.read.isEmpty()) {
            return new ClaimCacheKey.Everything(seen.part);
        }
        var parts = seen.part.madeOf();
        var values =
                IntStream.range(0, parts.size())
                        .mapToObj(i -> claims.seen(parts.get(i).slot(), seen.read.get(i)))
                        .toList();
        return new ClaimCacheKey.OfParts(parts, values, seen.compared, tables);
    }
}
