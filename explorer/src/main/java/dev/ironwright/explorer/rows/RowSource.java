package dev.ironwright.explorer.rows;

import dev.ironwright.explorer.environment.Environments;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/// A part of a state that has a row of its own.
public final class RowSource {

    private final int[] slots;
    private final Finder finder;
    private final int host;
    private final int sender;
    private final int partner;

    /// Finds the row of a state; null when nothing can happen there and nobody needs to know why.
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

    /// The same, with the host that acts.
    public RowSource by(int acting) {
        return new RowSource(slots, finder, acting, sender, partner);
    }

    /// The same, with the host from which a packet is received.
    public RowSource from(int sending) {
        return new RowSource(slots, finder, host, sending, partner);
    }

    /// The same, with another host that takes part.
    public RowSource with(int other) {
        return new RowSource(slots, finder, host, other, other);
    }

    /// The same where the environment lets the host act, and the packet arrive.
    ///
    /// @param tick what the host's clock must show, or [Ticks#ANY]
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

    /// The number of slots that decide which row it is.
    public int slots() {
        return slots.length;
    }

    /// One of the slots that decide.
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
