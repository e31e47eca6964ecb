/// Deterministic simulation testing of servers with fault injection. See [Simulation].
@NullMarked
package dev.ironwright.runtime.simulation;

import org.jspecify.annotations.NullMarked;
