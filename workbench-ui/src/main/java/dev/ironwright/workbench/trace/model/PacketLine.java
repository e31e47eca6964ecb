package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A packet formatted for display.
///
/// @param kind ADDED if the selected step sent it, REMOVED if it consumed it, otherwise SAME
public record PacketLine(String source, String destination, String message, Field.Kind kind) {

    /// Returns a state's packets: those that the step sent, those it consumed, then the
    /// others.
    public static List<PacketLine> of(Optional<GlobalState> before, GlobalState after) {
        var addedPackets = new ArrayList<Packet<?>>(after.network());
        var removedPackets = new ArrayList<Packet<?>>(before.orElse(after).network());
        var unchangedPackets = new ArrayList<Packet<?>>();
        for (var packet : before.orElse(after).network()) {
            if (addedPackets.remove(packet)) {
                removedPackets.remove(packet);
                unchangedPackets.add(packet);
            }
        }
        var lines = new ArrayList<PacketLine>();
        addedPackets.forEach(packet -> lines.add(line(packet, Field.Kind.ADDED)));
        removedPackets.forEach(packet -> lines.add(line(packet, Field.Kind.REMOVED)));
        unchangedPackets.forEach(packet -> lines.add(line(packet, Field.Kind.SAME)));
        return lines;
    }

    private static PacketLine line(Packet<?> packet, Field.Kind kind) {
        return new PacketLine(
                packet.source().toString(),
                packet.destination().toString(),
                ValueText.call(packet.message()),
                kind);
    }
}
