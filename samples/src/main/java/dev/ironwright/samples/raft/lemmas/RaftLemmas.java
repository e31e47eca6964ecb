package dev.ironwright.samples.raft.lemmas;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Theorem;
import dev.ironwright.samples.raft.Raft.Bounds;
import dev.ironwright.samples.raft.RaftMessage.AppendEntries;
import dev.ironwright.samples.raft.RaftMessage.RequestVote;
import dev.ironwright.samples.raft.RaftMessage.VoteGranted;
import dev.ironwright.samples.raft.Safety.ElectionSafety;
import dev.ironwright.samples.raft.Safety.LeaderAppendOnly;
import dev.ironwright.samples.raft.Safety.LogMatching;
import dev.ironwright.samples.raft.Safety.LogWithinTerm;
import dev.ironwright.samples.raft.Safety.OneVotePerTerm;
import dev.ironwright.samples.raft.Server;

import java.util.Optional;
import java.util.stream.IntStream;

/// The proof of election safety and log matching, for any number of servers, terms and entries.
///
/// Two majorities share a server, which votes once in a term, so a term has one leader. That leader
/// creates one entry for each index. An index and a term therefore determine an entry and the term
/// before it, and so the whole prefix of a log.
@ProofOnly
@Theorem({
    ElectionSafety.class,
    OneVotePerTerm.class,
    LeaderAppendOnly.class,
    LogMatching.class,
    LogWithinTerm.class
})
@Proof(of = LeaderAppendOnly.class)
@Proof(of = OneVotePerTerm.class, uses = RaftLemmas.VoteMatchesVotedFor.class)
@Proof(
        of = ElectionSafety.class,
        followsFrom = {RaftLemmas.LeaderWasElected.class, RaftLemmas.OnlyLeaderSendsAppends.class})
@Proof(
        of = LogMatching.class,
        uses = {RaftLemmas.LogMatchesPacket.class, RaftLemmas.LeaderHasEntriesOfItsTerm.class})
@Proof(of = LogWithinTerm.class, followsFrom = RaftLemmas.NoFutureTermInLog.class)
interface RaftLemmas {

    /// Returns true if the votes for a server, with its own, are a majority.
    private static boolean hasWonElection(
            HostId server,
            int term,
            Hosts<Server> servers,
            Packets<VoteGranted> votes,
            Bounds bounds) {
        return 2
                        * servers.stream()
                                .filter(it ->
                                        it.id().equals(server)
                                                || votes.stream()
                                                        .anyMatch(vote ->
                                                                vote.source().equals(it.id())
                                                                        && vote.destination()
                                                                                .equals(server)
                                                                        && vote.message().term()
                                                                                == term))
                                .count()
                > bounds.servers();
    }

    private static boolean hasVotedOrLeftTerm(Server voter, int term, HostId candidate) {
        return voter.term() > term
                || voter.term() == term && voter.votedFor().equals(Optional.of(candidate));
    }

    private static boolean hadLeader(int term, Packets<AppendEntries> appends) {
        return appends.messages().anyMatch(it -> it.term() == term && it.previous() == 0);
    }

    // 1. A server votes once in a term.

    /// A server asks only others for votes.
    @Proof
    record NoVoteRequestToSelf(Packet<RequestVote> request) implements Invariant {
        @Override
        public boolean holds() {
            return !request.source().equals(request.destination());
        }
    }

    /// A voter remembers its vote for as long as it is in that term.
    @Proof(uses = NoVoteRequestToSelf.class)
    record VoteMatchesVotedFor(Packet<VoteGranted> vote, Hosts<Server> servers)
            implements Invariant {
        @Override
        public boolean holds() {
            return !vote.source().equals(vote.destination())
                    && hasVotedOrLeftTerm(
                            servers.state(vote.source()),
                            vote.message().term(),
                            vote.destination());
        }
    }

    /// A candidate or a leader has voted for itself.
    @Proof
    record NonFollowerVotedForItself(At<Server> server) implements Invariant {
        @Override
        public boolean holds() {
            return server.state().part() == Server.Part.FOLLOWER
                    || server.state().votedFor().equals(Optional.of(server.id()));
        }
    }

    /// A former leader has voted only for itself in that term, and is no longer a candidate.
    @Proof(uses = {NonFollowerVotedForItself.class, VoteMatchesVotedFor.class})
    record SenderVotedForItself(
            Packet<AppendEntries> sent, Hosts<Server> servers, Packets<VoteGranted> votes)
            implements Invariant {
        @Override
        public boolean holds() {
            int term = sent.message().term();
            var sender = servers.state(sent.source());
            return hasVotedOrLeftTerm(sender, term, sent.source())
                    && (sender.term() > term || sender.part() != Server.Part.CANDIDATE)
                    && !votes.sources(vote -> vote.term() == term).contains(sent.source());
        }
    }

    // 2. Majorities intersect, so a term has one leader.

    /// A leader has a majority.
    @Proof(uses = VoteMatchesVotedFor.class)
    record LeaderWasElected(
            At<Server> server, Hosts<Server> servers, Packets<VoteGranted> votes, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return !server.state().leads()
                    || hasWonElection(server.id(), server.state().term(), servers, votes, bounds);
        }
    }

    /// The sender of entries had a majority.
    @Proof(uses = {VoteMatchesVotedFor.class, LeaderWasElected.class})
    record SenderWasElected(
            Packet<AppendEntries> sent,
            Hosts<Server> servers,
            Packets<VoteGranted> votes,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return hasWonElection(sent.source(), sent.message().term(), servers, votes, bounds);
        }
    }

    /// No other server sends entries in a term that a server has won.
    @Proof(
            followsFrom = {
                SenderWasElected.class,
                SenderVotedForItself.class,
                NonFollowerVotedForItself.class,
                VoteMatchesVotedFor.class,
                OneVotePerTerm.class
            })
    record OnlyLeaderSendsAppends(
            At<Server> server,
            Packet<AppendEntries> sent,
            Hosts<Server> servers,
            Packets<VoteGranted> votes,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return server.state().part() == Server.Part.FOLLOWER
                    || server.state().term() != sent.message().term()
                    || !hasWonElection(server.id(), server.state().term(), servers, votes, bounds)
                    || server.state().leads() && sent.source().equals(server.id());
        }
    }

    // 3. Only the leader of a term creates its entries, one for each index.

    /// A candidate is elected only in a term without entries.
    @Proof(followsFrom = {OnlyLeaderSendsAppends.class, VoteMatchesVotedFor.class})
    record NoAppendsBeforeElection(
            At<Server> server,
            Packet<AppendEntries> sent,
            Packets<VoteGranted> votes,
            Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return server.state().part() != Server.Part.CANDIDATE
                    || server.state().term() != sent.message().term()
                    || votes.stream()
                                            .filter(vote -> vote.destination().equals(server.id()))
                                            .filter(vote ->
                                                    vote.message().term() == server.state().term())
                                            .map(Packet::source)
                                            .distinct()
                                            .count()
                                    + 1
                            <= bounds.servers() / 2;
        }
    }

    /// No entry is newer than its server.
    @Proof(uses = NoFutureTermInAppend.class)
    record NoFutureTermInLog(At<Server> server) implements Invariant {
        @Override
        public boolean holds() {
            return server.state().log().entries().stream()
                    .allMatch(entry -> entry.term() <= server.state().term());
        }
    }

    /// No entry is newer than its message.
    @Proof(uses = NoFutureTermInLog.class)
    record NoFutureTermInAppend(Packet<AppendEntries> sent) implements Invariant {
        @Override
        public boolean holds() {
            return sent.message().entry().stream()
                    .allMatch(it -> it.term() <= sent.message().term());
        }
    }

    /// A leader has announced itself to every peer.
    @Proof(uses = VoteMatchesVotedFor.class)
    record LeaderHasSentAppendEntries(At<Server> leader, Packets<AppendEntries> all, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return !leader.state().leads()
                    || bounds.servers() == 1
                    || all.stream()
                            .anyMatch(it ->
                                    it.source().equals(leader.id())
                                            && it.message().term() == leader.state().term()
                                            && it.message().previous() == 0);
        }
    }

    /// The term of a stored entry had a leader.
    @Proof(uses = {LeaderHasSentAppendEntries.class, SentEntryTermHadLeader.class})
    record LogEntryTermHadLeader(At<Server> server, Packets<AppendEntries> all, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return bounds.servers() == 1
                    || server.state().log().entries().stream()
                            .allMatch(it -> hadLeader(it.term(), all));
        }
    }

    /// The term of a sent entry had a leader.
    @Proof(uses = {LeaderHasSentAppendEntries.class, LogEntryTermHadLeader.class})
    record SentEntryTermHadLeader(Packet<AppendEntries> sent, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            return sent.message().entry().stream().allMatch(it -> hadLeader(it.term(), all));
        }
    }

    /// Two servers do not lead one term.
    @Proof(followsFrom = {LeaderHasSentAppendEntries.class, ElectionSafety.class})
    record OneLeaderPerTerm(At<Server> one, At<Server> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || !one.state().leads()
                    || !other.state().isLeaderInTerm(one.state().term());
        }
    }

    /// No log has an entry of a leader's term beyond that leader's log.
    @Proof(
            uses = {
                SentEntryIsInLeaderLog.class,
                OneLeaderPerTerm.class,
                NoAppendsBeforeElection.class,
                LogEntryTermHadLeader.class
            })
    record LeaderHasEntriesOfItsTerm(At<Server> leader, At<Server> other) implements Invariant {
        @Override
        public boolean holds() {
            var entries = other.state().log().entries();
            return IntStream.range(0, entries.size())
                    .allMatch(i ->
                            !leader.state().isLeaderInTerm(entries.get(i).term())
                                    || i < leader.state().log().size());
        }
    }

    /// No message has an entry of a leader's term beyond that leader's log.
    @Proof(
            uses = {
                LeaderHasEntriesOfItsTerm.class,
                OneLeaderPerTerm.class,
                NoAppendsBeforeElection.class,
                SentEntryTermHadLeader.class
            })
    record SentEntryIsInLeaderLog(At<Server> leader, Packet<AppendEntries> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            return sent.message().entry().stream()
                    .allMatch(entry ->
                            !leader.state().isLeaderInTerm(entry.term())
                                    || sent.message().previous() < leader.state().log().size());
        }
    }

    // 4. Entries with the same index and term are copies of each other.

    /// An index and a term determine the entry and the preceding term, in a log and a message.
    @Proof(
            uses = {
                SentEntriesMatch.class,
                EntryAndPrevTermMatch.class,
                LeaderHasEntriesOfItsTerm.class,
                SentEntryIsInLeaderLog.class
            })
    record LogMatchesPacket(At<Server> server, Packet<AppendEntries> sent) implements Invariant {
        @Override
        public boolean holds() {
            var log = server.state().log();
            var append = sent.message();
            return append.entry().stream()
                    .allMatch(entry ->
                            !log.hasEntryAt(append.previous() + 1, entry.term())
                                    || log.hasEntryAt(append.previous() + 1, entry)
                                            && log.termAt(append.previous())
                                                    == append.previousTerm());
        }
    }

    /// The same holds for two messages.
    @Proof(uses = {LogMatchesPacket.class, SentEntryIsInLeaderLog.class})
    record SentEntriesMatch(Packet<AppendEntries> one, Packet<AppendEntries> other)
            implements Invariant {
        @Override
        public boolean holds() {
            var first = one.message();
            var second = other.message();
            return first.previous() != second.previous()
                    || first.entry().isEmpty()
                    || second.entry().isEmpty()
                    || first.entry().get().term() != second.entry().get().term()
                    || first.entry().equals(second.entry())
                            && first.previousTerm() == second.previousTerm();
        }
    }

    /// The same holds for two logs.
    @Proof(uses = {LogMatchesPacket.class, LeaderHasEntriesOfItsTerm.class})
    record EntryAndPrevTermMatch(At<Server> one, At<Server> other) implements Invariant {
        @Override
        public boolean holds() {
            var log = one.state().log();
            var otherLog = other.state().log();
            return IntStream.range(0, log.size())
                    .allMatch(i ->
                            !otherLog.hasEntryAt(i + 1, log.entries().get(i).term())
                                    || otherLog.hasEntryAt(i + 1, log.entries().get(i))
                                            && otherLog.termAt(i) == log.termAt(i));
        }
    }
}
