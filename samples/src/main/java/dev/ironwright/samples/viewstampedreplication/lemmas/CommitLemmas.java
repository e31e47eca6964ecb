package dev.ironwright.samples.viewstampedreplication.lemmas;

import static dev.ironwright.samples.viewstampedreplication.lemmas.LogLemmas.agreeUpTo;
import static dev.ironwright.samples.viewstampedreplication.lemmas.ViewLemmas.reaches;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.NormalOperation;
import dev.ironwright.samples.viewstampedreplication.Replica;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;
import dev.ironwright.samples.viewstampedreplication.Safety.*;
import dev.ironwright.samples.viewstampedreplication.StateTransfer;
import dev.ironwright.samples.viewstampedreplication.ViewChanges;
import dev.ironwright.samples.viewstampedreplication.lemmas.LogLemmas.*;
import dev.ironwright.samples.viewstampedreplication.lemmas.QuorumLemmas.*;
import dev.ironwright.samples.viewstampedreplication.lemmas.ViewLemmas.*;

/// The proof that committed operations survive every view change and state transfer, for any
/// number of replicas, clients, requests and views. It assumes that no replica loses its
/// state.
///
/// The network keeps every packet, so the lemmas use the packets as the history of an
/// execution. A *report* is a DoViewChange message. Read the parts in this order:
///
/// 1. [ViewLemmas]: a replica's report includes everything that it has acknowledged before,
///    and it acknowledges nothing in the old view afterwards.
/// 2. [LogLemmas]: each view has one log, and every copy from that view is a part of it.
/// 3. [QuorumLemmas]: every view after that of a Commit message starts with the entries that
///    the message covers. This is the central argument.
/// 4. This file: every commit number and every reply goes back to a Commit message, so part 3
///    applies to it.
///
/// State transfer makes part 2 depend on this part, so this file names those premises. That is
/// sound, because a lemma assumes others only in the state before a step.
/// [RecoveryLemmas] extends the proof to crashes, for a corrected recovery.
@ProofOnly
@Theorem(
        value = {
            CommittedSurvives.class,
            CommittedPrefixAgrees.class,
            CommitWithinLog.class,
            OnePrimaryPerView.class,
            ViewstampIsUnique.class,
            LogsOfAViewAgree.class,
            KeepsTheLogOfItsView.class
        },
        set = "crashes=0")
@Proof(
        of = CommittedPrefixAgrees.class,
        followsFrom = {
            StatusMatchesViews.class,
            CommitWithinLog.class,
            CommitLemmas.ExecutedSurvives.class,
            LogsOfAViewAgree.class,
            KeepsTheLogOfItsView.class,
            ReplicaFollowsStart.class
        })
@Proof(
        of = CommitWithinLog.class,
        followsFrom = {
            CommitLemmas.ReplicaCommitIsJustified.class,
            ReplicaFollowsStart.class,
            StartHasCommitted.class
        })
@Proof(
        of = CommittedSurvives.class,
        followsFrom = {
            CommitLemmas.ReplyIsCommitted.class,
            ReplyHasEntry.class,
            ReplyFollowsStart.class,
            StartHasCommitted.class,
            CommitLemmas.LaterStartsAgree.class,
            OnePrimaryPerView.class,
            ViewstampIsUnique.class,
            PrepareFollowsStart.class
        })
@Proof(
        of = ReplicaHasEntries.class,
        during = StateTransfer.ReceiveNewState.class,
        uses = {
            TransferHasEntries.class,
            TransferFollowsStart.class,
            CommitLemmas.ExecutedSurvives.class
        })
@Proof(of = NormalOperation.CommitNext.class, uses = CommitWithinLog.class)
interface CommitLemmas {

    /// Returns whether a Commit message covers this commit number, and a log with the
    /// position (`view`, `length`) has reached it in that message's view.
    static boolean isJustified(int commit, int view, int length, Packets<Commit> commits) {
        return commit == 0
                || commit > 0
                        && commits.messages()
                                .anyMatch(it ->
                                        it.commit() >= commit
                                                && reaches(view, length, it.view(), commit));
    }

    /// A replica's commit number goes back to a Commit message.
    @Proof(uses = {StatusMatchesViews.class, CommitWithinLog.class})
    @Proof(during = NormalOperation.ReceivePrepare.class, uses = PrepareCommitIsJustified.class)
    @Proof(
            during = ViewChanges.BeginView.class,
            uses = {ReportCommitIsJustified.class, ReportFollowsStart.class})
    @Proof(during = ViewChanges.ReceiveStartView.class, uses = StartCommitIsJustified.class)
    @Proof(during = StateTransfer.ReceiveNewState.class, uses = TransferCommitIsJustified.class)
    record ReplicaCommitIsJustified(At<Replica> replica, Packets<Commit> commits)
            implements Invariant {
        @Override
        public boolean holds() {
            var state = replica.state();
            return isJustified(state.commit(), state.lastNormal(), state.opNumber(), commits);
        }
    }

    /// So does the commit number in a Prepare message.
    @Proof(uses = {StatusMatchesViews.class, ReplicaCommitIsJustified.class})
    record PrepareCommitIsJustified(Packet<Prepare> sent, Packets<Commit> commits)
            implements Invariant {
        @Override
        public boolean holds() {
            var prepare = sent.message();
            return isJustified(prepare.commit(), prepare.view(), prepare.opNumber(), commits);
        }
    }

    /// So does the commit number in a DoViewChange message.
    @Proof(uses = ReplicaCommitIsJustified.class)
    record ReportCommitIsJustified(Packet<DoViewChange> sent, Packets<Commit> commits)
            implements Invariant {
        @Override
        public boolean holds() {
            var report = sent.message();
            return isJustified(report.commit(), report.lastNormal(), report.log().size(), commits);
        }
    }

    /// So does the commit number in a StartView message.
    @Proof(
            uses = {
                StatusMatchesViews.class,
                ReplicaCommitIsJustified.class,
                ReportCommitIsJustified.class,
                ReportFollowsStart.class
            })
    record StartCommitIsJustified(Packet<StartView> sent, Packets<Commit> commits)
            implements Invariant {
        @Override
        public boolean holds() {
            var start = sent.message();
            return isJustified(start.commit(), start.view(), start.log().size(), commits);
        }
    }

    /// So does the commit number in a NewState message.
    @Proof(uses = {StatusMatchesViews.class, ReplicaCommitIsJustified.class})
    record TransferCommitIsJustified(Packet<NewState> sent, Packets<Commit> commits)
            implements Invariant {
        @Override
        public boolean holds() {
            var state = sent.message();
            return isJustified(
                    state.commit(), state.view(), state.after() + state.rest().size(), commits);
        }
    }

    /// So does the op-number in a reply.
    @Proof
    @Proof(
            during = ViewChanges.BeginView.class,
            uses = {
                StatusMatchesViews.class,
                ReportCommitIsJustified.class,
                ReportFollowsStart.class
            })
    record ReplyIsCommitted(Packet<Reply> sent, Packets<Commit> commits) implements Invariant {
        @Override
        public boolean holds() {
            var reply = sent.message();
            return isJustified(reply.result(), reply.view(), reply.result(), commits);
        }
    }

    /// All views after that of a Commit message start with the same committed operations.
    @Proof(
            followsFrom = {
                StartHasCommitted.class,
                OnePrimaryPerView.class,
                ViewstampIsUnique.class,
                PrepareFollowsStart.class
            })
    record LaterStartsAgree(Packet<Commit> sent, Packet<StartView> one, Packet<StartView> other)
            implements Invariant {
        @Override
        public boolean holds() {
            var commit = sent.message();
            return one.message().view() <= commit.view()
                    || other.message().view() <= commit.view()
                    || agreeUpTo(commit.commit(), one.message().log(), other.message().log());
        }
    }

    /// Every later view starts with the operations that a replica has executed.
    @Proof(
            followsFrom = {
                ReplicaCommitIsJustified.class,
                ReplicaHasEntries.class,
                ReplicaFollowsStart.class,
                CommitWithinLog.class,
                StartHasCommitted.class,
                LaterStartsAgree.class,
                OnePrimaryPerView.class,
                ViewstampIsUnique.class,
                PrepareFollowsStart.class
            })
    record ExecutedSurvives(At<Replica> replica, Packet<StartView> start) implements Invariant {
        @Override
        public boolean holds() {
            var state = replica.state();
            return start.message().view() <= state.lastNormal()
                    || agreeUpTo(state.commit(), state.log(), start.message().log());
        }
    }
}
