/// Single-decree Paxos with an inductive invariant.
///
/// This smaller model shows which lemmas imply agreement, and why each is needed. Start with
/// the actions of [PaxosProof], and then read `ProofInvariants` with `README.md`.
@NullMarked
package dev.ironwright.samples.paxosproof;

import org.jspecify.annotations.NullMarked;
