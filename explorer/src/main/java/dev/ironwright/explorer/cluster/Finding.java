package dev.ironwright.explorer.cluster;

import dev.ironwright.protocols.model.Mistake;

import java.util.Optional;

/// A violation, deadlock, reached goal or model error reported by a worker process. The
/// coordinator confirms it by expanding the state again.
///
/// @param what the index of the claim or goal
/// @param state the fingerprint of the expanded state
/// @param mistake the model error, if any
public record Finding(Kind kind, int what, long state, Optional<Mistake> mistake) {

    /// The kinds of result that a worker process can report for an expanded state.
    public enum Kind {
        /// A transition from the state, or its successor, violates a claim.
        BROKEN,
        /// The state is a deadlock.
        STUCK,
        /// A successor satisfies a reachability goal.
        GOAL,
        /// The model's code failed.
        MISTAKE
    }
}
