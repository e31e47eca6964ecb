/// Single-decree Paxos with an inductive invariant.
@NullMarked
package dev.ironwright.samples.paxosproof;

import org.jspecify.annotations.NullMarked;
