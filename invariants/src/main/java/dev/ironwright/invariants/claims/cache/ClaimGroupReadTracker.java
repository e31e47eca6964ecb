package dev.ironwright.invariants.claims.cache;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.AbstractionFunction;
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
final class ClaimGroupReadTracker {

    private final Tables transitionTables;
    private final InstrumentedClaims instrumentedClaims;
    private final ReadTracker readTracker;
    private final List<StatePartReads> readsByStatePart = new ArrayList<>();
    private boolean isTrackingValid = true;
    private boolean stopsAtNewRead;

    /// The fields read so far from one part of the state.
    private static final class StatePartReads {
        final ObservedPart observedPart;

        /// The index under which [ReadTracker] tracks the first value of this part.
        final int firstTrackedIndex;

        final List<ReadSet> readSets = new ArrayList<>();
        boolean comparesBeforeAndAfter;

        StatePartReads(ObservedPart observedPart, int firstTrackedIndex, ReadTracker readTracker) {
            this.observedPart = observedPart;
            this.firstTrackedIndex = firstTrackedIndex;
            observedPart.underlyingSlots().forEach(_ -> readSets.add(readTracker.emptyReadSet()));
        }
    }

    /// @param observedParts the observed parts, followed by the source of witness candidates
    ClaimGroupReadTracker(
            Tables transitionTables,
            InstrumentedClaims instrumentedClaims,
            List<ObservedPart> observedParts) {
        this.transitionTables = transitionTables;
        this.instrumentedClaims = instrumentedClaims;
        readTracker = instrumentedClaims.readTracker();
        int firstTrackedIndex = 0;
        for (var observedPart : observedParts) {
            this.readsByStatePart.add(
                    new StatePartReads(observedPart, firstTrackedIndex, readTracker));
            firstTrackedIndex += observedPart.underlyingSlots().size();
        }
    }

    /// Returns false if read tracking has failed for any claim.
    boolean isTrackingValid() {
        return isTrackingValid;
    }

    /// Sets whether evaluations end as soon as they attempt a read that has not been recorded
    /// before. That read is recorded, and the result is then meaningless.
    void setStopsAtNewRead(boolean stopsAtNewRead) {
        this.stopsAtNewRead = stopsAtNewRead;
    }

    /// Returns true if the instrumented claim fails for some tuple of these values.
    ///
    /// @param partIndexByComponent the index of the part that each state-dependent component
    ///   ranges over
    boolean instrumentedClaimFails(
            ClaimEvaluator evaluator,
            ImmutableIntArray partIndexByComponent,
            List<List<?>> valuesByPart,
            List<?> witnessCandidates) {
        return runTracked(
                partIndexByComponent,
                valuesByPart,
                trackedCopies -> {
                    var trackedWitnesses =
                            witnessCandidates.isEmpty()
                                    ? witnessCandidates
                                    : trackedCopy(witnessCandidates, readsByStatePart.getLast());
                    var copy = instrumentedClaims.instrumentedCopyOf(evaluator);
                    // A tuple that the copy lacks reads nothing, so its fields would be missing
                    // from the key.
                    abandonTrackingUnless(
                            copy.tupleCount(trackedCopies) == evaluator.tupleCount(valuesByPart));
                    return copy.firstFailure(trackedCopies, trackedWitnesses).isPresent();
                });
    }

    /// Records the reads of a refinement's methods, including the records that become part of
    /// their results.
    void recordAbstractionReads(AbstractionFunction abstraction, int[] state) {
        var evaluator = abstraction.evaluator();
        var valuesByPart =
                ObservedPart.valuesInState(
                        abstraction.observedParts(), state, state, transitionTables);
        var _ =
                runTracked(
                        ImmutableIntArray.copyOf(IntStream.range(0, valuesByPart.size())),
                        valuesByPart,
                        trackedCopies -> {
                            var instrumentedEvaluator =
                                    instrumentedClaims.instrumentedCopyOf(evaluator);
                            var refinement =
                                    (Refinement<?>)
                                            instrumentedEvaluator.instantiateOnlyBinding(
                                                    trackedCopies);
                            readTracker.recordEntireRead(
                                    instrumentedEvaluator.invokeClaimMethod(
                                            refinement, "abstraction", refinement::abstraction));
                            AllowedSteps.ifDefined(instrumentedEvaluator, refinement)
                                    .ifPresent(it ->
                                            readTracker.recordEntireRead(
                                                    it.specification().contents()));
                            return true;
                        });
    }

    private boolean runTracked(
            ImmutableIntArray partIndexByComponent,
            List<List<?>> valuesByPart,
            Predicate<List<List<?>>> evaluation) {
        assert Thread.holdsLock(transitionTables);
        if (!isTrackingValid) {
            return false;
        }
        try {
            readTracker.beginEvaluation();
            var trackedCopies = new ArrayList<List<?>>();
            for (int i = 0; i < valuesByPart.size(); i++) {
                trackedCopies.add(
                        trackedCopy(
                                valuesByPart.get(i),
                                readsByStatePart.get(partIndexByComponent.get(i))));
            }
            boolean evaluationResult =
                    stopsAtNewRead
                            ? runUntilNewRead(evaluation, trackedCopies)
                            : evaluation.test(trackedCopies);
            readsByStatePart.forEach(this::collectReads);
            abandonTrackingUnless(readTracker.areReadsComplete());
            return evaluationResult;
        } catch (RuntimeException | LinkageError | StackOverflowError | AssertionError _) {
            isTrackingValid = false;
            return false;
        }
    }

    private boolean runUntilNewRead(Predicate<List<List<?>>> code, List<List<?>> copies) {
        for (var readsOfPart : readsByStatePart) {
            for (int i = 0; i < readsOfPart.readSets.size(); i++) {
                readTracker.permitOnly(
                        readsOfPart.firstTrackedIndex + i,
                        readsOfPart.readSets.get(i),
                        readsOfPart.comparesBeforeAndAfter);
            }
        }
        try {
            return code.test(copies);
        } catch (UnexpectedReadError _) {
            return false;
        }
    }

    /// Abandons read tracking if the condition is false.
    void abandonTrackingUnless(boolean condition) {
        isTrackingValid &= condition;
    }

    private List<?> trackedCopy(List<?> partValues, StatePartReads partReads) {
        if (partReads.readSets.isEmpty()) {
            return readTracker.untrackedCopies(partValues);
        }
        var indexCounter = new IndexCounter(partReads.firstTrackedIndex);
        var trackedCopies =
                partValues.stream().<Object>map(value -> trackedCopy(value, indexCounter)).toList();
        if (indexCounter.nextIndex != partReads.firstTrackedIndex + partReads.readSets.size()) {
            throw new IllegalStateException(
                    "the number of tracked values does not match the slots of "
                            + partReads.observedPart);
        }
        return trackedCopies;
    }

    /// A counter that numbers tracked values in the order of [ObservedPart#underlyingSlots].
    private static final class IndexCounter {
        int nextIndex;

        IndexCounter(int firstTrackedIndex) {
            nextIndex = firstTrackedIndex;
        }
    }

    private Object trackedCopy(Object value, IndexCounter indexCounter) {
        return switch (value) {
            case At<?> hostState -> trackedCopy(hostState, indexCounter);
            case Change<?>(var hostId, var valueBefore, var valueAfter) -> {
                int firstTrackedIndex = indexCounter.nextIndex;
                var trackedOldValue =
                        readTracker.trackedCopy(indexCounter.nextIndex++, valueBefore);
                var trackedNewValue = readTracker.trackedCopy(indexCounter.nextIndex++, valueAfter);
                readTracker.linkVersions(
                        firstTrackedIndex,
                        trackedOldValue,
                        trackedNewValue,
                        valueBefore.equals(valueAfter));
                yield new Change<>(hostId, trackedOldValue, trackedNewValue);
            }
            case Hosts<?>(var hostStates) ->
                    new Hosts<>(
                            hostStates.stream()
                                    .<At<Object>>map(
                                            hostState -> trackedCopy(hostState, indexCounter))
                                    .toList());
            default -> readTracker.trackedCopy(indexCounter.nextIndex++, value);
        };
    }

    private At<Object> trackedCopy(At<?> hostState, IndexCounter indexCounter) {
        return new At<>(
                hostState.id(),
                readTracker.trackedCopy(indexCounter.nextIndex++, hostState.state()));
    }

    private void collectReads(StatePartReads partReads) {
        for (int i = 0; i < partReads.readSets.size(); i++) {
            partReads.readSets.set(
                    i,
                    readTracker.accumulatedReads(
                            partReads.firstTrackedIndex + i, partReads.readSets.get(i)));
            partReads.comparesBeforeAndAfter |=
                    readTracker.wereVersionsCompared(partReads.firstTrackedIndex);
        }
    }

    /// Returns true if these cache keys account for all reads so far.
    boolean areReadsCoveredBy(List<ClaimCacheKey> cacheKeys) {
        assert Thread.holdsLock(transitionTables);
        for (int i = 0; i < cacheKeys.size(); i++) {
            var partReads = readsByStatePart.get(i);
            if (cacheKeys.get(i) instanceof ClaimCacheKey.ReadFieldsKey fieldsKey
                    && !fieldsKey.coversReads(
                            partReads.readSets, partReads.comparesBeforeAndAfter)) {
                return false;
            }
        }
        return true;
    }

    /// Returns cache key functions that account for all reads so far.
    List<ClaimCacheKey> cacheKeys() {
        assert Thread.holdsLock(transitionTables);
        return readsByStatePart.stream().map(this::cacheKeyFor).toList();
    }

    private ClaimCacheKey cacheKeyFor(StatePartReads partReads) {
        if (partReads.readSets.isEmpty()) {
            return new ClaimCacheKey.WholeValueKey(partReads.observedPart);
        }
        var slotRefs = partReads.observedPart.underlyingSlots();
        var slotProjections =
                IntStream.range(0, slotRefs.size())
                        .mapToObj(i ->
                                instrumentedClaims.projection(
                                        slotRefs.get(i).slot(), partReads.readSets.get(i)))
                        .toList();
        return new ClaimCacheKey.ReadFieldsKey(
                slotRefs, slotProjections, partReads.comparesBeforeAndAfter, transitionTables);
    }
}
