package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.protocols.Ghosts;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;

/// Verifies that updates of ghost variables respect the model's declared symmetry. The caller
/// must hold the lock on the tables.
final class GhostSymmetryCheck {

    /// The maximum number of unreached updates to check.
    private static final int MAX_UNREACHED_CHECKS = 100_000;

    private final Tables transitionTables;
    private final List<Equivariance.Exchange> swaps;
    private final Map<SwapEventKey, Event> permutedEvents = new HashMap<>();
    private final Queue<GhostUpdate> uncheckedUpdates = new ArrayDeque<>();

    private record SwapEventKey(Equivariance.Exchange swap, int eventId) {}

    private record GhostUpdate(int ghostId, Event event) {}

    GhostSymmetryCheck(Tables transitionTables, List<Equivariance.Exchange> swaps) {
        this.transitionTables = transitionTables;
        this.swaps = List.copyOf(swaps);
        transitionTables
                .ghostTable()
                .setUpdateListener(
                        (ghostId, event) -> uncheckedUpdates.add(new GhostUpdate(ghostId, event)));
    }

    /// Records the image of each event.
    ///
    /// @param originalEvents the original events, keyed by their permuted effect
    /// @param permutedEventsByEffect the permuted events, keyed by their effect
    void recordPermutedEvents(
            Equivariance.Exchange swap,
            Map<ImmutableIntArray, Event> originalEvents,
            Map<ImmutableIntArray, Event> permutedEventsByEffect) {
        assert Thread.holdsLock(transitionTables);
        originalEvents.forEach((encodedEffect, event) ->
                permutedEvents.put(
                        new SwapEventKey(swap, event.id()),
                        Objects.requireNonNull(permutedEventsByEffect.get(encodedEffect))));
    }

    /// Checks the new updates, and returns true if all of their images were checked too.
    boolean checkNewUpdates() {
        assert Thread.holdsLock(transitionTables);
        int maxCheckCount = uncheckedUpdates.size() + MAX_UNREACHED_CHECKS;
        for (int i = 0; i < maxCheckCount && !uncheckedUpdates.isEmpty(); i++) {
            var update = uncheckedUpdates.remove();
            swaps.forEach(swap -> checkUpdate(update, swap));
        }
        boolean isComplete = uncheckedUpdates.isEmpty();
        uncheckedUpdates.clear();
        return isComplete;
    }

    private void checkUpdate(GhostUpdate update, Equivariance.Exchange swap) {
        var permutedEvent = permutedEvents.get(new SwapEventKey(swap, update.event.id()));
        if (permutedEvent == null) {
            return;
        }
        var ghostTable = transitionTables.ghostTable();
        int ghostSlot = transitionTables.ghostSlot();
        int nextGhostId = ghostTable.ghostIdAfter(update.ghostId, update.event);
        int permutedGhostId = swap.images().id(ghostSlot, update.ghostId);
        int nextPermutedGhostId = ghostTable.ghostIdAfter(permutedGhostId, permutedEvent);
        if (swap.images().id(ghostSlot, nextGhostId) != nextPermutedGhostId) {
            throw AsymmetryErrors.createMismatchError(
                    differingClass(
                            ghostTable.value(swap.images().id(ghostSlot, nextGhostId)),
                            ghostTable.value(nextPermutedGhostId)),
                    "ghost variables treat interchangeable hosts or values differently",
                    swap.words(),
                    describeUpdate(update.ghostId, update.event, nextGhostId),
                    describeUpdate(permutedGhostId, permutedEvent, nextPermutedGhostId));
        }
    }

    private static Class<?> differingClass(Object expected, Object actual) {
        var ghosts = Ghosts.in(actual);
        return ghosts.stream()
                .filter(it -> !Ghosts.in(expected).contains(it))
                .findFirst()
                .orElse(ghosts.getFirst())
                .getClass();
    }

    private String describeUpdate(int ghostId, Event event, int nextGhostId) {
        var ghostTable = transitionTables.ghostTable();
        var stepText =
                switch (event.step()) {
                    case Step.Taken actionStep ->
                            actionStep.action()
                                    + " at "
                                    + actionStep.host()
                                    + actionStep
                                            .received()
                                            .map(packet -> " receiving " + packet)
                                            .orElse("");
                    case Step.Shared sharedStep -> sharedStep.action().toString();
                    case Step.Environmental environmentStep -> environmentStep.words();
                };
        return "from %s, %s leads to %s"
                .formatted(ghostTable.value(ghostId), stepText, ghostTable.value(nextGhostId));
    }
}
