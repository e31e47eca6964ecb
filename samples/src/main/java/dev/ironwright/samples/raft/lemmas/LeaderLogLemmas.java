package dev.ironwright.samples.raft.lemmas;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.samples.raft.Elections.BecomeLeader;
import dev.ironwright.samples.raft.Log;
import dev.ironwright.samples.raft.Log.Entry;
import dev.ironwright.samples.raft.Raft.Bounds;
import dev.ironwright.samples.raft.RaftMessage.AppendEntries;
import dev.ironwright.samples.raft.Replication.ClientRequest;
import dev.ironwright.samples.raft.Replication.CopyEntry;
import dev.ironwright.samples.raft.Server;
import dev.ironwright.samples.raft.lemmas.RaftLemmas.LeaderHasEntriesOfItsTerm;
import dev.ironwright.samples.raft.lemmas.RaftLemmas.NoAppendsBeforeElection;
import dev.ironwright.samples.raft.lemmas.RaftLemmas.NoFutureTermInAppend;
import dev.ironwright.samples.raft.lemmas.RaftLemmas.OneLeaderPerTerm;
import dev.ironwright.samples.raft.lemmas.RaftLemmas.SentEntriesMatch;
import dev.ironwright.samples.raft.lemmas.RaftLemmas.SentEntryIsInLeaderLog;

import java.util.Optional;
import java.util.stream.IntStream;

/// Part 1 of the proof in [CommitLemmas]: the network records the log of every leader.
///
/// A leader sends its whole log whenever that changes, and the network retains every packet.
/// The AppendEntries of a term therefore spell out *the log of that term*, even after its
/// leader has stepped down. A single server sends nothing, so some lemmas exempt it.
///
/// A *position* counts from 0, so a message's entry belongs at the position `previous()`.
/// A *copy* is the log of a message's destination up to there, followed by that entry. The
/// lemmas about copies give the solver the facts that it needs for `CopyEntry`.
@ProofOnly
interface LeaderLogLemmas {

    /// Returns true if the log of a term has this entry at the position.
    static boolean wasSent(int term, int position, Entry entry, Packets<AppendEntries> all) {
        return all.messages()
                .anyMatch(it ->
                        it.term() == term
                                && it.previous() == position
                                && it.entry().equals(Optional.of(entry)));
    }

    /// Returns true if a log has the same entry at the position as the log of a term.
    static boolean agreesAt(Log log, int term, int position, Packets<AppendEntries> all) {
        return position < log.size() && wasSent(term, position, log.entries().get(position), all);
    }

    /// Returns true if a log starts with the first entries of the log of a term.
    static boolean agreesUpTo(Log log, int term, int length, Packets<AppendEntries> all) {
        return IntStream.range(0, length).allMatch(i -> agreesAt(log, term, i, all));
    }

    /// Returns true if a message has an entry, and passes the consistency check of a log.
    static boolean canCopy(Log log, AppendEntries append) {
        return append.entry().isPresent()
                && log.hasEntryAt(append.previous(), append.previousTerm());
    }

    /// Returns true if the copy that a message makes of a log agrees with the log of a term.
    static boolean copyAgrees(
            Log log, AppendEntries append, int term, int length, Packets<AppendEntries> all) {
        return IntStream.range(0, length)
                .allMatch(i ->
                        i == append.previous()
                                ? wasSent(term, i, append.entry().get(), all)
                                : agreesAt(log, term, i, all));
    }

    // 1. The messages of a term describe one log.

    /// A leader sends only to others, so a message implies that there are several servers.
    @Proof
    record NoAppendToSelf(Packet<AppendEntries> sent) implements Invariant {
        @Override
        public boolean holds() {
            return !sent.source().equals(sent.destination());
        }
    }

    /// A leader's messages describe its log.
    @Proof(uses = OneLeaderPerTerm.class)
    @Proof(
            during = BecomeLeader.class,
            uses = {NoAppendsBeforeElection.class, LeaderSentHeartbeat.class})
    record MessageMatchesLeaderLog(At<Server> leader, Packet<AppendEntries> sent)
            implements Invariant {
        @Override
        public boolean holds() {
            var append = sent.message();
            return !leader.state().isLeaderInTerm(append.term())
                    || leader.state().log().hasEntryAt(append.previous(), append.previousTerm())
                            && leader.state().hasEntryOf(append);
        }
    }

    /// A leader has sent each of its entries.
    @Proof
    record LeaderSentItsEntries(At<Server> leader, Packets<AppendEntries> all, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = leader.state();
            return bounds.servers() == 1
                    || !self.leads()
                    || agreesUpTo(self.log(), self.term(), self.log().size(), all);
        }
    }

    /// A leader has sent a heartbeat, which marks the end of its log.
    @Proof
    record LeaderSentHeartbeat(At<Server> leader, Packets<AppendEntries> all, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var self = leader.state();
            return bounds.servers() == 1
                    || !self.leads()
                    || all.messages()
                            .anyMatch(it ->
                                    it.term() == self.term()
                                            && it.previous() == self.log().size()
                                            && it.entry().isEmpty());
        }
    }

    /// The log of a term has one entry at each position.
    @Proof(uses = {MessageMatchesLeaderLog.class, NoAppendsBeforeElection.class})
    record OneEntryPerPosition(Packet<AppendEntries> one, Packet<AppendEntries> other)
            implements Invariant {
        @Override
        public boolean holds() {
            var first = one.message();
            var second = other.message();
            return first.term() != second.term()
                    || first.previous() != second.previous()
                    || first.entry().isEmpty()
                    || second.entry().isEmpty()
                    || first.entry().equals(second.entry());
        }
    }

    /// The entry that precedes a message is in the log of the message's term.
    @Proof
    record PreviousEntryWasSent(Packet<AppendEntries> sent, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var append = sent.message();
            return append.previous() == 0
                    || all.messages()
                            .anyMatch(it ->
                                    it.term() == append.term()
                                            && it.previous() == append.previous() - 1
                                            && it.entry().isPresent()
                                            && it.entry().get().term() == append.previousTerm());
        }
    }

    // 2. Every log is a prefix of the log of some term.

    /// A log that passes a message's consistency check agrees with the log of the message's
    /// term.
    @Proof(during = CopyEntry.class, uses = CopyAgreesWithNext.class)
    @Proof(
            during = ClientRequest.class,
            uses = {
                SentEntryIsInLeaderLog.class,
                PreviousEntryWasSent.class,
                LeaderHasEntriesOfItsTerm.class
            })
    @Proof(uses = PrefixesMatch.class)
    record CheckImpliesAgreement(
            At<Server> server, Packet<AppendEntries> sent, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var log = server.state().log();
            var append = sent.message();
            return !log.hasEntryAt(append.previous(), append.previousTerm())
                    || agreesUpTo(log, append.term(), append.previous(), all);
        }
    }

    /// A copy agrees with the term of each message that follows the copied entry.
    @Proof(
            followsFrom = {
                CheckImpliesAgreement.class,
                PreviousEntryWasSent.class,
                SentEntriesMatch.class
            })
    record CopyAgreesWithNext(
            Packet<AppendEntries> copied,
            Packet<AppendEntries> sent,
            Hosts<Server> servers,
            Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var log = servers.state(copied.destination()).log();
            var append = copied.message();
            var next = sent.message();
            return !canCopy(log, append)
                    || next.previous() != append.previous() + 1
                    || next.previousTerm() != append.entry().get().term()
                    || copyAgrees(log, append, next.term(), next.previous(), all);
        }
    }

    /// A copy agrees with the term of its message.
    @Proof(followsFrom = CheckImpliesAgreement.class)
    record CopyAgreesWithSender(
            Packet<AppendEntries> copied, Hosts<Server> servers, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var log = servers.state(copied.destination()).log();
            var append = copied.message();
            return !canCopy(log, append)
                    || copyAgrees(log, append, append.term(), append.previous() + 1, all);
        }
    }

    /// A sent entry is in the log of the term that created it.
    @Proof(uses = EntryHasCreator.class)
    record SentEntryHasCreator(Packet<AppendEntries> sent, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            return sent.message().entry().stream()
                    .allMatch(it -> wasSent(it.term(), sent.message().previous(), it, all));
        }
    }

    /// A copy agrees with the term that created the copied entry.
    @Proof(
            followsFrom = {
                SentEntryHasCreator.class,
                SentEntriesMatch.class,
                CheckImpliesAgreement.class
            })
    record CopyAgreesWithCreator(
            Packet<AppendEntries> copied, Hosts<Server> servers, Packets<AppendEntries> all)
            implements Invariant {
        @Override
        public boolean holds() {
            var log = servers.state(copied.destination()).log();
            var append = copied.message();
            return !canCopy(log, append)
                    || copyAgrees(
                            log, append, append.entry().get().term(), append.previous() + 1, all);
        }
    }

    /// Up to each of its entries, a log agrees with the log of the term that created the
    /// entry.
    @Proof(during = ClientRequest.class, uses = LeaderSentItsEntries.class)
    @Proof(during = CopyEntry.class, uses = CopyAgreesWithCreator.class)
    record LogAgreesWithCreator(At<Server> server, Packets<AppendEntries> all, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var log = server.state().log();
            return bounds.servers() == 1
                    || IntStream.range(0, log.size())
                            .allMatch(
                                    i -> agreesUpTo(log, log.entries().get(i).term(), i + 1, all));
        }
    }

    /// In particular, a stored entry is in the log of the term that created it.
    @Proof(followsFrom = LogAgreesWithCreator.class)
    record EntryHasCreator(At<Server> server, Packets<AppendEntries> all, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var log = server.state().log();
            return bounds.servers() == 1
                    || IntStream.range(0, log.size())
                            .allMatch(i -> agreesAt(log, log.entries().get(i).term(), i, all));
        }
    }

    /// Two logs with the same term at a position have the same entries up to there. This
    /// restates `LogMatching` entry by entry.
    @Proof(followsFrom = {LogAgreesWithCreator.class, OneEntryPerPosition.class})
    record PrefixesMatch(At<Server> one, At<Server> other) implements Invariant {
        @Override
        public boolean holds() {
            var first = one.state().log().entries();
            var second = other.state().log().entries();
            return IntStream.range(0, first.size())
                    .filter(i -> i < second.size() && first.get(i).term() == second.get(i).term())
                    .allMatch(i ->
                            IntStream.range(0, i + 1)
                                    .allMatch(j -> first.get(j).equals(second.get(j))));
        }
    }

    /// A log is a prefix of the log of its last term.
    @Proof(followsFrom = LogAgreesWithCreator.class)
    record LogAgreesWithLastTerm(At<Server> server, Packets<AppendEntries> all, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            var log = server.state().log();
            return bounds.servers() == 1 || agreesUpTo(log, log.lastTerm(), log.size(), all);
        }
    }

    /// No entry of a log is newer than the last one.
    @Proof(followsFrom = {LogAgreesWithLastTerm.class, NoFutureTermInAppend.class})
    record LastTermIsHighest(At<Server> server, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            var log = server.state().log();
            return bounds.servers() == 1
                    || log.entries().stream().allMatch(it -> it.term() <= log.lastTerm());
        }
    }
}
