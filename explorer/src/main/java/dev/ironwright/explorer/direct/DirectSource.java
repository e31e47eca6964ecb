package dev.ironwright.explorer.direct;

import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.rows.StepInput;

/// A [RowSource] whose steps one worker evaluates directly.
///
/// @param memoSalt distinguishes the keys of this source in the worker's memo
public record DirectSource(RowSource rows, StepInput input, long memoSalt, MemoGate memoGate) {}
