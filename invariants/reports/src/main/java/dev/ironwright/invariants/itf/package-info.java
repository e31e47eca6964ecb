/// Reads, writes and replays traces in the Informal Trace Format (`*.itf.json`).
@NullMarked
package dev.ironwright.invariants.itf;

import org.jspecify.annotations.NullMarked;
