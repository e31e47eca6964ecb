package dev.ironwright.samples.raftservice;

import static dev.ironwright.protocols.Values.filter;
import static dev.ironwright.protocols.Values.mapOf;

import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.SessionTable;
import dev.ironwright.samples.raftservice.Part.Follower;
import dev.ironwright.samples.raftservice.Part.Leader;
import dev.ironwright.samples.raftservice.Part.Progress;
import dev.ironwright.samples.raftservice.RaftMessage.Reply;

import java.util.ArrayList;
import java.util.List;

/// Leader logic shared by several actions: appending, committing and replying to clients.
final class Leading {

    private Leading() {}

    /// Becomes leader, appends a no-op entry and schedules an immediate heartbeat.
    static Outcome<Server> becomeLeader(Server self, Local at, Parameters parameters) {
        var progress = new Progress(self.log().last() + 1, 0, 0);
        var leader = new Leader(mapOf(at.peers(), _ -> progress), 0, List.of());
        return append(
                self.with(Server::part, leader).with(Server::alarm, 0L),
                new Entry.Begin(),
                at,
                parameters);
    }

    static Outcome<Server> append(
            Server self, Entry.Content content, Local at, Parameters parameters) {
        return advanceCommitIndex(
                self.with(Server::log, self.log().plus(new Entry(self.term(), content))),
                at,
                parameters);
    }

    /// Commits, applies and replies to the entries on a majority. Steps down if it was removed.
    static Outcome<Server> advanceCommitIndex(Server self, Local at, Parameters parameters) {
        var next = self.commitUpTo(nextCommitIndex(self));
        var replies = repliesForCommitted(self, next);
        if (next.isRemoved(at.self())) {
            return sendReplies(next.with(Server::part, new Follower()), replies);
        }
        return serveReads(
                SizeLimits.compactIfOversized(next, self.commitIndex(), parameters),
                replies,
                parameters);
    }

    /// Returns the leader's new commit index. It advances to the last entry that a majority
    /// has stored, but only if that entry belongs to the current term.
    private static long nextCommitIndex(Server self) {
        var log = self.log();
        long majorityMatchIndex =
                self.leader()
                        .maxReachedByMajority(log.configuration(), log.last(), Progress::match);
        return majorityMatchIndex > self.commitIndex()
                        && log.termAt(majorityMatchIndex) == self.term()
                ? majorityMatchIndex
                : self.commitIndex();
    }

    private static List<Outcome.Send> repliesForCommitted(Server before, Server after) {
        var replies = new ArrayList<Outcome.Send>();
        var replayedServer = before;
        for (long index = before.commitIndex() + 1; index <= after.commitIndex(); index++) {
            if (after.log().entryAt(index).content() instanceof Entry.Asked request) {
                var reply = after.store().cachedReply(request.client(), request.number());
                if (reply.isPresent() && isDiscarded(reply.get())) {
                    // Later entries of this batch may have displaced the reply from the cache.
                    replayedServer = replayedServer.commitUpTo(index);
                    reply = replayedServer.store().cachedReply(request.client(), request.number());
                }
                reply.ifPresent(it -> replies.add(new Outcome.Send(request.client(), it)));
            }
        }
        return replies;
    }

    private static boolean isDiscarded(Reply reply) {
        return reply.result().startsWith("!")
                && reply.result().equals(SessionTable.discardedReply(reply.number()));
    }

    /// Serves the reads for which a majority has confirmed leadership since they arrived.
    private static Outcome<Server> serveReads(
            Server self, List<Outcome.Send> replies, Parameters parameters) {
        var leader = self.leader();
        if (!self.knowsWhatIsCommitted()) return sendReplies(self, replies);
        // The leader confirms itself without starting the round, which suffices for one voter.
        long leaderRound = parameters.legacy() ? leader.round() : leader.round() + 1;
        long round =
                leader.maxReachedByMajority(
                        self.log().configuration(), leaderRound, Progress::round);
        var allReplies = new ArrayList<>(replies);
        for (var read : leader.reads()) {
            // A legacy leader without peers replies, but keeps the read pending.
            if (read.round() <= round || leader.others().isEmpty()) {
                var value = Command.ofRead(read.key()).execute(self.store().values()).result();
                allReplies.add(new Outcome.Send(read.client(), new Reply(read.number(), value)));
            }
        }
        var pendingReads = filter(leader.reads(), read -> read.round() > round);
        return sendReplies(
                self.with(Server::part, leader.with(Leader::reads, pendingReads)), allReplies);
    }

    private static Outcome<Server> sendReplies(Server next, List<Outcome.Send> replies) {
        var move = Outcome.to(next);
        for (var reply : replies) {
            move = move.send(reply.to(), reply.message());
        }
        return move;
    }
}
