package dev.ironwright.invariants.report;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.LinkedHashMultiset;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// The source, destination and message of a packet, extracted from its [Tree] representation.
public record Envelope(String source, String destination, Tree message) {

    /// Returns the packet that the tree represents, or empty if it is another kind of value.
    public static Optional<Envelope> of(Tree tree) {
        return tree instanceof Tree.Fields(var fields, var _)
                        && fields.size() == 3
                        && fields.get("source") instanceof Tree.Text(var source)
                        && fields.get("destination") instanceof Tree.Text(var destination)
                        && fields.get("message") instanceof Tree.Variant message
                ? Optional.of(new Envelope(source, destination, message))
                : Optional.empty();
    }

    /// Packets with the same source and message, grouped for display.
    ///
    /// @param copies the number of packets to each destination
    public record Letter(String source, List<String> destinations, Tree message, int copies) {

        /// Formats the packets without their source: `Prepare[ballot=1] to acceptor0…2`.
        public String sent() {
            return ValueText.shown(message)
                    + " to "
                    + HostNames.brief(destinations)
                    + copiesSuffix();
        }

        private Letter withDestinations(List<String> hosts) {
            return new Letter(source, hosts, message, copies);
        }

        private String copiesSuffix() {
            return copies == 1 ? "" : " (%d copies)".formatted(copies);
        }

        /// Such as `proposer0→acceptor0…2 Prepare[ballot=1]`.
        @Override
        public String toString() {
            return source
                    + "→"
                    + HostNames.brief(destinations)
                    + " "
                    + ValueText.shown(message)
                    + copiesSuffix();
        }
    }

    /// Groups packets that differ only in their destination.
    public static List<Letter> letters(Collection<Tree> packets) {
        var envelopes = LinkedHashMultiset.<Envelope>create();
        packets.forEach(packet -> of(packet).ifPresent(envelopes::add));
        var destinations = LinkedHashMultimap.<Letter, String>create();
        for (var each : envelopes.entrySet()) {
            var envelope = each.getElement();
            var group = new Letter(envelope.source, List.of(), envelope.message, each.getCount());
            destinations.put(group, envelope.destination);
        }
        return destinations.asMap().entrySet().stream()
                .map(each -> each.getKey().withDestinations(List.copyOf(each.getValue())))
                .collect(toImmutableList());
    }
}
