package dev.ironwright.explorer.partialorder;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.protocols.Network;

import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/// Normalizes sequences of sent packet ids, so that sequences with the same effect on the
/// network are equal.
///
/// @param channel maps a packet to its channel, within which an ordered network preserves order
record SentPackets(Network network, IntUnaryOperator channel) {

    ImmutableIntArray of(IntStream packets) {
        if (network.ordered()) {
            return ImmutableIntArray.copyOf(
                    packets.boxed()
                            .sorted((a, b) -> Integer.compare(channelOf(a), channelOf(b)))
                            .mapToInt(Integer::intValue));
        }
        var sorted = packets.sorted();
        return ImmutableIntArray.copyOf(network.consumes() ? sorted : sorted.distinct());
    }

    private int channelOf(int packet) {
        return channel.applyAsInt(packet);
    }

    /// Returns the normalized concatenation of two packet sequences.
    ImmutableIntArray combinedSends(ImmutableIntArray first, ImmutableIntArray second) {
        if (second.isEmpty()) {
            return first;
        }
        return first.isEmpty() ? second : of(IntStream.concat(first.stream(), second.stream()));
    }
}
