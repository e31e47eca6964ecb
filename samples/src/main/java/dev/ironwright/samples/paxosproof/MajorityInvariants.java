package dev.ironwright.samples.paxosproof;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.paxosproof.PaxosProof.Accepted;
import dev.ironwright.samples.paxosproof.PaxosProof.Bounds;
import dev.ironwright.samples.paxosproof.PaxosProof.Proposer;

/// Agreement for any number of acceptors. These claims count all votes, which takes more sets of
/// packets than `induct` can enumerate.
@ProofOnly
interface MajorityInvariants {

    /// Returns true if a majority has cast this vote, so that its value is chosen.
    private static boolean hasMajority(
            Packet<Accepted> vote, Packets<Accepted> votes, Bounds bounds) {
        return bounds.isMajority(votes.sources(vote.message()::equals).size());
    }

    /// Every later ballot proposes the value that a majority has voted for.
    record MajorityValueIsProposed(
            Packet<Accepted> vote, Packets<Accepted> votes, At<Proposer> later, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return !hasMajority(vote, votes, bounds)
                    || PaxosProof.ballotOf(later.id()) <= vote.message().ballot()
                    || later.state().proposed().isEmpty()
                    || later.state().proposed().get() == vote.message().value();
        }
    }

    /// All majorities vote for the same value.
    record MajoritiesAgree(
            Packet<Accepted> first, Packet<Accepted> second, Packets<Accepted> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return !hasMajority(first, votes, bounds)
                    || !hasMajority(second, votes, bounds)
                    || first.message().value() == second.message().value();
        }
    }
}
