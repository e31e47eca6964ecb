package dev.ironwright.samples.raft.lemmas;

import static dev.ironwright.samples.raft.lemmas.CompletenessLemmas.followsCommittable;
import static dev.ironwright.samples.raft.lemmas.CompletenessLemmas.followsCreatedEntry;
import static dev.ironwright.samples.raft.lemmas.CompletenessLemmas.hasAcked;
import static dev.ironwright.samples.raft.lemmas.CompletenessLemmas.repeatsEntry;
import static dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.agreesAt;
import static dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.agreesUpTo;
import static dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.wasSent;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.raft.Elections.BecomeLeader;
import dev.ironwright.samples.raft.Log.Entry;
import dev.ironwright.samples.raft.Raft.Bounds;
import dev.ironwright.samples.raft.RaftMessage.AppendEntries;
import dev.ironwright.samples.raft.RaftMessage.Appended;
import dev.ironwright.samples.raft.Replication.AdvanceCommitIndex;
import dev.ironwright.samples.raft.Replication.ClientRequest;
import dev.ironwright.samples.raft.Replication.CopyEntry;
import dev.ironwright.samples.raft.Replication.SendHeartbeat;
import dev.ironwright.samples.raft.Safety.LeaderCompleteness;
import dev.ironwright.samples.raft.Safety.StateMachineSafety;
import dev.ironwright.samples.raft.Server;
import dev.ironwright.samples.raft.lemmas.CompletenessLemmas.LaterTermsKeepCommittable;
import dev.ironwright.samples.raft.lemmas.CompletenessLemmas.LeaderHasCommittable;
import dev.ironwright.samples.raft.lemmas.CompletenessLemmas.NoCreatedEntryBeforeElection;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.CheckImpliesAgreement;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.CopyAgreesWithSender;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.LeaderSentItsEntries;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.NoAppendToSelf;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.OneEntryPerPosition;
import dev.ironwright.samples.raft.lemmas.RaftLemmas.NoFutureTermInLog;

import java.util.stream.IntStream;

/// The proof of leader completeness and state machine safety, for any number of servers,
/// terms and entries. It builds on election safety and log matching from [RaftLemmas].
///
/// 1. [LeaderLogLemmas]: the messages of a term spell out its leader's log, and every log is
///    a prefix of such a log.
/// 2. [RetentionLemmas]: a server that has stored an entry keeps it, and votes only for
///    candidates that have it, unless a later leader has contested the entry.
/// 3. [CompletenessLemmas]: if a majority can acknowledge an entry in the term that created
///    it, one of them votes in each later election. Every later leader has the entry, so none
///    contests it.
/// 4. This file: every commit index goes back to a leader's announcement that such an entry
///    has a majority. All later terms agree up to that entry, so committed entries never
///    conflict.
@ProofOnly
@Proof(
        of = LeaderCompleteness.class,
        followsFrom = {
            CommitLemmas.SentCommitIsCovered.class,
            CommitLemmas.LeaderHasAnnounced.class,
            CommitLemmas.LaterTermsKeepAnnounced.class,
            OneEntryPerPosition.class
        })
@Proof(
        of = StateMachineSafety.class,
        followsFrom = {
            CommitLemmas.CommittedWasDeclared.class,
            CommitLemmas.DeclaredIsFinal.class,
            NoAppendToSelf.class
        })
interface CommitLemmas {

    /// Returns true if a message announces the commit of the created entry that it follows.
    private static boolean isAnnouncement(AppendEntries append) {
        return followsCreatedEntry(append) && append.commitIndex() == append.previous();
    }

    /// Returns true if an announcement covers a position, and is not later than the term.
    private static boolean covers(AppendEntries append, int position, int term) {
        return isAnnouncement(append) && append.term() <= term && position < append.previous();
    }

    /// Returns true if an announcement of the term, or of an earlier one, covers a commit
    /// index.
    private static boolean isCovered(int commitIndex, int term, Packets<AppendEntries> all) {
        return commitIndex <= 0 || all.messages().anyMatch(it -> covers(it, commitIndex - 1, term));
    }

    /// Returns true if a leader, in the term or before, had this entry and declared it
    /// committed.
    private static boolean wasDeclared(
            int position, Entry entry, int term, Packets<AppendEntries> all) {
        return all.messages()
                .filter(it -> it.term() <= term && position < it.commitIndex())
                .anyMatch(it -> wasSent(it.term(), position, entry, all));
    }

    /// Returns true if a majority, with the leader, has acknowledged an index in the term.
    private static boolean hasMajority(
            HostId leader,
            int term,
            int index,
            Hosts<Server> servers,
            Packets<Appended> acks,
            Bounds bounds) {
        var holders =
                servers.stream()
                        .filter(it ->
                                it.id().equals(leader) || hasAcked(it.id(), term, index, acks));
        return 2 * holders.count() > bounds.servers();
    }

    // 1. An announced entry has a majority, so all later terms keep it.

    /// A server acknowledges only to others.
    @Proof(uses = NoAppendToSelf.class)
    record NoAckToSelf(Packet<Appended> ack) implements Invariant {
        @Override
        public boolean holds() {
            return !ack.source().equals(ack.destination());
        }
    }

    /// If a leader created the entry at its commit index, that entry has a majority.
    @Proof(uses = CommitIsWithinLog.class)
    @Proof(during = BecomeLeader.class, uses = NoCreatedEntryBeforeElection.class)
    @Proof(during = AdvanceCommitIndex.class, uses = NoAckToSelf.class)
    record LeaderCommitHasMajority(
            At<Server> leader, Hosts<Server> servers, Packets<Appended> acks, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = leader.state();
            return bounds.servers() == 1
                    || !self.leads()
                    || self.commitIndex() <= 0
                    || !self.log().hasEntryAt(self.commitIndex(), self.term())
                    || hasMajority(
                            leader.id(), self.term(), self.commitIndex(), servers, acks, bounds);
        }
    }

    /// An announced entry has a majority.
    @Proof(during = BecomeLeader.class, uses = NoCreatedEntryBeforeElection.class)
    @Proof(
            during = ClientRequest.class,
            uses = {LeaderCommitHasMajority.class, CommitIsWithinLog.class})
    @Proof(during = SendHeartbeat.class, uses = LeaderCommitHasMajority.class)
    @Proof(during = AdvanceCommitIndex.class, uses = NoAckToSelf.class)
    record AnnouncedHasMajority(
            Packet<AppendEntries> sent,
            Hosts<Server> servers,
            Packets<Appended> acks,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var append = sent.message();
            return !isAnnouncement(append)
                    || hasMajority(
                            sent.source(), append.term(), append.previous(), servers, acks, bounds);
        }
    }

    /// An announced entry is therefore committable.
    @Proof(followsFrom = AnnouncedHasMajority.class)
    record AnnouncedIsCommittable(
            Packet<AppendEntries> sent,
            Hosts<Server> servers,
            Packets<Appended> acks,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return !isAnnouncement(sent.message())
                    || followsCommittable(sent, servers, acks, bounds);
        }
    }

    /// From the term of an announcement on, all messages agree up to the announced entry.
    @Proof(followsFrom = {AnnouncedIsCommittable.class, LaterTermsKeepCommittable.class})
    record LaterTermsKeepAnnounced(
            Packet<AppendEntries> sent, Packet<AppendEntries> later, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var append = later.message();
            return !covers(sent.message(), append.previous(), append.term())
                    || append.entry().isEmpty()
                    || repeatsEntry(append, sent.message().term(), all);
        }
    }

    /// A later leader has an announced entry, and all entries before it.
    @Proof(followsFrom = {AnnouncedIsCommittable.class, LeaderHasCommittable.class})
    record LeaderHasAnnounced(
            At<Server> leader, Packet<AppendEntries> sent, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var append = sent.message();
            return !leader.state().leads()
                    || leader.state().term() <= append.term()
                    || !isAnnouncement(append)
                    || agreesUpTo(leader.state().log(), append.term(), append.previous(), all);
        }
    }

    // 2. Every commit index goes back to an announcement.

    /// An announcement covers a server's commit index.
    @Proof(during = AdvanceCommitIndex.class, uses = NoFutureTermInLog.class)
    @Proof(during = CopyEntry.class, uses = SentCommitIsCovered.class)
    record CommitIsCovered(At<Server> server, Packets<AppendEntries> all, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return bounds.servers() == 1
                    || isCovered(server.state().commitIndex(), server.state().term(), all);
        }
    }

    /// An announcement covers a message's commit index.
    @Proof(uses = CommitIsCovered.class)
    @Proof(during = AdvanceCommitIndex.class, uses = NoFutureTermInLog.class)
    record SentCommitIsCovered(Packet<AppendEntries> sent, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            return isCovered(sent.message().commitIndex(), sent.message().term(), all);
        }
    }

    /// Once a leader has declared an entry committed, no leader sends another for its
    /// position.
    @Proof(
            followsFrom = {
                SentCommitIsCovered.class,
                LaterTermsKeepAnnounced.class,
                OneEntryPerPosition.class
            })
    record DeclaredIsFinal(
            Packet<AppendEntries> commit, Packet<AppendEntries> sent, Packet<AppendEntries> later)
            implements Invariant {
        @Override
        public boolean holds() {
            var first = sent.message();
            var second = later.message();
            return first.term() != commit.message().term()
                    || first.previous() >= commit.message().commitIndex()
                    || second.term() < first.term()
                    || second.previous() != first.previous()
                    || first.entry().isEmpty()
                    || second.entry().isEmpty()
                    || first.entry().equals(second.entry());
        }
    }

    // 3. A server commits only declared entries, and keeps them.

    /// The entries that a message commits before its own are in the log of its term.
    @Proof(followsFrom = CheckImpliesAgreement.class)
    record LearnedCommitAgrees(
            Packet<AppendEntries> sent, Hosts<Server> servers, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var log = servers.state(sent.destination()).log();
            var append = sent.message();
            return !log.hasEntryAt(append.previous(), append.previousTerm())
                    || IntStream.range(0, append.commitIndex())
                            .filter(i -> i < append.previous())
                            .allMatch(i -> agreesAt(log, append.term(), i, all));
        }
    }

    /// The entries up to a server's commit index were declared committed.
    @Proof(during = AdvanceCommitIndex.class, uses = LeaderSentItsEntries.class)
    @Proof(
            during = CopyEntry.class,
            uses = {
                CommittedIsNotOverwritten.class,
                LearnedCommitAgrees.class,
                CheckImpliesAgreement.class,
                CopyAgreesWithSender.class
            })
    record CommittedWasDeclared(At<Server> server, Packets<AppendEntries> all, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = server.state();
            var entries = self.log().entries();
            return bounds.servers() == 1
                    || IntStream.range(0, self.commitIndex())
                            .allMatch(i ->
                                    i < entries.size()
                                            && wasDeclared(i, entries.get(i), self.term(), all));
        }
    }

    /// A message that is not stale does not conflict with a server's committed entries.
    @Proof(followsFrom = {CommittedWasDeclared.class, DeclaredIsFinal.class, NoAppendToSelf.class})
    record CommittedIsNotOverwritten(At<Server> server, Packet<AppendEntries> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            return sent.message().term() < server.state().term()
                    || sent.message().previous() >= server.state().commitIndex()
                    || server.state().hasEntryOf(sent.message());
        }
    }

    /// A server has an entry at its commit index.
    @Proof(during = CopyEntry.class, uses = CommittedIsNotOverwritten.class)
    record CommitIsWithinLog(At<Server> server) implements Invariant {
        @Override
        public boolean holds() {
            return server.state().commitIndex() <= server.state().log().size();
        }
    }
}
