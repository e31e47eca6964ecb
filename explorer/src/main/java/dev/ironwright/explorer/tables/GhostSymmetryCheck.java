package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Event;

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
    private static final int MAX_UNREACHED = 100_000;

    private final Tables tables;
    private final List<Equivariance.Exchange> exchanges;
    private final Map<Pair, Event> images = new HashMap<>();
    private final Queue<Update> uncheckedUpdates = new ArrayDeque<>();

    private record Pair(Equivariance.Exchange exchange, int event) {}

    private record Update(int ghost, Event event) {}

    GhostSymmetryCheck(Tables tables, List<Equivariance.Exchange> exchanges) {
        this.tables = tables;
        this.exchanges = List.copyOf(exchanges);
        tables.ghosts().onUpdate((ghost, event) -> uncheckedUpdates.add(new Update(ghost, event)));
    }

    /// Records the image of each event.
    ///
    /// @param events the original events, keyed by their permuted effect
    /// @param imageEvents the permuted events, keyed by their effect
    void pair(
            Equivariance.Exchange exchange,
            Map<ImmutableIntArray, Event> events,
            Map<ImmutableIntArray, Event> imageEvents) {
        assert Thread.holdsLock(tables);
        events.forEach((effect, event) ->
                images.put(
                        new Pair(exchange, event.id()),
                        Objects.requireNonNull(imageEvents.get(effect))));
    }

    void check() {
        assert Thread.holdsLock(tables);
        int limit = uncheckedUpdates.size() + MAX_UNREACHED;
        for (int i = 0; i < limit && !uncheckedUpdates.isEmpty(); i++) {
            var update = uncheckedUpdates.remove();
            exchanges.forEach(exchange -> compare(update, exchange));
        }
        uncheckedUpdates.clear();
    }

    private void compare(Update update, Equivariance.Exchange exchange) {
        var event = images.get(new Pair(exchange, update.event.id()));
        if (event == null) {
            return;
        }
        var ghosts = tables.ghosts();
        int slot = tables.ghostSlot();
        int after = ghosts.after(update.ghost, update.event);
        int image = exchange.images().id(slot, update.ghost);
        int imageAfter = ghosts.after(image, event);
        if (exchange.images().id(slot, after) != imageAfter) {
            throw AsymmetryMistake.differs(
                    ghosts.value(update.ghost).getClass(),
                    "ghost variables treat interchangeable hosts or values differently",
                    exchange.words(),
                    describe(update.ghost, update.event, after),
                    describe(image, event, imageAfter));
        }
    }

    private String describe(int ghost, Event event, int after) {
        var ghosts = tables.ghosts();
        var step =
                switch (event.step()) {
                    case Step.Taken taken ->
                            taken.action()
                                    + " at "
                                    + taken.host()
                                    + taken.received()
                                            .map(packet -> " receiving " + packet)
                                            .orElse("");
                    case Step.Shared shared -> shared.action().toString();
                    case Step.Environmental other -> other.words();
                };
        return "from %s, %s leads to %s".formatted(ghosts.value(ghost), step, ghosts.value(after));
    }
}
