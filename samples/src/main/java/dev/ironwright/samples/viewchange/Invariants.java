package dev.ironwright.samples.viewchange;

import static dev.ironwright.samples.viewchange.Assumptions.*;
import static dev.ironwright.samples.viewchange.Conditions.*;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewchange.ViewChange.*;

/// Lemmas that relate the replicas' states to the packets, in all executions.
@ProofOnly
interface Invariants {

    /// Only the leader of a view proposes in it.
    @Proof
    record ProposerIsLeader(Packet<Proposal> proposal, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return proposal.source().index()
                    == Math.floorMod(proposal.message().view(), bounds.replicas());
        }
    }

    /// A leader counts only votes that were sent to it in its view.
    @Proof
    record VotersHaveVoted(At<Replica> leader, Packets<Vote> votes) implements Invariant {
        @Override
        public boolean holds() {
            var vote = new Vote(leader.state().view());
            return leader.state().voters().stream()
                    .allMatch(it -> contains(votes, new Packet<>(it, leader.id(), vote)));
        }
    }

    /// A replica has announced its view to every replica.
    @Proof
    record ViewWasSent(At<Replica> one, At<Replica> other, Packets<NewView> newViews)
            implements Invariant {
        @Override
        public boolean holds() {
            var view = new NewView(one.state().view(), one.state().timeout());
            return view.view() == 0 || contains(newViews, new Packet<>(one.id(), other.id(), view));
        }
    }

    /// A leader's proposal was sent to every replica.
    @Proof
    record ProposalWasSent(At<Replica> one, At<Replica> other, Packets<Proposal> proposals)
            implements Invariant {
        @Override
        public boolean holds() {
            var proposal = new Proposal(one.state().view());
            return !one.state().hasProposed()
                    || contains(proposals, new Packet<>(one.id(), other.id(), proposal));
        }
    }

    /// A replica's suspicion was sent to every replica.
    @Proof
    record SuspicionWasSent(At<Replica> one, At<Replica> other, Packets<Suspicion> suspicions)
            implements Invariant {
        @Override
        public boolean holds() {
            var suspicion = new Suspicion(one.state().view());
            return !one.state().suspects()
                    || contains(suspicions, new Packet<>(one.id(), other.id(), suspicion));
        }
    }

    /// A replica counts only suspicions that were sent to it.
    @Proof
    record SuspectorsHaveSent(At<Replica> replica, Packets<Suspicion> suspicions)
            implements Invariant {
        @Override
        public boolean holds() {
            var suspicion = new Suspicion(replica.state().view());
            return replica.state().suspectors().stream()
                    .allMatch(
                            it -> contains(suspicions, new Packet<>(it, replica.id(), suspicion)));
        }
    }

    /// The late view lasts until a live replica suspects it, because majorities intersect.
    @Proof(uses = SuspectorsHaveSent.class)
    record ViewLasts(
            Hosts<Replica> replicas,
            Packets<NewView> newViews,
            Packets<Suspicion> suspicions,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            boolean isNotPassed =
                    replicas.states().allMatch(it -> it.view() <= lateView())
                            && newViews.messages().allMatch(it -> it.view() <= lateView());
            return !majorityIsLive(bounds)
                    || lateView() < 0
                    || isSuspected(suspicions)
                    || isNotPassed;
        }
    }
}
