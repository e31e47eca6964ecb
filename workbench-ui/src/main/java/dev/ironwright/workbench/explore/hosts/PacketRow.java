package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.workbench.explore.steps.AvailableSteps;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.trace.model.Field;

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
/// @param count the number of identical packets
/// @param kind ADDED if the last step sent the packet, REMOVED if it consumed it, otherwise
///   SAME
/// @param blockReason why the packet cannot be delivered; empty if it can, or if not yet known
public record PacketRow(
        Packet<?> packet,
        String message,
        int count,
        Field.Kind kind,
        List<Trace.Transition> deliveries,
        Optional<Trace.Transition> drop,
        String blockReason) {

    private static final Comparator<Packet<?>> BY_HOSTS =
            Comparator.<Packet<?>, HostId>comparing(Packet::source)
                    .thenComparing(Packet::destination);

    public PacketRow {
        deliveries = List.copyOf(deliveries);
    }

    /// Returns true if no step delivers the packet, and the last step did not send or consume
    /// it.
    boolean isUndeliverable() {
        return kind == Field.Kind.SAME && deliveries.isEmpty();
    }

    /// Returns a state's packets in a stable order: by source and destination, then by message
    /// or, on an ordered network, in the order of sending.
    static List<PacketRow> of(
            ExplorationNode node, AvailableSteps availableSteps, List<Disabled> disabled) {
        boolean inOrder = availableSteps.instance().setup().network().ordered();
        var currentCounts = counts(node.state());
        var previousCounts =
                node.parent()
                        .map(ExplorationNode::state)
                        .map(PacketRow::counts)
                        .orElse(currentCounts);
        var deliveries = new HashMap<Packet<?>, List<Trace.Transition>>();
        var drops = new HashMap<Packet<?>, Trace.Transition>();
        for (var offer : availableSteps.offers()) {
            var transition = offer.transition();
            switch (transition.step()) {
                case Step.Taken taken ->
                        taken.received()
                                .ifPresent(p ->
                                        deliveries
                                                .computeIfAbsent(p, _ -> new ArrayList<>())
                                                .add(transition));
                case Step.Drop(var packet, var _) -> drops.putIfAbsent(packet, transition);
                case Step.Shared _, Step.Environmental _ -> {}
            }
        }
        var reasons = reasons(disabled);
        var rows = new ArrayList<PacketRow>();
        var packets = new ArrayList<Packet<?>>(currentCounts.keySet());
        previousCounts.keySet().stream()
                .filter(packet -> !currentCounts.containsKey(packet))
                .forEach(packets::add);
        packets.sort(
                inOrder ? BY_HOSTS : BY_HOSTS.thenComparing(it -> ValueText.call(it.message())));
        for (var packet : packets) {
            int count = currentCounts.getOrDefault(packet, 0);
            if (count == 0) {
                rows.add(row(packet, 1, Field.Kind.REMOVED, List.of(), Optional.empty(), ""));
                continue;
            }
            rows.add(
                    row(
                            packet,
                            count,
                            count > previousCounts.getOrDefault(packet, 0)
                                    ? Field.Kind.ADDED
                                    : Field.Kind.SAME,
                            deliveries.getOrDefault(packet, List.of()),
                            Optional.ofNullable(drops.get(packet)),
                            reasons.getOrDefault(packet, "")));
        }
        return rows;
    }

    private static PacketRow row(
            Packet<?> packet,
            int count,
            Field.Kind kind,
            List<Trace.Transition> deliveries,
            Optional<Trace.Transition> drop,
            String reason) {
        return new PacketRow(
                packet,
                ValueText.call(packet.message()),
                count,
                kind,
                deliveries,
                drop,
                deliveries.isEmpty() ? reason : "");
    }

    private static Map<Packet<?>, Integer> counts(GlobalState state) {
        var counts = new LinkedHashMap<Packet<?>, Integer>();
        state.network().forEach(packet -> counts.merge(packet, 1, Integer::sum));
        return counts;
    }

    private static Map<Packet<?>, String> reasons(List<Disabled> disabled) {
        return disabled.stream()
                .filter(each -> each.packet().isPresent())
                .collect(
                        Collectors.groupingBy(
                                each -> each.packet().orElseThrow(),
                                Collectors.mapping(
                                        Disabled::reason,
                                        Collectors.collectingAndThen(
                                                Collectors.toList(), PacketRow::joinDistinct))));
    }

    private static String joinDistinct(List<String> reasons) {
        return reasons.stream().distinct().collect(Collectors.joining("; "));
    }
}
