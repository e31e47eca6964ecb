/// Speculative Byzantine fault tolerance, with the published bug of its view change.
///
/// Replicas execute the primary's order at once, and a view change must preserve what may have
/// completed. Start with `Execute` and `NewView` in [Zyzzyva], and then read the faulty
/// replica in `Byzantine`.
@NullMarked
package dev.ironwright.samples.zyzzyva;

import org.jspecify.annotations.NullMarked;
