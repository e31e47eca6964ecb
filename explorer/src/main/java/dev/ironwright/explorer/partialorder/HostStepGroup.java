package dev.ironwright.explorer.partialorder;

import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance.BoundAction;

import java.util.List;
import java.util.Optional;

/// The unit that partial-order reduction explores or prunes: either one local action of a host,
/// or the delivery of one packet to all actions that can receive it.
///
/// @param deliveredPacket the delivered packet; empty for a local action
record HostStepGroup(List<BoundAction> actions, Optional<Packet<?>> deliveredPacket) {}
