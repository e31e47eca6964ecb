package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.samples.raftservice.Part.Follower;
import dev.ironwright.samples.raftservice.Part.Leader;

import java.util.Optional;
import java.util.Set;

/// The state of a Raft server. Entries are applied on commit, so the store holds the commit
/// index.
///
/// @param term the current term
/// @param votedFor its vote in that term
/// @param trustsUntil the local time until which it denies pre-votes
/// @param alarm the local time of its next election or, for a leader, its next heartbeat
public record Server(
        long term,
        Optional<HostId> votedFor,
        Log log,
        Store store,
        Part part,
        long trustsUntil,
        long alarm)
        implements Copyable<Server> {

    static Server initial(Set<HostId> members) {
        return new Server(
                0, Optional.empty(), Log.initial(members), Store.EMPTY, new Follower(), 0, 0);
    }

    long commitIndex() {
        return store.applied();
    }

    boolean leads() {
        return part instanceof Leader;
    }

    /// Returns the leader state. The server must be a leader.
    Leader leader() {
        return (Leader) part;
    }

    boolean isLeaderInTerm(long inTerm) {
        return leads() && term == inTerm;
    }

    /// Returns whether an entry of the current term is committed, so the commit index is
    /// current.
    boolean knowsWhatIsCommitted() {
        return log.termAt(commitIndex()) == term;
    }

    /// Whether this request of a client was applied, or waits in the log for that.
    boolean hasSeenRequest(HostId client, long number) {
        if (store.hasApplied(client, number)) return true;
        for (long index = commitIndex() + 1; index <= log.last(); index++) {
            if (log.entryAt(index).isForRequest(client, number)) return true;
        }
        return false;
    }

    /// Becomes a follower if the term is newer. A deposed leader may start an election
    /// immediately.
    Server updateTerm(long other) {
        if (other <= term) return this;
        long next = leads() ? 0 : alarm;
        return with(Server::term, other)
                .with(Server::votedFor, Optional.empty())
                .with(Server::part, new Follower())
                .with(Server::alarm, next);
    }

    /// Resets the election timer after a message from the current leader.
    Server becomeFollower(long now, Local at, Parameters parameters) {
        return with(Server::part, new Follower())
                .with(Server::trustsUntil, now + parameters.electionTimeout())
                .with(Server::alarm, now + parameters.staggeredTimeout(at));
    }

    /// Waits for the entries after an index. A snapshot delays the heartbeats behind it, so the
    /// server neither starts nor supports a pre-vote in the meantime.
    Server startCatchUp(long index, long now, Parameters parameters) {
        if (parameters.catchUpTimeout() == 0) return this;
        long deadline = now + parameters.catchUpTimeout();
        return with(Server::part, new Part.CatchingUp(index, deadline))
                .with(Server::trustsUntil, trustsUntil + parameters.catchUpTimeout())
                .with(Server::alarm, alarm + parameters.catchUpTimeout());
    }

    /// Returns whether the server has recently requested the entries after an index.
    boolean awaitsEntries(long index, long now) {
        return part instanceof Part.CatchingUp request
                && request.index() <= index
                && now < request.deadline();
    }

    /// Installs a snapshot. A log that contains the snapshot's last entry is kept, because the
    /// leader may have counted its later entries.
    Server installSnapshot(Snapshot snapshot, Parameters parameters) {
        long index = snapshot.index();
        if (index <= commitIndex()) return this;
        boolean hasSnapshotEntry = index < log.last() && log.termAt(index) == snapshot.term();
        var next =
                hasSnapshotEntry && !parameters.legacy()
                        ? log.compactTo(index)
                        : Log.fromSnapshot(snapshot);
        return with(Server::log, next).with(Server::store, snapshot.store());
    }

    Server voteFor(HostId candidate) {
        return with(Server::votedFor, Optional.of(candidate));
    }

    /// Returns the persistent state that survives a crash.
    Server crashed() {
        return with(Server::part, new Follower());
    }

    /// Applies the log up to an index.
    Server commitUpTo(long index) {
        var next = store;
        while (next.applied() < index) {
            next = next.applyEntry(log.entryAt(next.applied() + 1));
        }
        return with(Server::store, next);
    }

    Snapshot snapshot() {
        return new Snapshot(log.termAt(commitIndex()), log.configurationAt(commitIndex()), store);
    }

    /// Returns whether the server may start an election. Until its removal is committed, it may
    /// have the only log that can win one, although its own vote does not count.
    boolean mayCampaign(HostId self, Parameters parameters) {
        if (log.configuration().hasMember(self)) return true;
        return !parameters.legacy() && isRemovalPending(self);
    }

    private boolean isRemovalPending(HostId self) {
        long configIndex = log.configuration().index();
        return configIndex > commitIndex() && log.configurationAt(configIndex - 1).hasMember(self);
    }

    /// Returns whether the server's removal is committed.
    boolean isRemoved(HostId self) {
        var latestConfig = log.configuration();
        return latestConfig.index() <= commitIndex() && !latestConfig.hasMember(self);
    }
}
