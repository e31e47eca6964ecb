/// Tracks which inputs each value of a step or a claim comes from. [FlowLoader] loads an
/// instrumented copy of a model, and [FlowTracker] runs its code.
///
/// `FlowInstrumentation` mirrors each instruction in a `FlowFrame`, so every value on the
/// operand stack carries a `Flow`: the inputs from which it was computed, and those of the
/// conditions that selected it. Bytecode has few instructions, so this covers all of Java.
/// Libraries are not instrumented; a result is recognized by its identity, or else depends on
/// all arguments.
@NullMarked
package dev.ironwright.reports.flow;

import org.jspecify.annotations.NullMarked;
