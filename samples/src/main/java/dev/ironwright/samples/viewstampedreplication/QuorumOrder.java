package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.DoViewChange;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/// The order of the outcomes of [ViewChanges.BeginView]. It is not part of the protocol, but it
/// must not change, because replaying a stored journal selects an outcome by its index.
interface QuorumOrder {

    /// Returns the state that results from each quorum of `size` senders, in the order of the
    /// senders. The list is empty for quorums of two, which `BeginView` visits in that order.
    @Opaque
    static List<Replica> states(Replica self, Set<Packet<DoViewChange>> doViewChanges, int size) {
        if (size == 2) return List.of();
        var bySender =
                doViewChanges.stream()
                        .sorted(Comparator.comparingInt(it -> it.source().index()))
                        .toList();
        return quorums(bySender, size).stream().map(quorum -> stateFrom(self, quorum)).toList();
    }

    private static Replica stateFrom(Replica self, List<DoViewChange> quorum) {
        var latest =
                quorum.stream()
                        .max(
                                Comparator.comparingInt(DoViewChange::lastNormal)
                                        .thenComparingInt(it -> it.log().size()))
                        .orElseThrow();
        int commit = quorum.stream().mapToInt(DoViewChange::commit).max().orElseThrow();
        return self.enterView(self.view(), latest.log(), commit);
    }

    /// Returns all selections of `size` messages from distinct replicas.
    private static List<List<DoViewChange>> quorums(List<Packet<DoViewChange>> packets, int size) {
        if (size == 0) return List.of(List.of());
        var quorums = new ArrayList<List<DoViewChange>>();
        for (int i = 0; i < packets.size(); i++) {
            var first = packets.get(i);
            var later = packets.subList(i + 1, packets.size());
            var others = Values.filter(later, it -> !it.source().equals(first.source()));
            for (var rest : quorums(others, size - 1)) {
                quorums.add(Values.append(rest, first.message()));
            }
        }
        return quorums;
    }
}
