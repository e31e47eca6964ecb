package dev.ironwright.explorer.hostsets;

/// The values that a claim can distinguish in a set of moves or packets.
///
/// @param id equal for sets with the same views
/// @param viewIds the distinct views
/// @param examples for each view, an element of this very set that has it
@SuppressWarnings("ArrayRecordComponent")
record Views(int id, int[] viewIds, long[] examples) {}
