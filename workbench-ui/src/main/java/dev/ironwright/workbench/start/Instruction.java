package dev.ironwright.workbench.start;

import dev.ironwright.workbench.state.WindowState;

import java.util.function.Predicate;

/// One step of a guide.
///
/// @param text encloses controls, keys and code in asterisks
/// @param isDone whether the window shows the result of this step
record Instruction(String text, Predicate<WindowState> isDone) {
    /// Returns the closing remark of a guide.
    static Instruction last(String text) {
        return new Instruction(text, _ -> false);
    }
}
