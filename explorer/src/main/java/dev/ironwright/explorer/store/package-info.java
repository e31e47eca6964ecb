/// State storage for the search: visited sets of fingerprints, bit-packed unexpanded states,
/// and predecessor links for reconstructing traces.
///
/// Only fingerprints need random access. They are in the off-heap `FingerprintSet`, which
/// reports each one as new to exactly one worker. Everything else is written once: a
/// `StateChunk` packs consecutively numbered states with a `PackedLayout`, and the `ChunkLog`
/// holds all chunks. A level is a range of that log. Chunks spill to a `ChunkFile` when memory
/// is short, and an expanded chunk needs only its `PredecessorLink`s.
///
/// States with equal fingerprints count as one. An exact search stores the collision-free keys
/// of a `StateTree` instead. Start at `FingerprintSet` or `ChunkLog`.
@NullMarked
package dev.ironwright.explorer.store;

import org.jspecify.annotations.NullMarked;
