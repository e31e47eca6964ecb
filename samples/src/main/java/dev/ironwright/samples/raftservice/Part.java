package dev.ironwright.samples.raftservice;

import static dev.ironwright.protocols.Values.append;
import static dev.ironwright.protocols.Values.put;

import dev.ironwright.protocols.Copyable;
import dev.ironwright.protocols.HostId;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/// A server's Raft role in the current term, with that role's volatile state.
public sealed interface Part {

    /// A server that replicates the leader's log.
    record Follower() implements Part {}

    /// A server that is collecting pre-votes before it starts an election.
    ///
    /// @param votes the servers that granted one, including itself
    record PreCandidate(Set<HostId> votes) implements Part {}

    /// A server that is collecting votes in an election.
    ///
    /// @param votes the servers that voted for it, including itself
    record Candidate(Set<HostId> votes) implements Part {}

    /// A leader's state. It also replicates to non-members, so that they are current when
    /// added.
    ///
    /// @param round the latest heartbeat round started to confirm reads
    /// @param reads the pending reads
    record Leader(Map<HostId, Progress> others, long round, List<Read> reads)
            implements Part, Copyable<Leader> {

        /// Returns the highest value that a majority has reached, using `leaderValue` for the leader.
        long maxReachedByMajority(
                Configuration members, long leaderValue, ToLongFunction<Progress> valueOfFollower) {
            return members.maxReachedByMajority(host ->
                    others.containsKey(host)
                            ? valueOfFollower.applyAsLong(progress(host))
                            : leaderValue);
        }

        Progress progress(HostId other) {
            return Optional.ofNullable(others.get(other)).orElseThrow();
        }

        Leader withProgress(HostId other, Progress progress) {
            return with(Leader::others, put(others, other, progress));
        }

        /// Queues a read until a majority acknowledges the next heartbeat round.
        Leader addRead(HostId client, long number, String key) {
            var next = new Read(client, number, key, round + 1);
            return with(Leader::reads, append(reads, next));
        }

        boolean hasPendingRead(HostId client, long number) {
            return reads.stream()
                    .anyMatch(it -> it.client().equals(client) && it.number() == number);
        }

        /// True when a read waits for a round that has not begun.
        boolean needsRound() {
            return reads.stream().anyMatch(it -> it.round() > round);
        }

        Leader beginningRound() {
            return with(Leader::round, round + 1);
        }

        /// Returns whether these followers have replicated the log up to an index.
        boolean hasCaughtUp(Set<HostId> servers, long index) {
            return others.entrySet().stream()
                    .filter(it -> servers.contains(it.getKey()))
                    .allMatch(it -> it.getValue().match() >= index);
        }

        /// True when there is an entry that was not sent to every follower.
        boolean hasUnsentEntries(long last) {
            return others.values().stream().anyMatch(it -> it.next() <= last);
        }
    }

    /// A follower that has requested missing entries, and may receive a snapshot instead.
    ///
    /// @param index the index after which it needs entries
    /// @param deadline the local time from which it repeats the request
    record CatchingUp(long index, long deadline) implements Part {}

    /// A leader's replication progress for one follower.
    ///
    /// @param next the index of the next entry to send (nextIndex)
    /// @param match the highest index known to be replicated (matchIndex)
    /// @param round the last heartbeat round acknowledged
    record Progress(long next, long match, long round) implements Copyable<Progress> {

        Progress recordSend(long last) {
            return with(Progress::next, Math.max(next, last + 1));
        }

        Progress acknowledge(long index, long ackedRound) {
            return new Progress(
                    Math.max(next, index + 1), Math.max(match, index), Math.max(round, ackedRound));
        }

        /// Resets `next` after resending the entries up to `last`.
        Progress recordResend(long last) {
            return with(Progress::next, last + 1);
        }
    }

    /// A read that is pending until a majority confirms the leader in the given heartbeat
    /// round.
    record Read(HostId client, long number, String key, long round) {}
}
