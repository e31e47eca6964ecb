package dev.ironwright.invariants.claims.cache;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.Abstraction;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.invariants.claims.refinement.AllowedSteps;
import dev.ironwright.invariants.reading.ReadSet;
import dev.ironwright.invariants.reading.ReadTracker;
import dev.ironwright.invariants.reading.UnexpectedReadError;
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
/// Claims are pure, so values that agree in those fields give the same result.
final class GroupReadTracker {

    private final Tables tables;
    private final InstrumentedClaims claims;
    private final ReadTracker readTracker;
    private final List<PartReads> partReads = new ArrayList<>();
    private boolean isUsable = true;
    private boolean stopsAtNewRead;

    /// The fields read so far from one part of the state.
    private static final class PartReads {
        final ObservedPart part;

        /// The index under which [ReadTracker] tracks the first value of this part.
        final int firstIndex;

        final List<ReadSet> readSets = new ArrayList<>();
        boolean comparesVersions;

        PartReads(ObservedPart part, int firstIndex, ReadTracker readTracker) {
            this.part = part;
            this.firstIndex = firstIndex;
            part.slots().forEach(_ -> readSets.add(readTracker.nothing()));
        }
    }

    /// @param partReads the observed parts, followed by the source of witness candidates
    GroupReadTracker(Tables tables, InstrumentedClaims claims, List<ObservedPart> partReads) {
        this.tables = tables;
        this.claims = claims;
        readTracker = claims.readTracker();
        int firstIndex = 0;
        for (var part : partReads) {
            this.partReads.add(new PartReads(part, firstIndex, readTracker));
            firstIndex += part.slots().size();
        }
    }

    /// Returns false if read tracking has failed for any claim.
    boolean isUsable() {
        return isUsable;
    }

    /// Sets whether evaluations end as soon as they attempt a read that has not been recorded
    /// before. That read is recorded, and the result is then meaningless.
    void setStopsAtNewRead(boolean stopsAtNewRead) {
        this.stopsAtNewRead = stopsAtNewRead;
    }

    /// Returns true if the instrumented claim fails for some tuple of these values.
    ///
    /// @param partOfComponent the index of the part that each state-dependent component
    ///   ranges over
    boolean fails(
            ClaimEvaluator evaluator,
            ImmutableIntArray partOfComponent,
            List<List<?>> values,
            List<?> candidates) {
        return runTracked(
                partOfComponent,
                values,
                copies -> {
                    var witnesses =
                            candidates.isEmpty()
                                    ? candidates
                                    : trackedCopy(candidates, partReads.getLast());
                    return claims.copyOf(evaluator).firstFailure(copies, witnesses).isPresent();
                });
    }

    /// Records the reads of a refinement's methods, including the records that become part of
    /// their results.
    void recordAbstractionReads(Abstraction abstraction, int[] state) {
        var evaluator = abstraction.evaluator();
        var values = ObservedPart.valuesIn(abstraction.parts(), state, state, tables);
        var _ =
                runTracked(
                        ImmutableIntArray.copyOf(IntStream.range(0, values.size())),
                        values,
                        copies -> {
                            var copy = claims.copyOf(evaluator);
                            var refinement = (Refinement<?>) copy.instantiateOnlyTuple(copies);
                            readTracker.readEntirely(
                                    copy.invoke(
                                            refinement, "abstraction", refinement::abstraction));
                            AllowedSteps.ifDefined(copy, refinement)
                                    .ifPresent(it ->
                                            readTracker.readEntirely(
                                                    it.specification().contents()));
                            return true;
                        });
    }

    private boolean runTracked(
            ImmutableIntArray partOfComponent,
            List<List<?>> values,
            Predicate<List<List<?>>> code) {
        assert Thread.holdsLock(tables);
        if (!isUsable) {
            return false;
        }
        try {
            readTracker.begin();
            var copies = new ArrayList<List<?>>();
            for (int i = 0; i < values.size(); i++) {
                copies.add(trackedCopy(values.get(i), partReads.get(partOfComponent.get(i))));
            }
            boolean result = stopsAtNewRead ? runUntilNewRead(code, copies) : code.test(copies);
            partReads.forEach(this::collectReads);
            abandonUnless(readTracker.isComplete());
            return result;
        } catch (RuntimeException | LinkageError | StackOverflowError | AssertionError _) {
            isUsable = false;
            return false;
        }
    }

    private boolean runUntilNewRead(Predicate<List<List<?>>> code, List<List<?>> copies) {
        for (var readsOfPart : partReads) {
            for (int i = 0; i < readsOfPart.readSets.size(); i++) {
                readTracker.permitOnly(
                        readsOfPart.firstIndex + i,
                        readsOfPart.readSets.get(i),
                        readsOfPart.comparesVersions);
            }
        }
        try {
            return code.test(copies);
        } catch (UnexpectedReadError _) {
            return false;
        }
    }

    /// Abandons read tracking if the condition is false.
    void abandonUnless(boolean condition) {
        isUsable &= condition;
    }

    private List<?> trackedCopy(List<?> values, PartReads readsOfPart) {
        if (readsOfPart.readSets.isEmpty()) {
            return readTracker.copies(values);
        }
        var counter = new IndexCounter(readsOfPart.firstIndex);
        var copies = values.stream().<Object>map(value -> trackedCopy(value, counter)).toList();
        if (counter.next != readsOfPart.firstIndex + readsOfPart.readSets.size()) {
            throw new IllegalStateException(
                    "the number of tracked values does not match the slots of " + readsOfPart.part);
        }
        return copies;
    }

    /// A counter that numbers tracked values in the order of [ObservedPart#slots].
    private static final class IndexCounter {
        int next;

        IndexCounter(int firstIndex) {
            next = firstIndex;
        }
    }

    private Object trackedCopy(Object value, IndexCounter counter) {
        return switch (value) {
            case At<?> at -> trackedCopy(at, counter);
            case Change<?>(var id, var before, var after) -> {
                int firstIndex = counter.next;
                var trackedBefore = readTracker.watch(counter.next++, before);
                var trackedAfter = readTracker.watch(counter.next++, after);
                readTracker.watchChange(
                        firstIndex, trackedBefore, trackedAfter, before.equals(after));
                yield new Change<>(id, trackedBefore, trackedAfter);
            }
            case Hosts<?>(var all) ->
                    new Hosts<>(
                            all.stream().<At<Object>>map(at -> trackedCopy(at, counter)).toList());
            default -> readTracker.watch(counter.next++, value);
        };
    }

    private At<Object> trackedCopy(At<?> at, IndexCounter counter) {
        return new At<>(at.id(), readTracker.watch(counter.next++, at.state()));
    }

    private void collectReads(PartReads readsOfPart) {
        for (int i = 0; i < readsOfPart.readSets.size(); i++) {
            readsOfPart.readSets.set(
                    i, readTracker.readOf(readsOfPart.firstIndex + i, readsOfPart.readSets.get(i)));
            readsOfPart.comparesVersions |= readTracker.wasCompared(readsOfPart.firstIndex);
        }
    }

    /// Returns true if these cache keys account for all reads so far.
    boolean isCoveredBy(List<ClaimCacheKey> keys) {
        assert Thread.holdsLock(tables);
        for (int i = 0; i < keys.size(); i++) {
            var readsOfPart = partReads.get(i);
            if (keys.get(i) instanceof ClaimCacheKey.ByFields parts
                    && !parts.covers(readsOfPart.readSets, readsOfPart.comparesVersions)) {
                return false;
            }
        }
        return true;
    }

    /// Returns cache key functions that account for all reads so far.
    List<ClaimCacheKey> keys() {
        assert Thread.holdsLock(tables);
        return partReads.stream().map(this::keyOf).toList();
    }

    private ClaimCacheKey keyOf(PartReads readsOfPart) {
        if (readsOfPart.readSets.isEmpty()) {
            return new ClaimCacheKey.ByValue(readsOfPart.part);
        }
        var parts = readsOfPart.part.slots();
        var values =
                IntStream.range(0, parts.size())
                        .mapToObj(i ->
                                claims.projection(parts.get(i).slot(), readsOfPart.readSets.get(i)))
                        .toList();
        return new ClaimCacheKey.ByFields(parts, values, readsOfPart.comparesVersions, tables);
    }
}
