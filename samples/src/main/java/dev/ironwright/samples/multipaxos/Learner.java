package dev.ironwright.samples.multipaxos;

import dev.ironwright.samples.multipaxos.Votes.Command;

import java.util.Map;

/// The state of a Multi-Paxos learner.
///
/// @param learned the commands known to be chosen, by slot
public record Learner(Map<Integer, Command> learned) {

    static final Learner INITIAL = new Learner(Map.of());
}
