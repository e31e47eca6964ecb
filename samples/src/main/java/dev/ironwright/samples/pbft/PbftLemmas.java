package dev.ironwright.samples.pbft;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.pbft.Pbft.Agreement;
import dev.ironwright.samples.pbft.Pbft.Bounds;
import dev.ironwright.samples.pbft.Pbft.Commit;
import dev.ironwright.samples.pbft.Pbft.Endorsement;
import dev.ironwright.samples.pbft.Pbft.Proposal;
import dev.ironwright.samples.pbft.Pbft.Replica;
import dev.ironwright.samples.pbft.Pbft.Value;
import dev.ironwright.samples.pbft.Pbft.ViewChange;

import java.util.Optional;
import java.util.function.Predicate;

/// The proof of agreement, for any number of views and all n > 3f.
///
/// Two quorums share a correct replica, so a view has certificates for at most one value. The central
/// lemma is [PrepareValueIsSafe]: when a correct replica endorses a value, no other value can be
/// decided in an earlier view.
@ProofOnly
@Proof(
        of = Agreement.class,
        followsFrom = {
            PbftLemmas.DecidedImpliesCommitSent.class,
            PbftLemmas.CommitsAgreeWithinView.class,
            PbftLemmas.LaterViewsPreserveDecision.class
        })
interface PbftLemmas {

    private static boolean sentPrepareOrProposal(
            HostId replica, Proposal proposal, Packets<Endorsement> endorsements) {
        return endorsements.stream()
                .anyMatch(it ->
                        it.source().equals(replica) && it.message().proposal().equals(proposal));
    }

    private static boolean hasSentCommit(
            HostId replica, Proposal proposal, Packets<Commit> commits) {
        return commits.stream()
                .anyMatch(it ->
                        it.source().equals(replica) && it.message().proposal().equals(proposal));
    }

    /// Returns true if all correct members of some quorum satisfy the condition.
    private static boolean someQuorumSatisfies(
            Hosts<Replica> replicas, Bounds bounds, Predicate<At<Replica>> condition) {
        return replicas.stream()
                        .filter(it -> bounds.isFaulty(it.id()) || condition.test(it))
                        .count()
                >= bounds.quorumSize();
    }

    /// Returns true if a correct replica has endorsed the proposal, and none has sent Commit for
    /// another value in its view.
    private static boolean hasPrepareAndNoCommitConflict(
            Proposal proposal,
            Packets<Endorsement> endorsements,
            Packets<Commit> commits,
            Bounds bounds) {
        return endorsements.stream()
                        .anyMatch(it ->
                                !bounds.isFaulty(it.source())
                                        && it.message().proposal().equals(proposal))
                && commits.stream()
                        .filter(it -> !bounds.isFaulty(it.source()))
                        .map(it -> it.message().proposal())
                        .allMatch(it -> it.view() != proposal.view() || it.equals(proposal));
    }

    // 1. A correct replica's state agrees with its messages.

    /// A replica has endorsed the value that it has accepted.
    @Proof
    record AcceptedImpliesPrepareSent(At<Replica> replica, Packets<Endorsement> endorsements)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = replica.state();
            return self.accepted().stream()
                    .allMatch(it ->
                            sentPrepareOrProposal(
                                    replica.id(), new Proposal(self.view(), it), endorsements));
        }
    }

    /// A replica remembers its endorsement until it leaves the view.
    @Proof
    record PrepareMatchesSenderState(
            Packet<Endorsement> endorsement, Hosts<Replica> replicas, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var sender = replicas.state(endorsement.source());
            var proposal = endorsement.message().proposal();
            return bounds.isFaulty(endorsement.source())
                    || proposal.view() < sender.view()
                    || proposal.view() == sender.view()
                            && sender.accepted().equals(Optional.of(proposal.value()));
        }
    }

    /// A replica endorses one value in a view.
    @Proof(uses = PrepareMatchesSenderState.class)
    record OnePrepareValuePerView(Packet<Endorsement> one, Packet<Endorsement> other, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return bounds.isFaulty(one.source())
                    || !one.source().equals(other.source())
                    || one.message().proposal().view() != other.message().proposal().view()
                    || one.message().proposal().equals(other.message().proposal());
        }
    }

    /// A prepared replica has sent Commit.
    @Proof
    record PreparedImpliesCommitSent(At<Replica> replica, Packets<Commit> commits)
            implements Invariant {
        @Override
        public boolean holds() {
            return replica.state().prepared().stream()
                    .allMatch(it ->
                            it.view() <= replica.state().view()
                                    && hasSentCommit(replica.id(), it, commits));
        }
    }

    /// A replica that has decided is correct, and has sent Commit.
    @Proof(uses = PreparedImpliesCommitSent.class)
    record DecidedImpliesCommitSent(At<Replica> replica, Packets<Commit> commits, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return replica.state().decided().stream()
                    .allMatch(it ->
                            it.view() >= 0
                                    && !bounds.isFaulty(replica.id())
                                    && hasSentCommit(replica.id(), it, commits));
        }
    }

    /// A replica replaces a certificate only by a later one.
    @Proof(uses = PreparedImpliesCommitSent.class)
    record PreparedViewAtLeastCommitView(
            Packet<Commit> commit, Hosts<Replica> replicas, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.isFaulty(commit.source())
                    || commit.message().proposal().view()
                            <= Pbft.viewOf(replicas.state(commit.source()).prepared());
        }
    }

    /// The sender of a ViewChange has left the earlier views, and hides no certificate of them.
    @Proof(uses = PreparedViewAtLeastCommitView.class)
    record ViewChangeHasLatestCertificate(
            Packet<ViewChange> report,
            Hosts<Replica> replicas,
            Packets<Commit> commits,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            int view = report.message().view();
            int reportedView = Pbft.viewOf(report.message().prepared());
            return bounds.isFaulty(report.source())
                    || replicas.state(report.source()).view() >= view
                            && commits.stream()
                                    .filter(it -> it.source().equals(report.source()))
                                    .map(it -> it.message().proposal())
                                    .allMatch(it -> it.view() >= view || it.view() <= reportedView);
        }
    }

    // 2. Certificates have quorums, so they agree within a view.

    /// A quorum has endorsed the proposal of a correct replica's Commit.
    @Proof(uses = AcceptedImpliesPrepareSent.class)
    record CommitHasPrepareQuorum(
            Packet<Commit> commit,
            Hosts<Replica> replicas,
            Packets<Endorsement> endorsements,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var proposal = commit.message().proposal();
            return bounds.isFaulty(commit.source())
                    || someQuorumSatisfies(
                            replicas,
                            bounds,
                            it -> sentPrepareOrProposal(it.id(), proposal, endorsements));
        }
    }

    /// A quorum has endorsed every reported certificate, even that of a faulty replica.
    @Proof(uses = {PreparedImpliesCommitSent.class, CommitHasPrepareQuorum.class})
    record CertificateHasPrepareQuorum(
            Packet<ViewChange> report,
            Hosts<Replica> replicas,
            Packets<Endorsement> endorsements,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var certificate = report.message().prepared();
            return certificate.isEmpty()
                    || someQuorumSatisfies(
                            replicas,
                            bounds,
                            it -> sentPrepareOrProposal(it.id(), certificate.get(), endorsements));
        }
    }

    /// Correct replicas send Commit for one value in a view, which one of them has endorsed.
    @Proof(followsFrom = {CommitHasPrepareQuorum.class, OnePrepareValuePerView.class})
    record CommitsAgreeWithinView(
            Packet<Commit> commit,
            Packets<Endorsement> endorsements,
            Packets<Commit> commits,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return bounds.isFaulty(commit.source())
                    || hasPrepareAndNoCommitConflict(
                            commit.message().proposal(), endorsements, commits, bounds);
        }
    }

    /// A reported certificate has that value too.
    @Proof(
            followsFrom = {
                CertificateHasPrepareQuorum.class,
                CommitHasPrepareQuorum.class,
                OnePrepareValuePerView.class
            })
    record CertificateAgreesWithCommits(
            Packet<ViewChange> report,
            Packets<Endorsement> endorsements,
            Packets<Commit> commits,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return report.message().prepared().stream()
                    .allMatch(
                            it -> hasPrepareAndNoCommitConflict(it, endorsements, commits, bounds));
        }
    }

    // 3. A view change preserves every possible decision.

    /// A quorum has left each earlier view without sending Commit for another value.
    @Proof(uses = {ViewChangeHasLatestCertificate.class, CertificateAgreesWithCommits.class})
    record PrepareValueIsSafe(
            Packet<Endorsement> endorsement,
            int view,
            Value value,
            Hosts<Replica> replicas,
            Packets<Commit> commits,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var sentProposal = endorsement.message().proposal();
            var rivalProposal = new Proposal(view, value);
            return bounds.isFaulty(endorsement.source())
                    || view >= sentProposal.view()
                    || value == sentProposal.value()
                    || someQuorumSatisfies(
                            replicas,
                            bounds,
                            it ->
                                    it.state().view() > view
                                            && !hasSentCommit(it.id(), rivalProposal, commits));
        }
    }

    /// A quorum has sent Commit for a decided proposal.
    @Proof(uses = PreparedImpliesCommitSent.class)
    record DecisionHasQuorum(
            At<Replica> replica, Hosts<Replica> replicas, Packets<Commit> commits, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var decision = replica.state().decided();
            return decision.isEmpty()
                    || bounds.views().contains(decision.get().view())
                            && someQuorumSatisfies(
                                    replicas,
                                    bounds,
                                    it -> hasSentCommit(it.id(), decision.get(), commits));
        }
    }

    /// In later views, correct replicas endorse only the decided value.
    @Proof(followsFrom = {PrepareValueIsSafe.class, DecisionHasQuorum.class})
    record LaterViewsPreserveDecision(
            At<Replica> replica, Packet<Endorsement> endorsement, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var sentProposal = endorsement.message().proposal();
            return bounds.isFaulty(endorsement.source())
                    || replica.state().decided().stream()
                            .allMatch(it ->
                                    it.view() >= sentProposal.view()
                                            || it.value() == sentProposal.value());
        }
    }
}
