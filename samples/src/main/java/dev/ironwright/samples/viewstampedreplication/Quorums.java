package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.DoViewChange;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Lists the quorums among which [ViewChanges.BeginView] chooses. Nothing here is part of the
/// protocol. A plain list of all subsets would do, except for two requirements:
///
/// - The prover cannot enumerate the subsets of a set of unknown size, but it can enumerate pairs.
///   Each quorum is therefore represented by the two members that determine its result.
/// - Replaying a stored journal selects an outcome by its index, so the quorums must stay in the
///   order of the first release.
interface Quorums {

    /// Two members of a quorum that have its most recent log and its highest commit number.
    record Pair(DoViewChange one, DoViewChange other) {}

    /// Returns the deciding members of each quorum of `size` distinct senders.
    static List<List<DoViewChange>> among(List<Packet<DoViewChange>> received, int size) {
        var pairs = received.stream().flatMap(one -> pairsWith(one, received, size)).toList();
        // This only orders the pairs. It neither adds nor removes one.
        var ordered = inJournalOrder(Set.copyOf(received), size).stream().filter(pairs::contains);
        return Stream.concat(ordered, pairs.stream())
                .map(pair -> List.of(pair.one(), pair.other()))
                .toList();
    }

    private static Stream<Pair> pairsWith(
            Packet<DoViewChange> one, List<Packet<DoViewChange>> all, int size) {
        return all.stream()
                .filter(other -> !other.source().equals(one.source()))
                .filter(other -> decideAQuorum(one.message(), other.message(), all, size))
                .map(other -> new Pair(one.message(), other.message()));
    }

    /// Whether `size` senders have no more recent log and no higher commit number than these two.
    private static boolean decideAQuorum(
            DoViewChange one, DoViewChange other, List<Packet<DoViewChange>> all, int size) {
        var recency = ViewChanges.byRecency();
        var latest = recency.compare(one, other) >= 0 ? one : other;
        int commit = Math.max(one.commit(), other.commit());
        var quorum =
                all.stream()
                        .filter(it -> recency.compare(it.message(), latest) <= 0)
                        .filter(it -> it.message().commit() <= commit)
                        .map(Packet::source)
                        .distinct();
        return quorum.count() >= size;
    }

    /// Returns a pair for each quorum, in the order of the senders. The list is empty for quorums
    /// of two, which [#among] visits in that order anyway.
    @Opaque
    private static List<Pair> inJournalOrder(Set<Packet<DoViewChange>> received, int size) {
        if (size == 2) return List.of();
        var bySender =
                received.stream()
                        .sorted(Comparator.comparingInt(it -> it.source().index()))
                        .toList();
        return subsets(bySender, size).stream().map(Quorums::pairOf).toList();
    }

    private static Pair pairOf(List<DoViewChange> quorum) {
        var latest = Collections.max(quorum, ViewChanges.byRecency());
        var others = new ArrayList<>(quorum);
        others.remove(latest);
        var furthest = Collections.max(others, Comparator.comparingInt(DoViewChange::commit));
        return new Pair(latest, furthest);
    }

    /// Returns all selections of `size` messages from distinct replicas.
    private static List<List<DoViewChange>> subsets(List<Packet<DoViewChange>> packets, int size) {
        if (size == 0) return List.of(List.of());
        var subsets = new ArrayList<List<DoViewChange>>();
        for (int i = 0; i < packets.size(); i++) {
            var first = packets.get(i);
            var later = packets.subList(i + 1, packets.size());
            var others = Values.filter(later, it -> !it.source().equals(first.source()));
            for (var rest : subsets(others, size - 1)) {
                subsets.add(Values.append(rest, first.message()));
            }
        }
        return subsets;
    }
}
