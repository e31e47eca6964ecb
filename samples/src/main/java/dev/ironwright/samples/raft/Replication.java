package dev.ironwright.samples.raft;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.When;
import dev.ironwright.samples.raft.Log.Command;
import dev.ironwright.samples.raft.Log.Entry;
import dev.ironwright.samples.raft.RaftMessage.AppendEntries;
import dev.ironwright.samples.raft.RaftMessage.Appended;
import dev.ironwright.samples.raft.Server.Part;

/// The log replication and commit actions of Raft.
public interface Replication {

    /// Returns a transition that broadcasts AppendEntries for every index of the leader's log.
    static Outcome<Server> replicate(Server leader, Local at) {
        var log = leader.log();
        Outcome.Move<Server> move = Outcome.to(leader);
        for (int i = 0; i <= log.size(); i++) {
            var append =
                    new AppendEntries(
                            leader.term(),
                            i,
                            log.termAt(i),
                            log.entryAfter(i),
                            leader.commitIndex());
            move = move.broadcast(at.peers(), append);
        }
        return move;
    }

    /// The leader appends its client's command.
    record ClientRequest(Raft.Bounds bounds) implements HostAction<Server> {
        @Override
        public Outcome<Server> step(Server self, Local at) {
            if (!self.leads()) return skip("is not the leader");
            if (self.log().size() == bounds.entries()) return skip("the log is full");
            var entry = new Entry(self.term(), Command.of(at.self()));
            return replicate(self.with(Server::log, self.log().plus(entry)), at);
        }
    }

    /// The leader repeats its AppendEntries. The network retains them, so this changes no state,
    /// but it replaces packets that were dropped by hand.
    @When("heartbeats")
    record SendHeartbeat(Raft.Bounds bounds) implements HostAction<Server> {
        @Override
        public Outcome<Server> step(Server self, Local at) {
            if (!bounds.heartbeats()) return skip("heartbeats are disabled");
            return self.leads() ? replicate(self, at) : skip("is not the leader");
        }
    }

    /// A follower appends an entry if the preceding one matches, replacing any conflicting
    /// entry.
    record CopyEntry() implements Receive<Server, AppendEntries> {
        @Override
        public Outcome<Server> step(Server self, Packet<AppendEntries> in, Local at) {
            var append = in.message();
            if (append.term() < self.term()) return skip("the message's term is stale");
            if (self.isLeaderInTerm(append.term())) return skip("is the leader of this term");
            var follower = self.updateTerm(append.term()).with(Server::part, Part.FOLLOWER);
            if (!follower.log().hasEntryAt(append.previous(), append.previousTerm())) {
                return follower.equals(self)
                        ? skip("the previous entry does not match")
                        : to(follower);
            }
            int newCommitIndex = Math.min(append.commitIndex(), append.lastEntryIndex());
            var next =
                    appendEntry(follower, append)
                            .with(
                                    Server::commitIndex,
                                    Math.max(follower.commitIndex(), newCommitIndex));
            if (append.entry().isPresent()) {
                return to(next).send(
                                in.source(), new Appended(next.term(), append.lastEntryIndex()));
            }
            return next.equals(self) ? skip("the heartbeat changes nothing") : to(next);
        }

        private static Server appendEntry(Server self, AppendEntries append) {
            if (self.hasEntryOf(append)) return self;
            var before = self.log().prefixUpTo(append.previous());
            return self.with(Server::log, before.plus(append.entry().orElseThrow()));
        }
    }

    /// An entry of the leader's term is in the logs of a majority, and so committed.
    record AdvanceCommitIndex(@In("indexes") int index) implements ReadInbox<Server, Appended> {

        @Override
        public boolean reads(Appended ack) {
            return ack.index() >= index;
        }

        @Override
        public Outcome<Server> step(Server self, Inbox<Appended> in, Local at) {
            if (!self.leads()) return skip("is not the leader");
            if (index > self.log().size()) return skip("has no entry at this index");
            if (index <= self.commitIndex()) return skip("the entry is already committed");
            if (self.log().termAt(index) < self.term()) {
                return skip("the entry is from an older term");
            }
            int ackCount = in.sources(ack -> ack.term() == self.term()).size();
            if (!Raft.isMajority(ackCount, at)) return skip("no majority stores the entry");
            return replicate(self.with(Server::commitIndex, index), at);
        }
    }
}
