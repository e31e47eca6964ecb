package dev.ironwright.explorer.rows;

import com.google.common.primitives.ImmutableIntArray;

/// The coverage contributed by each use of a transition-table row: its enabled and disabled
/// actions.
///
/// @param enabled the action type index of each transition
/// @param skipped pairs of a disabled action's index in the instance and the id of its reason
public record RowUse(ImmutableIntArray enabled, ImmutableIntArray skipped) {}
