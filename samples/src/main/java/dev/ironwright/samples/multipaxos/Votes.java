package dev.ironwright.samples.multipaxos;

import com.google.common.collect.ImmutableSortedMap;

import dev.ironwright.protocols.HostId;

import java.util.Optional;
import java.util.TreeMap;

/// The highest-ballot vote for each log slot that has a vote.
public record Votes(ImmutableSortedMap<Integer, Vote> bySlot) {

    /// The content of a log slot: a client's command or a no-op.
    public enum Command {
        RED,
        GREEN,
        BLUE,
        YELLOW,
        NO_OP;

        /// Returns the command that this leader's client submits.
        static Command of(HostId leader) {
            return values()[leader.index()];
        }
    }

    /// A vote for a command in a ballot.
    public record Vote(int ballot, Command command) {}

    static final Votes NONE = new Votes(ImmutableSortedMap.of());

    Optional<Vote> in(int slot) {
        return Optional.ofNullable(bySlot.get(slot));
    }

    /// The last slot with a vote, 0 when there is none.
    int lastSlot() {
        return bySlot.isEmpty() ? 0 : bySlot.lastKey();
    }

    Votes with(int slot, Vote vote) {
        var all = new TreeMap<>(bySlot);
        all.put(slot, vote);
        return new Votes(ImmutableSortedMap.copyOfSorted(all));
    }

    /// Of these votes and those, the newer one in each slot.
    Votes newest(Votes others) {
        var all = new TreeMap<>(bySlot);
        others.bySlot.forEach((slot, vote) -> all.merge(slot, vote, Votes::newer));
        return new Votes(ImmutableSortedMap.copyOfSorted(all));
    }

    private static Vote newer(Vote one, Vote other) {
        return one.ballot() >= other.ballot() ? one : other;
    }
}
