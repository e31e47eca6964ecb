package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.reports.ValueText;
import dev.ironwright.workbench.explore.steps.AvailableSteps;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.trace.model.FieldDiff;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// An in-flight packet and the steps that can deliver or drop it.
///
/// @param copyCount the number of identical packets
/// @param changeKind ADDED if the last step sent the packet, REMOVED if it consumed it, otherwise
///   SAME
/// @param blockReason why the packet cannot be delivered; empty if it can, or if not yet known
public record PacketRow(
        Packet<?> packet,
        String messageText,
        int copyCount,
        FieldDiff.ChangeKind changeKind,
        List<Trace.Transition> deliverySteps,
        Optional<Trace.Transition> dropStep,
        String blockReason) {

    private static final Comparator<Packet<?>> SOURCE_DESTINATION_ORDER =
            Comparator.<Packet<?>, HostId>comparing(Packet::source)
                    .thenComparing(Packet::destination);

    public PacketRow {
        deliverySteps = List.copyOf(deliverySteps);
    }

    /// Returns true if no step delivers the packet, and the last step did not send or consume
    /// it.
    boolean isUndeliverable() {
        return changeKind == FieldDiff.ChangeKind.SAME && deliverySteps.isEmpty();
    }

    /// Returns a state's packets in a stable order: by source and destination, then by message
    /// or, on an ordered network, in the order of sending.
    static List<PacketRow> buildRows(
            ExplorationNode node, AvailableSteps availableSteps, List<Disabled> disabledActions) {
        boolean isOrderedNetwork = availableSteps.instance().setup().network().ordered();
        var currentCounts = countPackets(node.state());
        var previousCounts =
                node.parent()
                        .map(ExplorationNode::state)
                        .map(PacketRow::countPackets)
                        .orElse(currentCounts);
        var deliveriesByPacket = new HashMap<Packet<?>, List<Trace.Transition>>();
        var dropStepsByPacket = new HashMap<Packet<?>, Trace.Transition>();
        for (var enabledStep : availableSteps.enabledSteps()) {
            var transition = enabledStep.transition();
            switch (transition.step()) {
                case Step.Taken takenStep ->
                        takenStep
                                .received()
                                .ifPresent(receivedPacket ->
                                        deliveriesByPacket
                                                .computeIfAbsent(
                                                        receivedPacket, _ -> new ArrayList<>())
                                                .add(transition));
                case Step.Drop(var packet, var _) ->
                        dropStepsByPacket.putIfAbsent(packet, transition);
                case Step.Shared _, Step.Environmental _ -> {}
            }
        }
        var blockReasonsByPacket = blockReasonsByPacket(disabledActions);
        var rows = new ArrayList<PacketRow>();
        var packets = new ArrayList<Packet<?>>(currentCounts.keySet());
        previousCounts.keySet().stream()
                .filter(packet -> !currentCounts.containsKey(packet))
                .forEach(packets::add);
        packets.sort(
                isOrderedNetwork
                        ? SOURCE_DESTINATION_ORDER
                        : SOURCE_DESTINATION_ORDER.thenComparing(
                                it -> ValueText.formatAsCall(it.message())));
        for (var packet : packets) {
            int copyCount = currentCounts.getOrDefault(packet, 0);
            if (copyCount == 0) {
                rows.add(removedRow(packet));
                continue;
            }
            rows.add(
                    createRow(
                            packet,
                            copyCount,
                            copyCount > previousCounts.getOrDefault(packet, 0)
                                    ? FieldDiff.ChangeKind.ADDED
                                    : FieldDiff.ChangeKind.SAME,
                            deliveriesByPacket.getOrDefault(packet, List.of()),
                            Optional.ofNullable(dropStepsByPacket.get(packet)),
                            blockReasonsByPacket.getOrDefault(packet, "")));
        }
        return rows;
    }

    private static PacketRow removedRow(Packet<?> packet) {
        return createRow(packet, 1, FieldDiff.ChangeKind.REMOVED, List.of(), Optional.empty(), "");
    }

    private static PacketRow createRow(
            Packet<?> packet,
            int copyCount,
            FieldDiff.ChangeKind changeKind,
            List<Trace.Transition> deliverySteps,
            Optional<Trace.Transition> dropStep,
            String blockReason) {
        return new PacketRow(
                packet,
                ValueText.formatAsCall(packet.message()),
                copyCount,
                changeKind,
                deliverySteps,
                dropStep,
                deliverySteps.isEmpty() ? blockReason : "");
    }

    private static Map<Packet<?>, Integer> countPackets(GlobalState state) {
        var countsByPacket = new LinkedHashMap<Packet<?>, Integer>();
        state.network().forEach(packet -> countsByPacket.merge(packet, 1, Integer::sum));
        return countsByPacket;
    }

    private static Map<Packet<?>, String> blockReasonsByPacket(List<Disabled> disabledActions) {
        return disabledActions.stream()
                .filter(disabledAction -> disabledAction.packet().isPresent())
                .collect(
                        Collectors.groupingBy(
                                disabledAction -> disabledAction.packet().orElseThrow(),
                                Collectors.mapping(
                                        Disabled::reason,
                                        Collectors.collectingAndThen(
                                                Collectors.toList(), PacketRow::joinDistinct))));
    }

    private static String joinDistinct(List<String> blockReasons) {
        return blockReasons.stream().distinct().collect(Collectors.joining("; "));
    }
}
