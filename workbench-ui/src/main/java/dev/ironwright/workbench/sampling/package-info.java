/// The tabs for size estimation, simulation, mutation testing, code generation and trace
/// reduction.
@NullMarked
package dev.ironwright.workbench.sampling;

import org.jspecify.annotations.NullMarked;
