package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.search.ClaimQuery.Input;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ObservedCollection;
import dev.ironwright.invariants.claims.ObservedPart;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/// Determines the inputs of a claim or an abstraction function for a search over sets,
/// optionally restricted to the fields that it has read so far.
///
/// Claims are pure. If an evaluation reads only the recorded fields, all values that agree in
/// them therefore give the same result. Otherwise the inputs grow, and the search starts
/// over. Only the recorded fields of the arguments are known to occur together, so the
/// evaluation must not continue past any other read.
final class ClaimInputs {
    private static final IntUnaryOperator ENTIRE_VALUE_KEY = IntUnaryOperator.identity();

    private final Tables transitionTables;
    private final CacheContext cacheContext;

    /// Parts with the same structure as those of every query.
    private final List<ObservedPart> templateParts;

    private volatile @Nullable ClaimGroupReadTracker readTracker;
    private boolean trackingAttempted;
    private List<ClaimCacheKey> cacheKeys = List.of();
    private final AtomicInteger inputsVersion = new AtomicInteger();

    /// @param templateParts the parts of any one query of the claim
    ClaimInputs(
            Tables transitionTables, CacheContext cacheContext, List<ObservedPart> templateParts) {
        this.transitionTables = transitionTables;
        this.cacheContext = cacheContext;
        this.templateParts = templateParts;
    }

    /// Returns a number that increases whenever the inputs change.
    int inputsVersion() {
        return inputsVersion.get();
    }

    /// Starts to track reads. Returns false if that is pointless, or was tried before.
    boolean narrowToFieldsRead() {
        if (trackingAttempted
                || templateParts.stream()
                        .allMatch(observedPart -> observedPart.underlyingSlots().isEmpty())) {
            return false;
        }
        trackingAttempted = true;
        synchronized (transitionTables) {
            readTracker =
                    new ClaimGroupReadTracker(
                            transitionTables, cacheContext.instrumentedClaims(), templateParts);
            cacheKeys = readTracker.cacheKeys();
        }
        inputsVersion.incrementAndGet();
        return true;
    }

    /// Stops tracking reads permanently.
    void stopTrackingReads() {
        inputsVersion.addAndGet(readTracker == null ? 0 : 1);
        trackingAttempted = true;
        readTracker = null;
        cacheKeys = List.of();
    }

    boolean isNarrowed() {
        return readTracker != null;
    }

    /// Runs an evaluation that records its reads, if they are tracked, and adjusts the
    /// inputs.
    ///
    /// @param isReachable whether the entire arguments come from one reachable state or step
    void track(boolean isReachable, Consumer<ClaimGroupReadTracker> evaluation) {
        var currentTracker = readTracker;
        if (currentTracker == null) {
            return;
        }
        synchronized (transitionTables) {
            currentTracker.setStopsAtNewRead(!isReachable);
            evaluation.accept(currentTracker);
            if (!currentTracker.isTrackingValid()) {
                stopTrackingReads();
            } else if (!currentTracker.areReadsCoveredBy(cacheKeys)) {
                cacheKeys = currentTracker.cacheKeys();
                inputsVersion.incrementAndGet();
            }
        }
    }

    /// Adds the inputs of the part at an index of the shape.
    ///
    /// @param isBeforeStep whether the part is evaluated in the state before the step
    /// @param onlyFieldsRead whether to apply the recorded reads
    void addInputs(
            int partIndex,
            ObservedPart observedPart,
            boolean isBeforeStep,
            boolean onlyFieldsRead,
            List<Input> inputs) {
        var fieldKey =
                onlyFieldsRead
                                && !cacheKeys.isEmpty()
                                && cacheKeys.get(partIndex)
                                        instanceof ClaimCacheKey.ReadFieldsKey readFieldsKey
                        ? readFieldsKey
                        : null;
        var slots = observedPart.underlyingSlots();
        for (int i = 0; i < slots.size(); i++) {
            int slot = slots.get(i).slot();
            IntUnaryOperator keyFunction = ENTIRE_VALUE_KEY;
            if (fieldKey != null) {
                synchronized (transitionTables) {
                    keyFunction =
                            cacheContext
                                    .instrumentedClaims()
                                    .projection(slot, fieldKey.projections().get(i).readSet());
                }
            }
            inputs.add(
                    new Input.SlotValue(
                            slot, isBeforeStep || slots.get(i).isBeforeStep(), keyFunction));
        }
        if (fieldKey != null && fieldKey.includesEqualityBit()) {
            inputs.add(new Input.SlotUnchanged(slots.getFirst().slot()));
        }
        switch (observedPart instanceof ObservedCollection collection
                ? collection.elementSource()
                : observedPart) {
            case ObservedPart.AllPackets allPackets ->
                    inputs.add(new Input.AllPackets(allPackets.inboxReader(), isBeforeStep));
            case ObservedPart.Inbox inbox ->
                    inputs.add(new Input.AllPackets(inbox.inboxReader(), isBeforeStep));
            default -> {}
        }
    }
}
