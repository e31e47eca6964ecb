package dev.ironwright.operations.explore;

import dev.ironwright.protocols.HostId;
import dev.ironwright.reports.intervention.UserInterventions;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The user's faults in words, short enough for one line of the window.
///
/// @param lasting the clause that follows "while", such as `broker4 is isolated`
/// @param ending the clause that follows "after", such as `it reconnects`
record FaultText(String lasting, String ending) {
    private static final int MAX_NAMED = 2;

    static FaultText of(UserInterventions faults) {
        var parts = new ArrayList<FaultText>();
        addHosts(parts, faults.stoppedHosts(), "stopped", "resume");
        addHosts(parts, faults.isolatedHosts(), "isolated", "reconnect");
        if (!faults.networkFaults().groups().isEmpty()) {
            parts.add(new FaultText("the network is partitioned", "it heals"));
        }
        addCount(parts, faults.networkFaults().cutLinks().size(), "link", "cut");
        addCount(parts, faults.droppedPackets().size(), "packet", "dropped");
        if (parts.size() == 1) {
            return parts.getFirst();
        }
        return parts.size() == MAX_NAMED
                ? new FaultText(
                        parts.getFirst().lasting + " and " + parts.getLast().lasting,
                        "these faults end")
                : new FaultText("the injected faults last", "they end");
    }

    private static void addHosts(
            List<FaultText> parts, Set<HostId> hosts, String state, String verb) {
        var names = hosts.stream().sorted().map(HostId::toString).toList();
        if (names.size() == 1) {
            parts.add(new FaultText(names.getFirst() + " is " + state, "it " + verb + "s"));
        } else if (!names.isEmpty()) {
            var subject =
                    names.size() > MAX_NAMED
                            ? names.size() + " hosts"
                            : String.join(" and ", names);
            parts.add(new FaultText(subject + " are " + state, "they " + verb));
        }
    }

    private static void addCount(List<FaultText> parts, int count, String noun, String state) {
        if (count == 1) {
            parts.add(new FaultText("a " + noun + " is " + state, "it is restored"));
        } else if (count > 1) {
            parts.add(new FaultText(count + " " + noun + "s are " + state, "they are restored"));
        }
    }
}
