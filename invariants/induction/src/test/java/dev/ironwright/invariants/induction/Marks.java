package dev.ironwright.invariants.induction;

import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Values;

import java.util.List;
import java.util.Map;

/// Six servers whose terms are in a shared list, and whose saved terms are in a shared map.
public final class Marks implements Protocol<Marks.Bounds> {
    record Bounds(@Default("false") boolean validates) {
        List<Integer> ids() {
            return Values.range(0, 5);
        }
    }

    record Cluster(List<Integer> term, Map<Integer, Integer> saved, Bounds bounds) {
        Cluster {
            if (bounds.validates && term.getFirst() < saved.getOrDefault(0, 0)) {
                throw new IllegalArgumentException("the first mark is ahead");
            }
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .shared(
                        new Cluster(
                                Values.map(bounds.ids(), _ -> 0),
                                Values.mapOf(bounds.ids(), _ -> 0),
                                bounds));
    }

    record Advance(int id) implements SharedAction<Cluster> {
        @Override
        public Outcome<Cluster> step(Cluster cluster) {
            int term = cluster.term.get(id);
            return id > 1 || term == 3
                    ? stay()
                    : to(
                            new Cluster(
                                    Values.replace(cluster.term, id, term + 1),
                                    Values.put(cluster.saved, id, term),
                                    cluster.bounds));
        }
    }

    record NotAhead(Cluster cluster, int id) implements Invariant {
        @Override
        public boolean holds() {
            return cluster.saved.getOrDefault(id, 0) <= cluster.term.get(id);
        }
    }

    record NeverSavesTwo(Cluster cluster, int id) implements Invariant {
        @Override
        public boolean holds() {
            return cluster.saved.getOrDefault(id, 0) != 2;
        }
    }
}
