/// Checks claims over packets with bit masks, and caches results by the searches that a claim
/// makes among the packets in flight.
///
/// For a claim over single packets, `PacketClaimCheck` keeps a mask of the packets with which
/// it is known to hold, for each value of its other component.
///
/// A claim over `Packets` receives a `QueryRecordingPacketList`, which records each search as
/// a `PacketQuery`. `PacketQueryCache` reuses the result for any set in which those searches
/// have the same answers. A predicate is applied again to later packets, so it is kept only if
/// `ImmutabilityChecker` accepts all that it captures. Any other access depends on the entire
/// set.
@NullMarked
package dev.ironwright.invariants.claims.packets;

import org.jspecify.annotations.NullMarked;
