package dev.ironwright.samples.ringelection;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.samples.ringelection.RingElection.Bounds;
import dev.ironwright.samples.ringelection.RingElection.Candidacy;
import dev.ironwright.samples.ringelection.RingElection.LeaderIsTheGreatest;
import dev.ironwright.samples.ringelection.RingElection.Node;
import dev.ironwright.samples.ringelection.RingElection.OneLeader;
import dev.ironwright.samples.ringelection.RingElection.Status;
import dev.ironwright.samples.ringelection.RingElection.TheGreatestIsElected;
import dev.ironwright.samples.ringelection.RingElectionLemmas.CandidateIdBelongsToNode;
import dev.ironwright.samples.ringelection.RingElectionLemmas.MaxIdIsInFlight;
import dev.ironwright.samples.ringelection.RingElectionLemmas.NodeKeepsItsName;
import dev.ironwright.samples.ringelection.RingElectionLemmas.PassedNodesAreLower;

/// The lemmas for `prove`.
@ProofOnly
@Proof(
        of = LeaderIsTheGreatest.class,
        uses = {NodeKeepsItsName.class, PassedNodesAreLower.class})
@Proof(
        of = OneLeader.class,
        followsFrom = {NodeKeepsItsName.class, LeaderIsTheGreatest.class})
@Proof(
        of = TheGreatestIsElected.class,
        uses = {NodeKeepsItsName.class, CandidateIdBelongsToNode.class, MaxIdIsInFlight.class})
interface RingElectionLemmas {

    /// Returns true if `first` comes before `second` on the ring, starting from `origin`.
    private static boolean precedesOnRing(HostId origin, HostId first, HostId second) {
        return Integer.compareUnsigned(
                        first.index() - origin.index(), second.index() - origin.index())
                < 0;
    }

    /// Each node keeps the identifier that the bounds give it.
    @Proof
    record NodeKeepsItsName(At<Node> node, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return node.state().name() == bounds.ids().get(node.id().index());
        }
    }

    /// A candidacy has passed only nodes with lower identifiers.
    @Proof(uses = NodeKeepsItsName.class)
    record PassedNodesAreLower(At<Node> candidate, At<Node> node, Packet<Candidacy> candidacy)
            implements Invariant {
        @Override
        public boolean holds() {
            return candidate.state().name() != candidacy.message().name()
                    || !precedesOnRing(node.id(), candidacy.source(), candidate.id())
                    || node.state().name() < candidacy.message().name();
        }
    }

    /// For liveness: a candidacy has the name of a node, so none passes the greatest.
    @Proof
    record CandidateIdBelongsToNode(Packet<Candidacy> candidacy, Hosts<Node> all)
            implements Invariant {
        @Override
        public boolean holds() {
            return all.states().anyMatch(node -> node.name() == candidacy.message().name());
        }
    }

    /// For liveness: the highest candidate's identifier is in flight until it is elected.
    @Proof(uses = {NodeKeepsItsName.class, CandidateIdBelongsToNode.class})
    record MaxIdIsInFlight(At<Node> node, Hosts<Node> all, Packets<Candidacy> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = node.state();
            return all.states().anyMatch(other -> other.name() > self.name())
                    || self.status() == Status.IDLE
                    || self.status() == Status.LEADER
                    || sent.messages().anyMatch(it -> it.name() == self.name());
        }
    }
}
