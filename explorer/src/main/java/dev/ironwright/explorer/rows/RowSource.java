package dev.ironwright.explorer.rows;

import dev.ironwright.explorer.environment.Environments;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/// Looks up the cached transitions of one component of a state, such as a host with one
/// incoming channel. Declares which elements of the state vector form the cache key.
public final class RowSource {

    private final int[] slots;
    private final Finder finder;
    private final int host;
    private final int sender;
    private final int partner;

    /// Returns the transition-table row for a state, or null if no action applies.
    @FunctionalInterface
    public interface Finder {
        @Nullable Row row(int[] state);
    }

    public RowSource(int[] slots, Finder finder) {
        this(slots, finder, -1, -1, -1);
    }

    private RowSource(int[] slots, Finder finder, int host, int sender, int partner) {
        this.slots = slots;
        this.finder = finder;
        this.host = host;
        this.sender = sender;
        this.partner = partner;
    }

    /// Returns a copy with the given acting host.
    public RowSource by(int acting) {
        return new RowSource(slots, finder, acting, sender, partner);
    }

    /// Returns a copy with the given sending host.
    public RowSource from(int sending) {
        return new RowSource(slots, finder, host, sending, partner);
    }

    /// Returns a copy with the given partner host.
    public RowSource with(int other) {
        return new RowSource(slots, finder, host, other, other);
    }

    /// Returns a source that has no row while a crash, a partition or the clock prevents the
    /// step.
    ///
    /// @param tick the required clock value, or `Ticks.ANY`
    public RowSource within(Environments environments, int slot, int tick) {
        if (host < 0) {
            return this;
        }
        var more = Arrays.copyOf(slots, slots.length + 1);
        more[slots.length] = slot;
        int from = sender < 0 ? host : sender;
        Finder admitted =
                state -> {
                    var now = environments.at(state[slot]);
                    return now.acts(host, tick)
                                    && now.connects(from, host)
                                    && (partner < 0
                                            || now.isUp(partner) && now.connects(host, partner))
                            ? finder.row(state)
                            : null;
                };
        return new RowSource(more, admitted, host, sender, partner);
    }

    /// The host that acts, or -1.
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

    /// The row in this state, when there is one.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException when a step of the model fails
    public @Nullable Row row(int[] state) {
        return finder.row(state);
    }
}
