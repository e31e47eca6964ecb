package dev.ironwright.diagrams;

import dev.ironwright.protocols.Packet;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.intervention.PacketRefusal;

import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/// Explains why a packet of a manual execution is late or undelivered.
record PacketStatusExplainer(ManualExecution execution) {

    /// The outcome of a packet that no step receives, and its explanation.
    record UndeliveredStatus(SequenceDiagram.PacketOutcome outcome, PacketStatus status) {}

    /// Returns the first state from `sendRow` on in which the packet stays dropped until
    /// `lastRow`, or empty if it is not dropped there.
    OptionalInt findDropRow(Packet<?> packet, int sendRow, int lastRow) {
        int dropRow = lastRow + 1;
        while (dropRow > sendRow
                && execution
                        .interventionsByState()
                        .get(dropRow - 1)
                        .droppedPackets()
                        .contains(packet)) {
            dropRow--;
        }
        return dropRow > lastRow ? OptionalInt.empty() : OptionalInt.of(dropRow);
    }

    /// Returns the status of a packet that is still unreceived in the state `lastRow`.
    UndeliveredStatus explainUndelivered(Packet<?> packet, int sendRow, int lastRow) {
        var dropRow = findDropRow(packet, sendRow, lastRow);
        var settledRow =
                IntStream.rangeClosed(sendRow, dropRow.orElse(lastRow))
                        .filter(row -> execution.isSettledBeforeFaultAt(row, packet))
                        .findFirst();
        if (settledRow.isPresent()) {
            int row = settledRow.getAsInt();
            var refusal =
                    findFirstRefusal(packet, sendRow, row)
                            .orElseGet(() ->
                                    Objects.requireNonNull(
                                            execution.refusalFinder().apply(row).get(packet)));
            return explainRefusal(packet, refusal, sendRow, row);
        }
        if (dropRow.isPresent()) {
            // A cross is drawn at the sending step, where it must not precede the fault.
            boolean precedesFault =
                    IntStream.range(sendRow, dropRow.getAsInt())
                            .anyMatch(row -> execution.interruptsAt(row, packet));
            var drop = "dropped after state " + TraceTree.displayNumber(dropRow.getAsInt());
            var text =
                    findStatusBeforeDrop(packet, sendRow, dropRow.getAsInt())
                            .map(status -> status + ", then " + drop)
                            .orElse(drop);
            return new UndeliveredStatus(
                    precedesFault
                            ? SequenceDiagram.PacketOutcome.PENDING
                            : SequenceDiagram.PacketOutcome.DISCARDED,
                    new PacketStatus(text, precedesFault ? drop : "dropped", true));
        }
        var refusal = findFirstRefusal(packet, sendRow, lastRow);
        if (refusal.isPresent()) {
            return explainRefusal(packet, refusal.get(), sendRow, lastRow);
        }
        boolean hasArrived =
                execution.interventionsByState().get(lastRow).arrivedPackets().contains(packet);
        return new UndeliveredStatus(
                SequenceDiagram.PacketOutcome.PENDING,
                findBlockReason(packet, lastRow)
                        .map(reason -> new PacketStatus("blocked: " + reason, "blocked", true))
                        .orElse(hasArrived ? PacketStatus.of("arrived") : PacketStatus.NONE));
    }

    /// A bar is drawn at the sending step, so it is only for a packet that was never acceptable.
    private UndeliveredStatus explainRefusal(
            Packet<?> packet, PacketRefusal refusal, int sendRow, int lastRow) {
        var outcome = SequenceDiagram.PacketOutcome.PENDING;
        var lateRefusal = describeLateRefusal(packet, sendRow, lastRow);
        PacketStatus status;
        if (refusal.waitsInInbox()) {
            status = new PacketStatus(refusal.describe(), "unused", false);
        } else if (lateRefusal.isPresent()) {
            status = new PacketStatus(lateRefusal.get(), "not delivered", false);
        } else {
            outcome = SequenceDiagram.PacketOutcome.REFUSED;
            status = new PacketStatus(refusal.describe(), "refused", false);
        }
        return new UndeliveredStatus(
                outcome, explainDelay(packet, sendRow, lastRow).followedBy(status));
    }

    /// Describes the first refusal after the last state in which a packet could have been
    /// delivered. Returns empty if there is no such state.
    private Optional<String> describeLateRefusal(Packet<?> packet, int sendRow, int lastRow) {
        int refusalRow = lastRow;
        var refusal = Objects.requireNonNull(execution.refusalFinder().apply(lastRow).get(packet));
        for (int row = lastRow - 1; row >= sendRow; row--) {
            var earlierRefusal = execution.refusalFinder().apply(row).get(packet);
            if (earlierRefusal != null) {
                refusal = earlierRefusal;
                refusalRow = row;
            } else if (findBlockReason(packet, row).isEmpty()) {
                return Optional.of(
                        "not delivered; refused from state "
                                + TraceTree.displayNumber(refusalRow)
                                + (refusal.reason().isBlank() ? "" : ": " + refusal.reason()));
            }
        }
        return Optional.empty();
    }

    /// Returns why a packet was undelivered before the user dropped it, if it had been refused
    /// or blocked.
    private Optional<String> findStatusBeforeDrop(Packet<?> packet, int sendRow, int dropRow) {
        return findFirstRefusal(packet, sendRow, dropRow)
                .filter(refusal -> !refusal.waitsInInbox())
                .map(refusal ->
                        describeLateRefusal(packet, sendRow, dropRow).orElseGet(refusal::describe))
                .or(() ->
                        findBlockReason(packet, sendRow)
                                .filter(_ -> dropRow > sendRow)
                                .map(_ -> "blocked"));
    }

    /// Returns a remark if a fault delayed a packet from its sending on.
    PacketStatus explainDelay(Packet<?> packet, int sendRow, int receiveRow) {
        int releaseRow = sendRow;
        while (releaseRow < receiveRow && findBlockReason(packet, releaseRow).isPresent()) {
            releaseRow++;
        }
        var text = "blocked until state " + TraceTree.displayNumber(releaseRow);
        return releaseRow == sendRow ? PacketStatus.NONE : new PacketStatus(text, text, true);
    }

    /// Returns the first reason that the receiver gave for rejecting a packet, or empty if it
    /// no longer rejects the packet at step `lastRow`. The first reason is used because later
    /// ones, such as the packet being outdated, would hide the original cause. However, a
    /// packet that is later acceptable without effect was only early, and counts as unused.
    private Optional<PacketRefusal> findFirstRefusal(Packet<?> packet, int sendRow, int lastRow) {
        if (!execution.refusalFinder().apply(lastRow).containsKey(packet)) {
            return Optional.empty();
        }
        return IntStream.rangeClosed(sendRow, lastRow)
                .filter(rowIndex -> findBlockReason(packet, rowIndex).isEmpty())
                .mapToObj(rowIndex -> execution.refusalFinder().apply(rowIndex).get(packet))
                .filter(Objects::nonNull)
                .reduce((first, later) ->
                        later.waitsInInbox() && !first.waitsInInbox() ? later : first);
    }

    private Optional<String> findBlockReason(Packet<?> packet, int rowIndex) {
        var interventions = execution.interventionsByState().get(rowIndex);
        return interventions
                .blockReason(packet)
                .or(() ->
                        Optional.of(packet.destination())
                                .filter(interventions.stoppedHosts()::contains)
                                .map(host -> host + " is stopped"));
    }
}
