package dev.ironwright.samples.multipaxos;

import com.google.common.collect.ImmutableSortedMap;

import dev.ironwright.samples.multipaxos.Votes.Command;

import java.util.TreeMap;

/// The state of a Multi-Paxos learner.
///
/// @param learned the commands known to be chosen, by slot
public record Learner(ImmutableSortedMap<Integer, Command> learned) {

    static final Learner NEW = new Learner(ImmutableSortedMap.of());

    Learner learning(int slot, Command command) {
        var all = new TreeMap<>(learned);
        all.put(slot, command);
        return new Learner(ImmutableSortedMap.copyOfSorted(all));
    }
}
