package dev.ironwright.invariants.induction.moves;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;

/// The part of a transition that does not depend on the values of the state variables.
///
/// @param action the name of the action, or of the kind of fault
/// @param slots the state variables that the transition reads and may write
/// @param received the fact of the packet that must be in flight, or -1
/// @param consumes whether the transition removes one copy of that packet
/// @param sent the facts of the packets that it sends
/// @param escapes whether it throws an exception or leaves the domains
public record TransitionSignature(
        String action,
        Step step,
        ImmutableIntArray slots,
        int received,
        boolean consumes,
        ImmutableIntArray sent,
        boolean escapes) {}
