/// Checks claims over packets with bit masks, and caches results by the searches that a claim
/// makes among the packets in flight.
@NullMarked
package dev.ironwright.invariants.claims.packets;

import org.jspecify.annotations.NullMarked;
