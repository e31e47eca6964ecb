package dev.ironwright.explorer.partialorder;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.protocols.Network;

import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/// Normalizes sequences of sent packet ids, so that sequences with the same effect on the
/// network are equal.
///
/// @param channelOfPacket maps a packet to its channel, within which an ordered network
///     preserves order
record SendCanonicalizer(Network network, IntUnaryOperator channelOfPacket) {

    ImmutableIntArray canonicalize(IntStream packetIds) {
        if (network.ordered()) {
            return ImmutableIntArray.copyOf(
                    packetIds
                            .boxed()
                            .sorted((a, b) -> Integer.compare(channelOf(a), channelOf(b)))
                            .mapToInt(Integer::intValue));
        }
        var sortedPacketIds = packetIds.sorted();
        return ImmutableIntArray.copyOf(
                network.consumes() ? sortedPacketIds : sortedPacketIds.distinct());
    }

    private int channelOf(int packetId) {
        return channelOfPacket.applyAsInt(packetId);
    }

    /// Returns the normalized concatenation of two packet sequences.
    ImmutableIntArray combinedSends(
            ImmutableIntArray firstPacketIds, ImmutableIntArray secondPacketIds) {
        if (secondPacketIds.isEmpty()) {
            return firstPacketIds;
        }
        return firstPacketIds.isEmpty()
                ? secondPacketIds
                : canonicalize(IntStream.concat(firstPacketIds.stream(), secondPacketIds.stream()));
    }
}
