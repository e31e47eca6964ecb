/// Raft: election, replication, commitment and restart.
///
/// An elected leader copies its log to the others, and commits an entry of its term once a
/// majority stores it. Start with [Server], then read `Elections` and `Replication`, and then
/// the claims in `Safety`. The subpackage `lemmas` has the proof.
@NullMarked
package dev.ironwright.samples.raft;

import org.jspecify.annotations.NullMarked;
