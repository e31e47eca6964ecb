package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.When;
import dev.ironwright.samples.raftservice.Part.Leader;
import dev.ironwright.samples.raftservice.RaftMessage.AppendEntries;
import dev.ironwright.samples.raftservice.RaftMessage.Appended;
import dev.ironwright.samples.raftservice.RaftMessage.FromLeader;
import dev.ironwright.samples.raftservice.RaftMessage.InstallSnapshot;
import dev.ironwright.samples.raftservice.RaftMessage.Refused;

import java.util.ArrayList;
import java.util.Optional;

/// Raft's log replication, snapshot and compaction actions.
public interface Replication {

    /// Builds the message for a follower that needs the entries from this index onward.
    private static FromLeader replicationMessage(
            long index, Server self, long round, Parameters parameters) {
        var log = self.log();
        if (index <= log.base()) return new InstallSnapshot(self.term(), self.snapshot(), round);
        return new AppendEntries(
                self.term(),
                index - 1,
                log.termAt(index - 1),
                Entry.limitSize(
                        log.entriesAfter(index - 1).stream().limit(parameters.batchSize()).toList(),
                        parameters.legacy()),
                self.commitIndex(),
                round);
    }

    /// The leader sends each server its unsent entries or a heartbeat.
    record SendEntries(@Now @In("clocks") long now, Parameters parameters)
            implements HostAction<Server> {
        @Override
        public Outcome<Server> step(Server self, Local at) {
            if (!(self.part() instanceof Leader leader)) return skip("is not the leader");
            boolean hasUnsent = leader.needsRound() || leader.hasUnsentEntries(self.log().last());
            if (!hasUnsent && now < self.alarm()) return skip("no entry or heartbeat is due");
            var next = leader.needsRound() ? leader.beginningRound() : leader;
            var sends = new ArrayList<Outcome.Send>();
            for (var other : at.peers()) {
                var progress = leader.progress(other);
                var message = replicationMessage(progress.next(), self, next.round(), parameters);
                next = next.withProgress(other, progress.recordSend(message.last()));
                sends.add(new Outcome.Send(other, message));
            }
            return new Outcome.Move<>(
                    self.with(Server::part, next)
                            .with(Server::alarm, now + parameters.heartbeatPeriod()),
                    sends,
                    Optional.empty());
        }
    }

    /// A follower appends entries that match its log, and applies the committed ones.
    record CopyEntries(@Now @In("clocks") long now, Parameters parameters)
            implements Receive<Server, AppendEntries> {
        @Override
        public Outcome<Server> step(Server self, Packet<AppendEntries> in, Local at) {
            var append = in.message();
            if (append.term() < self.term()) return stay();
            if (self.isLeaderInTerm(append.term())) return stay();
            var next = self.updateTerm(append.term()).becomeFollower(now, at, parameters);
            if (!next.log().matchesPreviousEntry(append)) {
                long index = next.log().retryIndex(append);
                // All messages in flight fail alike, and each refusal could cost a snapshot.
                if (append.term() == self.term() && self.awaitsEntries(index, now)) return stay();
                return to(next.startCatchUp(index, now, parameters))
                        .send(in.source(), new Refused(next.term(), index));
            }
            long newCommitIndex = Math.min(append.commitIndex(), append.last());
            next =
                    next.with(Server::log, next.log().appendEntries(append))
                            .commitUpTo(newCommitIndex);
            return to(SizeLimits.compactIfOversized(next, self.commitIndex(), parameters))
                    .send(in.source(), new Appended(next.term(), append.last(), append.round()));
        }
    }

    /// A lagging follower installs the leader's snapshot.
    @When("mayCompactLog")
    record InstallState(@Now @In("clocks") long now, Parameters parameters)
            implements Receive<Server, InstallSnapshot> {
        @Override
        public Outcome<Server> step(Server self, Packet<InstallSnapshot> in, Local at) {
            var install = in.message();
            if (install.term() < self.term()) return stay();
            if (self.isLeaderInTerm(install.term())) return stay();
            var next = self.updateTerm(install.term()).becomeFollower(now, at, parameters);
            return to(next.installSnapshot(install.snapshot(), parameters))
                    .send(in.source(), new Appended(next.term(), install.last(), install.round()));
        }
    }

    /// The leader records a follower's acknowledgement and advances the commit index.
    record CountCopies(Parameters parameters) implements Receive<Server, Appended> {
        @Override
        public Outcome<Server> step(Server self, Packet<Appended> in, Local at) {
            var ack = in.message();
            if (!(self.part() instanceof Leader leader)) return stay();
            if (ack.term() != self.term()) return stay();
            var progress = leader.progress(in.source());
            var next =
                    leader.withProgress(
                            in.source(), progress.acknowledge(ack.index(), ack.round()));
            return Leading.advanceCommitIndex(self.with(Server::part, next), at, parameters);
        }
    }

    /// The leader resends from an earlier index after a follower rejects its entries.
    record SendAgain(Parameters parameters) implements Receive<Server, Refused> {
        @Override
        public Outcome<Server> step(Server self, Packet<Refused> in, Local at) {
            var rejection = in.message();
            if (!(self.part() instanceof Leader leader)) return stay();
            if (rejection.term() != self.term()) return stay();
            var progress = leader.progress(in.source());
            if (rejection.index() < progress.match()) return stay();
            var message =
                    replicationMessage(rejection.index() + 1, self, leader.round(), parameters);
            var next = leader.withProgress(in.source(), progress.recordResend(message.last()));
            return to(self.with(Server::part, next)).send(in.source(), message);
        }
    }

    /// A server compacts its log by discarding old applied entries.
    @When("mayCompactLog")
    record ForgetEntries(Parameters parameters) implements HostAction<Server> {
        @Override
        public Outcome<Server> step(Server self, Local at) {
            long appliedEntryCount = self.commitIndex() - self.log().base();
            if (appliedEntryCount <= parameters.logLength()) return skip("no compaction is due");
            long index = self.commitIndex() - parameters.logLength() / 2;
            return to(self.with(Server::log, self.log().compactTo(index)));
        }
    }
}
