package dev.ironwright.samples.raft.lemmas;

import static dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.agreesUpTo;
import static dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.wasSent;
import static dev.ironwright.samples.raft.lemmas.RetentionLemmas.isContested;
import static dev.ironwright.samples.raft.lemmas.RetentionLemmas.retainsCreated;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.raft.Elections.BecomeLeader;
import dev.ironwright.samples.raft.Raft.Bounds;
import dev.ironwright.samples.raft.RaftMessage.AppendEntries;
import dev.ironwright.samples.raft.RaftMessage.Appended;
import dev.ironwright.samples.raft.RaftMessage.VoteGranted;
import dev.ironwright.samples.raft.Replication.AdvanceCommitIndex;
import dev.ironwright.samples.raft.Replication.ClientRequest;
import dev.ironwright.samples.raft.Replication.SendHeartbeat;
import dev.ironwright.samples.raft.Server;
import dev.ironwright.samples.raft.Server.Part;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.CheckImpliesAgreement;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.LeaderSentHeartbeat;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.LeaderSentItsEntries;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.MessageMatchesLeaderLog;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.NoAppendToSelf;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.OneEntryPerPosition;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.PreviousEntryWasSent;
import dev.ironwright.samples.raft.lemmas.RaftLemmas.LogEntryTermHadLeader;
import dev.ironwright.samples.raft.lemmas.RaftLemmas.NoAppendsBeforeElection;
import dev.ironwright.samples.raft.lemmas.RaftLemmas.SenderWasElected;
import dev.ironwright.samples.raft.lemmas.RaftLemmas.VoteMatchesVotedFor;
import dev.ironwright.samples.raft.lemmas.RetentionLemmas.AppendIsNotFromFuture;
import dev.ironwright.samples.raft.lemmas.RetentionLemmas.CandidateRetainsAcked;
import dev.ironwright.samples.raft.lemmas.RetentionLemmas.CandidateRetainsSent;
import dev.ironwright.samples.raft.lemmas.RetentionLemmas.FollowerRetainsEntries;
import dev.ironwright.samples.raft.lemmas.RetentionLemmas.SenderRetainsEntries;

import java.util.stream.IntStream;

/// Part 3 of the proof in [CommitLemmas]: later leaders have each entry that can be
/// committed.
///
/// "Later leaders have each committed entry" is not inductive, because a late acknowledgement
/// can complete a majority after the next election. The central lemma,
/// [LaterTermsKeepCommittable], therefore also counts the servers that *can still*
/// acknowledge the entry.
///
/// A message *follows a created entry* if its `previousTerm()` is its own term. It then
/// stands for that entry, whose index is `previous()`.
@ProofOnly
interface CompletenessLemmas {

    /// Returns true if the entry before a message was created in the message's term.
    static boolean followsCreatedEntry(AppendEntries append) {
        return append.previous() > 0 && append.previousTerm() == append.term();
    }

    /// Returns true if a message carries the entry that the log of a term has at its
    /// position.
    static boolean repeatsEntry(AppendEntries append, int term, Packets<AppendEntries> all) {
        return append.entry().isPresent()
                && wasSent(term, append.previous(), append.entry().get(), all);
    }

    /// Returns true if a server has acknowledged the log of a term at least up to the index.
    static boolean hasAcked(HostId server, int term, int index, Packets<Appended> acks) {
        return acks.stream()
                .anyMatch(it ->
                        it.source().equals(server)
                                && it.message().term() == term
                                && it.message().index() >= index);
    }

    /// Returns true if a majority, with the leader, has acknowledged an index in the term or
    /// can still do so. Once this is false, it stays false.
    static boolean isCommittable(
            HostId leader,
            int term,
            int index,
            Hosts<Server> servers,
            Packets<Appended> acks,
            Bounds bounds) {
        var supporters =
                servers.stream()
                        .filter(it ->
                                it.id().equals(leader)
                                        || it.state().term() <= term
                                        || hasAcked(it.id(), term, index, acks));
        return 2 * supporters.count() > bounds.servers();
    }

    /// Returns true if a message follows a created entry that is committable.
    static boolean followsCommittable(
            Packet<AppendEntries> sent,
            Hosts<Server> servers,
            Packets<Appended> acks,
            Bounds bounds) {
        var append = sent.message();
        return followsCreatedEntry(append)
                && isCommittable(
                        sent.source(), append.term(), append.previous(), servers, acks, bounds);
    }

    /// Returns true if a server is a candidate with enough votes to become the leader.
    private static boolean canBecomeLeader(
            At<Server> server, Packets<VoteGranted> votes, Bounds bounds) {
        var voters =
                votes.stream()
                        .filter(vote -> vote.destination().equals(server.id()))
                        .filter(vote -> vote.message().term() == server.state().term())
                        .map(Packet::source);
        return server.state().part() == Part.CANDIDATE
                && voters.distinct().count() + 1 > bounds.servers() / 2;
    }

    /// If a created entry is committable, the log of each later term agrees with its term up
    /// to that entry. In particular, no heartbeat of a later term marks an earlier end.
    @Proof(
            during = BecomeLeader.class,
            uses = {WinnerHasCommittable.class, NoCreatedEntryBeforeElection.class})
    @Proof(
            during = ClientRequest.class,
            uses = {
                LeaderHasCommittable.class,
                LeaderSentItsChecks.class,
                DeposedLeaderCannotCommit.class
            })
    @Proof(
            during = SendHeartbeat.class,
            uses = {LeaderHasCommittable.class, LeaderSentItsChecks.class})
    @Proof(
            during = AdvanceCommitIndex.class,
            uses = {LeaderHasCommittable.class, LeaderSentItsChecks.class})
    record LaterTermsKeepCommittable(
            Packet<AppendEntries> sent,
            Packet<AppendEntries> later,
            Hosts<Server> servers,
            Packets<AppendEntries> all,
            Packets<Appended> acks,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return later.message().term() <= sent.message().term()
                    || later.message().previous() >= sent.message().previous()
                    || !followsCommittable(sent, servers, acks, bounds)
                    || repeatsEntry(later.message(), sent.message().term(), all);
        }
    }

    // 1. The lemma holds for a new message of the later term, because its sender has the entry.

    /// A committable entry is not contested.
    @Proof(followsFrom = {LaterTermsKeepCommittable.class, OneEntryPerPosition.class})
    record CommittableIsUncontested(
            Packet<AppendEntries> sent,
            Hosts<Server> servers,
            Packets<AppendEntries> all,
            Packets<Appended> acks,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return !followsCommittable(sent, servers, acks, bounds)
                    || !isContested(sent.message().term(), sent.message().previous() - 1, all);
        }
    }

    /// Returns true if a server has voted for a candidate in its current term, or is the
    /// candidate.
    private static boolean supports(
            HostId voter, At<Server> candidate, Packets<VoteGranted> votes) {
        return voter.equals(candidate.id())
                || votes.stream()
                        .anyMatch(it ->
                                it.source().equals(voter)
                                        && it.destination().equals(candidate.id())
                                        && it.message().term() == candidate.state().term());
    }

    /// Returns true if a server sent a message, or acknowledged the entry that it follows.
    private static boolean hasStored(
            HostId server, Packet<AppendEntries> sent, Packets<Appended> acks) {
        return server.equals(sent.source())
                || hasAcked(server, sent.message().term(), sent.message().previous(), acks);
    }

    /// Majorities intersect, so a supporter of a later winner has stored a committable entry.
    @Proof(followsFrom = VoteMatchesVotedFor.class)
    record SomeVoterStoredCommittable(
            At<Server> winner,
            Packet<AppendEntries> sent,
            Hosts<Server> servers,
            Packets<VoteGranted> votes,
            Packets<Appended> acks,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return winner.state().term() <= sent.message().term()
                    || !canBecomeLeader(winner, votes, bounds)
                    || !followsCommittable(sent, servers, acks, bounds)
                    || servers.stream()
                            .anyMatch(it ->
                                    supports(it.id(), winner, votes)
                                            && hasStored(it.id(), sent, acks));
        }
    }

    /// A candidate retains the created entries that a supporter has stored. This sums up part
    /// 2.
    @Proof(
            followsFrom = {
                FollowerRetainsEntries.class,
                SenderRetainsEntries.class,
                CandidateRetainsAcked.class,
                CandidateRetainsSent.class
            })
    record CandidateRetainsStored(
            At<Server> candidate,
            At<Server> voter,
            Packet<AppendEntries> sent,
            Packets<VoteGranted> votes,
            Packets<Appended> acks,
            Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = candidate.state();
            var append = sent.message();
            return self.part() != Part.CANDIDATE
                    || self.term() <= append.term()
                    || !supports(voter.id(), candidate, votes)
                    || !hasStored(voter.id(), sent, acks)
                    || retainsCreated(self.log(), append.term(), append.previous(), all);
        }
    }

    /// A log that retains a created entry has it, unless it is contested.
    @Proof(followsFrom = {PreviousEntryWasSent.class, OneEntryPerPosition.class})
    record RetainedIsPresentOrContested(
            At<Server> server, Packet<AppendEntries> sent, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var log = server.state().log();
            var append = sent.message();
            return !followsCreatedEntry(append)
                    || !retainsCreated(log, append.term(), append.previous(), all)
                    || log.hasEntryAt(append.previous(), append.term())
                    || isContested(append.term(), append.previous() - 1, all);
        }
    }

    /// The winner of a later election has a committable entry, and all entries before it.
    @Proof(
            followsFrom = {
                SomeVoterStoredCommittable.class,
                CandidateRetainsStored.class,
                RetainedIsPresentOrContested.class,
                CommittableIsUncontested.class,
                CheckImpliesAgreement.class
            })
    record WinnerHasCommittable(
            At<Server> winner,
            Packet<AppendEntries> sent,
            Hosts<Server> servers,
            Packets<VoteGranted> votes,
            Packets<Appended> acks,
            Packets<AppendEntries> all,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var append = sent.message();
            return winner.state().term() <= append.term()
                    || !canBecomeLeader(winner, votes, bounds)
                    || !followsCommittable(sent, servers, acks, bounds)
                    || agreesUpTo(winner.state().log(), append.term(), append.previous(), all);
        }
    }

    /// So has a later leader, because its messages describe its log.
    @Proof(
            followsFrom = {
                LaterTermsKeepCommittable.class,
                LeaderSentItsEntries.class,
                LeaderSentHeartbeat.class,
                NoAppendToSelf.class
            })
    record LeaderHasCommittable(
            At<Server> leader,
            Packet<AppendEntries> sent,
            Hosts<Server> servers,
            Packets<Appended> acks,
            Packets<AppendEntries> all,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var append = sent.message();
            return !leader.state().leads()
                    || leader.state().term() <= append.term()
                    || !followsCommittable(sent, servers, acks, bounds)
                    || agreesUpTo(leader.state().log(), append.term(), append.previous(), all);
        }
    }

    // 2. The lemma holds for a new message of the earlier term, which is a repetition or too late.

    /// The winner of an election has no entry of its term yet.
    @Proof(followsFrom = {LogEntryTermHadLeader.class, NoAppendsBeforeElection.class})
    record NoCreatedEntryBeforeElection(
            At<Server> winner, Packets<VoteGranted> votes, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.servers() == 1
                    || !canBecomeLeader(winner, votes, bounds)
                    || winner.state().log().entries().stream()
                            .allMatch(it -> it.term() != winner.state().term());
        }
    }

    /// Each entry of a leader is followed by one of its messages.
    @Proof
    record LeaderSentItsChecks(At<Server> leader, Packets<AppendEntries> all, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = leader.state();
            return bounds.servers() == 1
                    || !self.leads()
                    || IntStream.rangeClosed(0, self.log().size())
                            .allMatch(index ->
                                    all.stream()
                                            .anyMatch(it ->
                                                    it.source().equals(leader.id())
                                                            && it.message().term() == self.term()
                                                            && it.message().previous() == index
                                                            && it.message().previousTerm()
                                                                    == self.log().termAt(index)));
        }
    }

    /// An acknowledgement is for an entry that was sent.
    @Proof
    record AckedEntryWasSent(Packet<Appended> ack, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            return all.messages()
                    .anyMatch(it ->
                            it.term() == ack.message().term()
                                    && it.entry().isPresent()
                                    && it.previous() + 1 == ack.message().index());
        }
    }

    /// Once a later term has a leader, a majority has left the earlier term, so the next
    /// entry of the earlier leader is not committable.
    @Proof(
            followsFrom = {
                SenderWasElected.class,
                VoteMatchesVotedFor.class,
                AppendIsNotFromFuture.class,
                AckedEntryWasSent.class,
                MessageMatchesLeaderLog.class
            })
    record DeposedLeaderCannotCommit(
            At<Server> leader,
            Packet<AppendEntries> later,
            Hosts<Server> servers,
            Packets<Appended> acks,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = leader.state();
            return !self.leads()
                    || later.message().term() <= self.term()
                    || !isCommittable(
                            leader.id(), self.term(), self.log().size() + 1, servers, acks, bounds);
        }
    }
}
