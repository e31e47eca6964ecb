package dev.ironwright.explorer;

import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import java.util.Optional;

/// An action that is disabled in a state, with the reason.
///
/// @param host the acting host; empty for an action on shared variables only
/// @param packet the packet that the action would receive, if any
/// @param reason the text passed to `skip`, or another cause such as a missing packet
public record Disabled(
        Optional<HostId> host, Action<?> action, Optional<Packet<?>> packet, String reason) {}
