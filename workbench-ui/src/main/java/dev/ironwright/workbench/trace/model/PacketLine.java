package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.Packet;
import dev.ironwright.reports.ValueText;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A packet formatted for display.
///
/// @param changeKind ADDED if the selected step sent it, REMOVED if it consumed it, otherwise SAME
public record PacketLine(
        String source, String destination, String messageText, FieldDiff.ChangeKind changeKind) {

    /// Returns a state's packets: those that the step sent, those it consumed, then the
    /// others.
    public static List<PacketLine> linesFor(
            Optional<GlobalState> stateBefore, GlobalState stateAfter) {
        var addedPackets = new ArrayList<Packet<?>>(stateAfter.network());
        var removedPackets = new ArrayList<Packet<?>>(stateBefore.orElse(stateAfter).network());
        var unchangedPackets = new ArrayList<Packet<?>>();
        for (var packet : stateBefore.orElse(stateAfter).network()) {
            if (addedPackets.remove(packet)) {
                removedPackets.remove(packet);
                unchangedPackets.add(packet);
            }
        }
        var packetLines = new ArrayList<PacketLine>();
        addedPackets.forEach(
                packet -> packetLines.add(forPacket(packet, FieldDiff.ChangeKind.ADDED)));
        removedPackets.forEach(
                packet -> packetLines.add(forPacket(packet, FieldDiff.ChangeKind.REMOVED)));
        unchangedPackets.forEach(
                packet -> packetLines.add(forPacket(packet, FieldDiff.ChangeKind.SAME)));
        return packetLines;
    }

    private static PacketLine forPacket(Packet<?> packet, FieldDiff.ChangeKind changeKind) {
        return new PacketLine(
                packet.source().toString(),
                packet.destination().toString(),
                ValueText.formatAsCall(packet.message()),
                changeKind);
    }
}
