package dev.ironwright.reports.intervention;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The start or end of a fault that the user has injected.
///
/// @param description a sentence such as `replica0 is stopped`
/// @param isRecovery whether a fault ends
public record FaultEvent(String description, boolean isRecovery) {

    /// Returns the events that turn one set of interventions into another.
    ///
    /// @param previousInterventions the interventions of the previous state
    /// @param step the step from that state, or empty for an initial state
    public static List<FaultEvent> between(
            UserInterventions previousInterventions,
            Optional<Step> step,
            UserInterventions interventions) {
        var events = new ArrayList<FaultEvent>();
        addEvents(
                previousInterventions.stoppedHosts(),
                interventions.stoppedHosts(),
                "%s is stopped",
                "%s resumes",
                events);
        var oldFaults = previousInterventions.networkFaults();
        var newFaults = interventions.networkFaults();
        addEvents(
                oldFaults.isolatedHosts(),
                newFaults.isolatedHosts(),
                "%s is isolated",
                "%s is reconnected",
                events);
        if (!newFaults.groups().equals(oldFaults.groups())) {
            events.add(
                    newFaults.groups().isEmpty()
                            ? new FaultEvent("The partition heals", true)
                            : new FaultEvent("Partition: " + newFaults.describeGroups(), false));
        }
        addEvents(
                oldFaults.cutLinks(),
                newFaults.cutLinks(),
                "The link %s is cut",
                "The link %s is restored",
                events);
        var inheritedDrops =
                step.map(previousInterventions::afterStep)
                        .orElse(previousInterventions)
                        .droppedPackets();
        var droppedPackets = Sets.difference(interventions.droppedPackets(), inheritedDrops);
        if (!droppedPackets.isEmpty()) {
            events.add(new FaultEvent("Dropped: " + describePackets(droppedPackets), false));
        }
        var restoredPackets = Sets.difference(inheritedDrops, interventions.droppedPackets());
        if (!restoredPackets.isEmpty()) {
            events.add(new FaultEvent("Restored: " + describePackets(restoredPackets), true));
        }
        return events;
    }

    private static <T> void addEvents(
            Set<T> oldFaults,
            Set<T> newFaults,
            String startFormat,
            String endFormat,
            List<FaultEvent> events) {
        Sets.difference(oldFaults, newFaults)
                .forEach(it -> events.add(new FaultEvent(endFormat.formatted(it), true)));
        Sets.difference(newFaults, oldFaults)
                .forEach(it -> events.add(new FaultEvent(startFormat.formatted(it), false)));
    }

    private static String describePackets(Set<Packet<?>> packets) {
        var packet = packets.iterator().next();
        return packets.size() > 1
                ? packets.size() + " packets"
                : "%s from %s to %s"
                        .formatted(
                                packet.message().getClass().getSimpleName(),
                                packet.source(),
                                packet.destination());
    }
}
