package dev.ironwright.invariants.induction.moves;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;

/// The part of a transition that does not depend on the values of the state variables.
///
/// @param actionName the name of the action, or of the kind of fault
/// @param accessedSlots the state variables that the transition reads and may write
/// @param receivedFactId the fact of the packet that must be in flight, or -1
/// @param consumesPacket whether the transition removes one copy of that packet
/// @param sentFactIds the facts of the packets that it sends
/// @param leavesDomains whether it throws an exception or leaves the domains
public record TransitionSignature(
        String actionName,
        Step step,
        ImmutableIntArray accessedSlots,
        int receivedFactId,
        boolean consumesPacket,
        ImmutableIntArray sentFactIds,
        boolean leavesDomains) {}
