package dev.ironwright.samples.raft.lemmas;

import static dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.agreesAt;

import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.raft.Elections.GrantVote;
import dev.ironwright.samples.raft.Elections.StartElection;
import dev.ironwright.samples.raft.Log;
import dev.ironwright.samples.raft.RaftMessage.AppendEntries;
import dev.ironwright.samples.raft.RaftMessage.Appended;
import dev.ironwright.samples.raft.RaftMessage.RequestVote;
import dev.ironwright.samples.raft.RaftMessage.VoteGranted;
import dev.ironwright.samples.raft.Replication.CopyEntry;
import dev.ironwright.samples.raft.Server;
import dev.ironwright.samples.raft.Server.Part;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.CopyAgreesWithSender;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.EntryHasCreator;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.LastTermIsHighest;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.LogAgreesWithCreator;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.LogAgreesWithLastTerm;
import dev.ironwright.samples.raft.lemmas.LeaderLogLemmas.OneEntryPerPosition;
import dev.ironwright.samples.raft.lemmas.RaftLemmas.NoFutureTermInAppend;
import dev.ironwright.samples.raft.lemmas.RaftLemmas.NoVoteRequestToSelf;
import dev.ironwright.samples.raft.lemmas.RaftLemmas.VoteMatchesVotedFor;

import java.util.stream.IntStream;

/// Part 2 of the proof in [CommitLemmas]: an entry passes from its holders to their
/// candidates.
///
/// A server that has stored an entry keeps it, and votes only for candidates that have it,
/// unless the entry is *contested*: the log of a later term differs at or before its
/// position. This part needs no majority. [CompletenessLemmas] then shows that a committed
/// entry is never contested.
@ProofOnly
interface RetentionLemmas {

    /// Returns true if the logs of this term and of a later one conflict, up to the position.
    static boolean isContested(int term, int position, Packets<AppendEntries> all) {
        return all.messages()
                .filter(it ->
                        it.term() == term && it.previous() <= position && it.entry().isPresent())
                .anyMatch(earlier ->
                        all.messages()
                                .anyMatch(later ->
                                        later.term() > term
                                                && later.previous() == earlier.previous()
                                                && later.entry().isPresent()
                                                && !later.entry().equals(earlier.entry())));
    }

    /// Returns true if a log has the term's entry at the position, or that entry is
    /// contested.
    static boolean retains(Log log, int term, int position, Packets<AppendEntries> all) {
        return agreesAt(log, term, position, all) || isContested(term, position, all);
    }

    /// Returns true if the log of a term has an older term's entry at the position. Elections
    /// do not protect such an entry, as figure 8 of the paper shows.
    static boolean isInherited(int term, int position, Packets<AppendEntries> all) {
        return all.messages()
                .anyMatch(it ->
                        it.term() == term
                                && it.previous() == position
                                && it.entry().isPresent()
                                && it.entry().get().term() != term);
    }

    /// Returns true if a log retains the entries that a term created among its first
    /// `length`.
    static boolean retainsCreated(Log log, int term, int length, Packets<AppendEntries> all) {
        return IntStream.range(0, length)
                .allMatch(i -> retains(log, term, i, all) || isInherited(term, i, all));
    }

    static boolean isCandidateInTerm(Server server, int term) {
        return server.part() == Part.CANDIDATE && server.term() == term;
    }

    private static boolean isAsUpToDate(Log log, Log other) {
        return log.lastTerm() > other.lastTerm()
                || log.lastTerm() == other.lastTerm() && log.size() >= other.size();
    }

    /// Returns true if a server would accept a message's term, and lacks its entry.
    private static boolean mayOverwrite(AppendEntries append, Server server) {
        return append.term() >= server.term() && !server.hasEntryOf(append);
    }

    // 1. A server retains the entries that it has acknowledged, or sent as a leader.

    /// A server has reached the term of its acknowledgements.
    @Proof
    record AckIsNotFromFuture(Packet<Appended> ack, Hosts<Server> servers) implements Invariant {
        @Override
        public boolean holds() {
            return ack.message().term() <= servers.state(ack.source()).term();
        }
    }

    /// A server has reached the term of its AppendEntries.
    @Proof
    record AppendIsNotFromFuture(Packet<AppendEntries> sent, Hosts<Server> servers)
            implements Invariant {
        @Override
        public boolean holds() {
            return sent.message().term() <= servers.state(sent.source()).term();
        }
    }

    /// A follower retains the entries that it has acknowledged.
    @Proof(
            during = CopyEntry.class,
            uses = {CopyAgreesWithSender.class, OverwritingAckedContests.class})
    record FollowerRetainsEntries(
            Packet<Appended> ack, Hosts<Server> servers, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var log = servers.state(ack.source()).log();
            return IntStream.range(0, ack.message().index())
                    .allMatch(i -> retains(log, ack.message().term(), i, all));
        }
    }

    /// A message that would overwrite an acknowledged entry is from a later term, and
    /// contests it.
    @Proof(
            followsFrom = {
                FollowerRetainsEntries.class,
                AckIsNotFromFuture.class,
                OneEntryPerPosition.class
            })
    record OverwritingAckedContests(
            Packet<Appended> ack,
            Packet<AppendEntries> later,
            Hosts<Server> servers,
            Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            int position = later.message().previous();
            return !later.destination().equals(ack.source())
                    || position >= ack.message().index()
                    || !mayOverwrite(later.message(), servers.state(ack.source()))
                    || isContested(ack.message().term(), position, all);
        }
    }

    /// A former leader retains the entries of its log.
    @Proof(during = CopyEntry.class, uses = OverwritingSentContests.class)
    record SenderRetainsEntries(
            Packet<AppendEntries> sent, Hosts<Server> servers, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var log = servers.state(sent.source()).log();
            return IntStream.range(0, sent.message().previous())
                    .allMatch(i -> retains(log, sent.message().term(), i, all));
        }
    }

    /// A message that would overwrite a former leader's entry contests it too.
    @Proof(
            followsFrom = {
                SenderRetainsEntries.class,
                AppendIsNotFromFuture.class,
                OneEntryPerPosition.class
            })
    record OverwritingSentContests(
            Packet<AppendEntries> sent,
            Packet<AppendEntries> later,
            Hosts<Server> servers,
            Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            int position = later.message().previous();
            return !later.destination().equals(sent.source())
                    || position >= sent.message().previous()
                    || !mayOverwrite(later.message(), servers.state(sent.source()))
                    || isContested(sent.message().term(), position, all);
        }
    }

    // 2. A voter compares logs, so its candidate retains those entries too.

    /// A request describes the log of its sender, for as long as that is a candidate.
    @Proof
    record RequestDescribesLog(Packet<RequestVote> sent, Hosts<Server> servers)
            implements Invariant {
        @Override
        public boolean holds() {
            var request = sent.message();
            var sender = servers.state(sent.source());
            return request.term() <= sender.term()
                    && (!isCandidateInTerm(sender, request.term())
                            || request.lastIndex() == sender.log().size()
                                    && request.lastTerm() == sender.log().lastTerm());
        }
    }

    /// A server has reached the term of the votes for it.
    @Proof(uses = RequestDescribesLog.class)
    record VoteIsNotForFuture(Packet<VoteGranted> vote, Hosts<Server> servers)
            implements Invariant {
        @Override
        public boolean holds() {
            return vote.message().term() <= servers.state(vote.destination()).term();
        }
    }

    /// If a log ends before another log's entry, but with a newer term, then its last entry
    /// contests that entry.
    @Proof(
            followsFrom = {
                LogAgreesWithCreator.class,
                NoFutureTermInAppend.class,
                NoVoteRequestToSelf.class
            })
    record ShorterLogContests(
            Packet<RequestVote> request, Hosts<Server> servers, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var log = servers.state(request.source()).log();
            var entries = servers.state(request.destination()).log().entries();
            return IntStream.range(0, entries.size())
                    .filter(i -> i >= log.size() && entries.get(i).term() < log.lastTerm())
                    .allMatch(i -> isContested(entries.get(i).term(), i, all));
        }
    }

    /// A log that is as up to date as a voter's retains each entry of the voter. It is a
    /// prefix of the log of its last term, which is the entry's term or a later one.
    @Proof(
            followsFrom = {
                ShorterLogContests.class,
                LogAgreesWithLastTerm.class,
                EntryHasCreator.class,
                LastTermIsHighest.class,
                NoVoteRequestToSelf.class
            })
    record UpToDateLogRetainsEntries(
            Packet<RequestVote> request, Hosts<Server> servers, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var log = servers.state(request.source()).log();
            var other = servers.state(request.destination()).log();
            return !isAsUpToDate(log, other)
                    || IntStream.range(0, other.size())
                            .allMatch(i -> retains(log, other.entries().get(i).term(), i, all));
        }
    }

    /// A candidate retains the entries that its voters acknowledged in the terms that created
    /// them.
    @Proof(during = StartElection.class, uses = VoteIsNotForFuture.class)
    @Proof(during = CopyEntry.class, uses = VoteMatchesVotedFor.class)
    @Proof(
            during = GrantVote.class,
            uses = {
                NoVoteRequestToSelf.class,
                RequestDescribesLog.class,
                FollowerRetainsEntries.class,
                UpToDateLogRetainsEntries.class
            })
    record CandidateRetainsAcked(
            Packet<VoteGranted> vote,
            Packet<Appended> ack,
            Hosts<Server> servers,
            Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var candidate = servers.state(vote.destination());
            int term = ack.message().term();
            return !vote.source().equals(ack.source())
                    || term >= vote.message().term()
                    || !isCandidateInTerm(candidate, vote.message().term())
                    || retainsCreated(candidate.log(), term, ack.message().index(), all);
        }
    }

    /// A candidate retains the entries that its voters created as leaders.
    @Proof(during = StartElection.class, uses = VoteIsNotForFuture.class)
    @Proof(uses = VoteMatchesVotedFor.class)
    @Proof(
            during = GrantVote.class,
            uses = {
                RequestDescribesLog.class,
                NoVoteRequestToSelf.class,
                SenderRetainsEntries.class,
                UpToDateLogRetainsEntries.class
            })
    record CandidateRetainsSent(
            Packet<VoteGranted> vote,
            Packet<AppendEntries> sent,
            Hosts<Server> servers,
            Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var candidate = servers.state(vote.destination());
            int term = sent.message().term();
            return !vote.source().equals(sent.source())
                    || term >= vote.message().term()
                    || !isCandidateInTerm(candidate, vote.message().term())
                    || retainsCreated(candidate.log(), term, sent.message().previous(), all);
        }
    }
}
