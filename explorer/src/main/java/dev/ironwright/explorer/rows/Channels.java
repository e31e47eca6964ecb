package dev.ironwright.explorer.rows;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.model.Instance;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/// Creates the network channels between hosts on demand, and assigns their state-vector slots
/// in order of first use.
public final class Channels {

    private final Channel.SharedSettings channelSettings;
    private final Object tablesLock;
    private final int firstChannelSlot;
    private final Receives canReceive;
    private final Channel[][] channelsByEndpoints;
    private volatile Channel[] allChannels = new Channel[0];
    private final AtomicInteger channelMessageTypeCount = new AtomicInteger();

    /// Tests whether a host has an action that can receive a message.
    @FunctionalInterface
    public interface Receives {
        boolean test(int hostIndex, Message message);
    }

    /// @param limitsPacketBitsForTests whether only a few packets get a bit in a [PacketSet]
    /// @param tablesLock the lock on the tables, which guards all changes to the channels
    public Channels(
            Instance instance,
            int firstChannelSlot,
            boolean limitsPacketBitsForTests,
            Receives canReceive,
            StateEquivalence equivalence,
            Object tablesLock) {
        this.tablesLock = tablesLock;
        var setup = instance.setup();
        int clockValueCount = setup.faults().clocks().map(clocks -> clocks.last() + 1).orElse(0);
        channelSettings =
                new Channel.SharedSettings(
                        instance.hosts(),
                        setup.network(),
                        clockValueCount,
                        equivalence,
                        new PacketNumbers(instance.hosts().size(), limitsPacketBitsForTests),
                        tablesLock);
        this.firstChannelSlot = firstChannelSlot;
        this.canReceive = canReceive;
        channelsByEndpoints = new Channel[instance.hosts().size()][instance.hosts().size()];
    }

    Object tablesLock() {
        return tablesLock;
    }

    public PacketNumbers numbers() {
        return channelSettings.packetNumbering();
    }

    public Channel[] all() {
        return allChannels;
    }

    /// Returns the number of distinct pairs of channel and message type used so far.
    public int kinds() {
        return channelMessageTypeCount.get();
    }

    /// Returns the channel between two hosts, creating it if necessary.
    public Channel between(int senderIndex, int receiverIndex) {
        synchronized (tablesLock) {
            if (channelsByEndpoints[senderIndex][receiverIndex] == null) {
                var channel =
                        new Channel(
                                firstChannelSlot + allChannels.length,
                                senderIndex,
                                receiverIndex,
                                channelSettings,
                                message -> canReceive.test(receiverIndex, message),
                                channelMessageTypeCount::incrementAndGet);
                channelsByEndpoints[senderIndex][receiverIndex] = channel;
                var extendedChannels = Arrays.copyOf(allChannels, allChannels.length + 1);
                extendedChannels[allChannels.length] = channel;
                allChannels = extendedChannels;
            }
            return channelsByEndpoints[senderIndex][receiverIndex];
        }
    }
}
