package dev.ironwright.explorer.hostsets;

import dev.ironwright.protocols.model.Mistake;

import java.util.Optional;

/// A member of a node in which, or in whose steps, a replay must find something.
///
/// @param isInStep whether the state itself must be expanded
/// @param mistake the error that the model raised, which an impure model may not raise again
@SuppressWarnings("ArrayRecordComponent")
record Suspect(Node node, int[] state, boolean isInStep, Optional<Mistake> mistake) {}
