package dev.ironwright.samples.ringelection;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ringelection.RingElection.Bounds;
import dev.ironwright.samples.ringelection.RingElection.Candidacy;
import dev.ironwright.samples.ringelection.RingElection.Node;

/// The lemmas for `prove`.
@ProofOnly
interface RingElectionLemmas {

    /// Returns true if `first` comes before `second` on the ring, starting from `origin`.
    private static boolean comesFirst(HostId origin, HostId first, HostId second) {
        return Integer.compareUnsigned(
                        first.index() - origin.index(), second.index() - origin.index())
                < 0;
    }

    /// Each node keeps the identifier that the bounds give it.
    record NodeKeepsItsName(At<Node> node, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return node.state().name() == bounds.ids().get(node.id().index());
        }
    }

    /// A candidacy has passed only nodes with lower identifiers.
    record PassedNodesAreLower(At<Node> candidate, At<Node> node, Packet<Candidacy> candidacy)
            implements Invariant {
        @Override
        public boolean holds() {
            return candidate.state().name() != candidacy.message().name()
                    || !comesFirst(node.id(), candidacy.source(), candidate.id())
                    || node.state().name() < candidacy.message().name();
        }
    }
}
