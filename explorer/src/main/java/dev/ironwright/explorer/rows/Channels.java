package dev.ironwright.explorer.rows;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.model.Instance;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/// Creates the network channels between hosts on demand, and assigns their state-vector slots
/// in order of first use.
public final class Channels {

    private final Channel.Setting setting;
    private final Object lock;
    private final int firstSlot;
    private final Receives receives;
    private final Channel[][] channelsByEndpoints;
    private volatile Channel[] allChannels = new Channel[0];
    private final AtomicInteger kinds = new AtomicInteger();

    /// Tests whether a host has an action that can receive a message.
    @FunctionalInterface
    public interface Receives {
        boolean test(int host, Message message);
    }

    /// @param fewBits whether only a few packets get a bit in a [PacketSet], for tests
    public Channels(Instance instance, int firstSlot, boolean fewBits, Receives receives) {
        this(instance, firstSlot, fewBits, receives, new Object());
    }

    /// @param lock the lock on the tables, which guards all changes to the channels
    public Channels(
            Instance instance, int firstSlot, boolean fewBits, Receives receives, Object lock) {
        this.lock = lock;
        var setup = instance.setup();
        int ticks = setup.faults().clocks().map(clocks -> clocks.last() + 1).orElse(0);
        setting =
                new Channel.Setting(
                        instance.hosts(),
                        setup.network(),
                        ticks,
                        StateEquivalence.of(instance.model()),
                        new PacketNumbers(instance.hosts().size(), fewBits),
                        lock);
        this.firstSlot = firstSlot;
        this.receives = receives;
        channelsByEndpoints = new Channel[instance.hosts().size()][instance.hosts().size()];
    }

    Object lock() {
        return lock;
    }

    public PacketNumbers numbers() {
        return setting.numbers();
    }

    public Channel[] all() {
        return allChannels;
    }

    /// Returns the number of distinct pairs of channel and message type used so far.
    public int kinds() {
        return kinds.get();
    }

    /// Returns the channel between two hosts, creating it if necessary.
    public Channel between(int from, int to) {
        synchronized (lock) {
            if (channelsByEndpoints[from][to] == null) {
                var channel =
                        new Channel(
                                firstSlot + allChannels.length,
                                from,
                                to,
                                setting,
                                message -> receives.test(to, message),
                                kinds::incrementAndGet);
                channelsByEndpoints[from][to] = channel;
                var extendedChannels = Arrays.copyOf(allChannels, allChannels.length + 1);
                extendedChannels[allChannels.length] = channel;
                allChannels = extendedChannels;
            }
            return channelsByEndpoints[from][to];
        }
    }
}
