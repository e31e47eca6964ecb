package dev.ironwright.explorer.rows;

import dev.ironwright.explorer.environment.Environments;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Looks up the cached transitions of one component of a state, such as a host with one
/// incoming channel. Declares which elements of the state vector form the cache key.
public final class RowSource {

    private final int[] slots;
    private final Finder finder;
    private final int host;
    private final int sender;
    private final int partner;
    private final @Nullable StepInput input;
    private final @Nullable Predicate<int[]> guard;

    /// Returns the transition-table row for a state, or null if no action applies.
    @FunctionalInterface
    public interface Finder {
        @Nullable Row row(int[] state);
    }

    public RowSource(int[] slots, Finder finder) {
        this.slots = slots;
        this.finder = finder;
        host = -1;
        sender = -1;
        partner = -1;
        input = null;
        guard = null;
    }

    private RowSource(
            RowSource from, int host, int sender, int partner, @Nullable StepInput input) {
        this.slots = from.slots;
        this.finder = from.finder;
        this.guard = from.guard;
        this.host = host;
        this.sender = sender;
        this.partner = partner;
        this.input = input;
    }

    private RowSource(RowSource from, int[] slots, Predicate<int[]> guard) {
        this.slots = slots;
        this.guard = guard;
        finder = from.finder;
        host = from.host;
        sender = from.sender;
        partner = from.partner;
        input = from.input;
    }

    /// Returns a copy that describes its actions and their input.
    public RowSource reading(StepInput stepInput) {
        return new RowSource(this, host, sender, partner, stepInput);
    }

    /// Returns a copy with the given acting host.
    public RowSource by(int actingHost) {
        return new RowSource(this, actingHost, sender, partner, input);
    }

    /// Returns a copy with the given sending host.
    public RowSource from(int sendingHost) {
        return new RowSource(this, host, sendingHost, partner, input);
    }

    /// Returns a copy with the given partner host.
    public RowSource with(int partnerHost) {
        return new RowSource(this, host, partnerHost, partnerHost, input);
    }

    /// Returns a source that has no row while a crash, a partition or the clock prevents the
    /// step.
    ///
    /// @param tick the required clock value, or `Ticks.ANY`
    public RowSource within(Environments environments, int slot, int tick) {
        if (host < 0) {
            return this;
        }
        var extendedSlots = Arrays.copyOf(slots, slots.length + 1);
        extendedSlots[slots.length] = slot;
        int from = sender < 0 ? host : sender;
        return new RowSource(
                this,
                extendedSlots,
                state -> {
                    var conditions = environments.at(state[slot]);
                    return conditions.acts(host, tick)
                            && conditions.connects(from, host)
                            && (partner < 0
                                    || conditions.isUp(partner)
                                            && conditions.connects(host, partner));
                });
    }

    /// Returns false if the environment prevents the steps of this source in a state.
    public boolean applies(int[] state) {
        return guard == null || guard.test(state);
    }

    /// Returns the input of the actions, or null if the transitions are available only as rows.
    public @Nullable StepInput input() {
        return input;
    }

    /// Returns the index of the acting host, or -1.
    public int host() {
        return host;
    }

    /// Returns the number of slots on which the row depends.
    public int slots() {
        return slots.length;
    }

    /// Returns the `i`-th slot on which the row depends.
    public int slot(int i) {
        return slots[i];
    }

    /// Returns true if the row depends on this slot.
    public boolean reads(int slot) {
        return IntStream.of(slots).anyMatch(each -> each == slot);
    }

    /// Returns the row for a state, or null if no action applies.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when a step of the model fails
    public @Nullable Row row(int[] state) {
        return applies(state) ? finder.row(state) : null;
    }
}
