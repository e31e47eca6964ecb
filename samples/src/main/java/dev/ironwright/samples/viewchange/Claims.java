package dev.ironwright.samples.viewchange;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewchange.ViewChange.*;

/// The safety claims and goals. The liveness theorem is in `Progress`.
public interface Claims {

    /// Timeouts grow without limit. This linear bound is all that the proof needs of doubling.
    @Proof
    record TimeoutsGrow(Hosts<Replica> replicas, Packets<NewView> newViews, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return replicas.states()
                            .allMatch(it ->
                                    it.view() >= 0
                                            && it.timeout() >= bounds.firstTimeout() + it.view())
                    && newViews.messages()
                            .allMatch(it -> it.timeout() >= bounds.firstTimeout() + it.view());
        }
    }

    /// A view has at most one proposer.
    @Proof(uses = Invariants.ProposerIsLeader.class)
    record OneProposerPerView(Packet<Proposal> one, Packet<Proposal> other) implements Invariant {
        @Override
        public boolean holds() {
            return !one.message().equals(other.message()) || one.source().equals(other.source());
        }
    }

    /// A replica answers only after a majority has voted for it.
    @Proof(uses = Invariants.VotersHaveVoted.class)
    record AnswerHasMajority(At<Replica> leader, Packets<Vote> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var replicas = HostId.all(Replica.class, bounds.replicas());
            return !leader.state().hasAnswered()
                    || replicas.stream().filter(this::hasVoted).count() > bounds.replicas() / 2;
        }

        private boolean hasVoted(HostId voter) {
            return votes.stream()
                    .anyMatch(it ->
                            it.source().equals(voter) && it.destination().equals(leader.id()));
        }
    }

    /// A view starts only after a majority has suspected the one before it.
    @Proof(uses = Invariants.SuspectorsHaveSent.class)
    record MajorityEndsView(Packet<NewView> next, Packets<Suspicion> suspicions, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var replicas = HostId.all(Replica.class, bounds.replicas());
            return replicas.stream().filter(this::hasSuspected).count() > bounds.replicas() / 2;
        }

        private boolean hasSuspected(HostId replica) {
            int view = next.message().view() - 1;
            return suspicions.stream()
                    .anyMatch(it -> it.source().equals(replica) && it.message().view() == view);
        }
    }

    /// The request can be answered without a view change.
    record FirstLeaderAnswers(At<Replica> replica) implements Reachable {
        @Override
        public boolean holds() {
            return replica.state().view() == 0 && replica.state().hasAnswered();
        }
    }

    /// The request can be answered by the leader of a later view.
    @When("canChangeLeader")
    record NextLeaderAnswers(At<Replica> replica) implements Reachable {
        @Override
        public boolean holds() {
            return replica.id().index() > 0 && replica.state().hasAnswered();
        }
    }
}
