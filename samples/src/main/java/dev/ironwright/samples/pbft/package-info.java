/// Practical Byzantine Fault Tolerance, for one sequence number.
///
/// Replicas agree on a value in two rounds of votes, although fewer than a third of them may
/// lie. Start with the correct replicas in [Pbft], and then read the faulty ones in
/// `Byzantine`.
@NullMarked
package dev.ironwright.samples.pbft;

import org.jspecify.annotations.NullMarked;
