package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.search.ClaimQuery.Input;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.CollectionPart;
import dev.ironwright.invariants.claims.ObservedPart;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/// Determines the inputs of a claim or an abstraction function for symbolic search,
/// optionally restricted to the fields that it has read so far.
///
/// Claims are pure. If an evaluation reads only the recorded fields, all values that agree in
/// them therefore give the same result. Otherwise the inputs grow, and the search starts
/// over. Only the recorded fields of the arguments are known to occur together, so the
/// evaluation must not continue past any other read.
final class ClaimInputs {
    private static final IntUnaryOperator ENTIRE_VALUE_KEY = IntUnaryOperator.identity();

    private final Tables tables;
    private final CacheContext context;

    /// Parts with the same structure as those of every query.
    private final List<ObservedPart> templateParts;

    private volatile @Nullable GroupReadTracker tracker;
    private boolean trackingAttempted;
    private List<ClaimCacheKey> keys = List.of();
    private final AtomicInteger version = new AtomicInteger();

    /// @param templateParts the parts of any one query of the claim
    ClaimInputs(Tables tables, CacheContext context, List<ObservedPart> templateParts) {
        this.tables = tables;
        this.context = context;
        this.templateParts = templateParts;
    }

    /// Returns a number that increases whenever the inputs change.
    int version() {
        return version.get();
    }

    /// Starts to track reads. Returns false if that is pointless, or was tried before.
    boolean narrow() {
        if (trackingAttempted || templateParts.stream().allMatch(part -> part.slots().isEmpty())) {
            return false;
        }
        trackingAttempted = true;
        synchronized (tables) {
            tracker = new GroupReadTracker(tables, context.instrumentedClaims(), templateParts);
            keys = tracker.keys();
        }
        version.incrementAndGet();
        return true;
    }

    /// Stops tracking reads permanently.
    void widen() {
        version.addAndGet(tracker == null ? 0 : 1);
        trackingAttempted = true;
        tracker = null;
        keys = List.of();
    }

    boolean isNarrowed() {
        return tracker != null;
    }

    /// Runs an evaluation that records its reads, if they are tracked, and adjusts the
    /// inputs.
    ///
    /// @param isReachable whether the entire arguments come from one reachable state or step
    void track(boolean isReachable, Consumer<GroupReadTracker> evaluation) {
        var currentTracker = tracker;
        if (currentTracker == null) {
            return;
        }
        synchronized (tables) {
            currentTracker.setStopsAtNewRead(!isReachable);
            evaluation.accept(currentTracker);
            if (!currentTracker.isUsable()) {
                widen();
            } else if (!currentTracker.isCoveredBy(keys)) {
                keys = currentTracker.keys();
                version.incrementAndGet();
            }
        }
    }

    /// Adds the inputs of the part at an index of the shape.
    ///
    /// @param before whether the part is evaluated in the state before the step
    /// @param onlyFieldsRead whether to apply the recorded reads
    void addInputs(
            int index,
            ObservedPart part,
            boolean before,
            boolean onlyFieldsRead,
            List<Input> inputs) {
        var fieldKey =
                onlyFieldsRead
                                && !keys.isEmpty()
                                && keys.get(index) instanceof ClaimCacheKey.ByFields it
                        ? it
                        : null;
        var slots = part.slots();
        for (int i = 0; i < slots.size(); i++) {
            int slot = slots.get(i).slot();
            IntUnaryOperator key = ENTIRE_VALUE_KEY;
            if (fieldKey != null) {
                synchronized (tables) {
                    key =
                            context.instrumentedClaims()
                                    .projection(slot, fieldKey.projections().get(i).read());
                }
            }
            inputs.add(new Input.Value(slot, before || slots.get(i).before(), key));
        }
        if (fieldKey != null && fieldKey.compared()) {
            inputs.add(new Input.Equality(slots.getFirst().slot()));
        }
        switch (part instanceof CollectionPart collection ? collection.source() : part) {
            case ObservedPart.AllPackets allPackets ->
                    inputs.add(new Input.AllPackets(allPackets.reader(), before));
            case ObservedPart.Inbox inbox ->
                    inputs.add(new Input.AllPackets(inbox.reader(), before));
            default -> {}
        }
    }
}
