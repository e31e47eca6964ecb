package dev.ironwright.reports;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.LinkedHashMultiset;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// The source, destination and message of a packet, extracted from its [ValueTree] representation.
public record PacketEnvelope(String source, String destination, ValueTree message) {

    /// Returns the packet that the tree represents, or empty if it is another kind of value.
    public static Optional<PacketEnvelope> of(ValueTree tree) {
        return tree instanceof ValueTree.RecordFields(var fields, var _)
                        && fields.size() == 3
                        && fields.get("source") instanceof ValueTree.Text(var source)
                        && fields.get("destination") instanceof ValueTree.Text(var destination)
                        && fields.get("message") instanceof ValueTree.Variant message
                ? Optional.of(new PacketEnvelope(source, destination, message))
                : Optional.empty();
    }

    /// Packets with the same source and message, grouped for display.
    ///
    /// @param copyCount the number of packets to each destination
    public record PacketGroupSummary(
            String source, List<String> destinations, ValueTree message, int copyCount) {

        /// Formats the packets without their source: `Prepare[ballot=1] to acceptor0…2`.
        public String describeWithoutSource() {
            return ValueText.format(message)
                    + " to "
                    + HostNames.abbreviate(destinations)
                    + copiesSuffix();
        }

        private PacketGroupSummary withDestinations(List<String> newDestinations) {
            return new PacketGroupSummary(source, newDestinations, message, copyCount);
        }

        private String copiesSuffix() {
            return copyCount == 1 ? "" : " (%s copies)".formatted(copyCount);
        }

        /// Such as `proposer0→acceptor0…2 Prepare[ballot=1]`.
        @Override
        public String toString() {
            return source
                    + "→"
                    + HostNames.abbreviate(destinations)
                    + " "
                    + ValueText.format(message)
                    + copiesSuffix();
        }
    }

    /// Groups packets that differ only in their destination.
    public static List<PacketGroupSummary> groupBySourceAndMessage(Collection<ValueTree> packets) {
        var envelopes = LinkedHashMultiset.<PacketEnvelope>create();
        packets.forEach(packet -> of(packet).ifPresent(envelopes::add));
        var destinationsByGroup = LinkedHashMultimap.<PacketGroupSummary, String>create();
        for (var entry : envelopes.entrySet()) {
            var envelope = entry.getElement();
            var packetGroup =
                    new PacketGroupSummary(
                            envelope.source, List.of(), envelope.message, entry.getCount());
            destinationsByGroup.put(packetGroup, envelope.destination);
        }
        return destinationsByGroup.asMap().entrySet().stream()
                .map(entry -> entry.getKey().withDestinations(List.copyOf(entry.getValue())))
                .collect(toImmutableList());
    }
}
