package dev.ironwright.samples.multipaxos;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.HostId;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;

/// The highest-ballot vote for each log slot that has a vote.
public record Votes(Map<Integer, Vote> bySlot) {

    /// The content of a log slot: a client's command or a no-op.
    public enum Command {
        RED,
        GREEN,
        BLUE,
        YELLOW,
        NO_OP;

        /// Returns the command that this leader's client submits.
        static Command of(HostId leader) {
            return values()[leader.index() % values().length];
        }
    }

    /// A vote for a command in a ballot.
    public record Vote(int ballot, Command command) {}

    static final Votes NONE = new Votes(Map.of());

    Optional<Vote> voteAt(int slot) {
        return Optional.ofNullable(bySlot.get(slot));
    }

    /// The last slot with a vote, 0 when there is none.
    int lastSlot() {
        return bySlot.isEmpty() ? 0 : Collections.max(bySlot.keySet());
    }

    /// Merges two sets of votes, keeping the higher ballot in each slot.
    Votes mergeNewestVotes(Votes others) {
        var merged = bySlot;
        for (var entry : others.bySlot.entrySet()) {
            int slot = entry.getKey();
            var vote = entry.getValue();
            merged = put(merged, slot, newerVote(voteAt(slot).orElse(vote), vote));
        }
        return new Votes(merged);
    }

    private static Vote newerVote(Vote one, Vote other) {
        return one.ballot() >= other.ballot() ? one : other;
    }
}
