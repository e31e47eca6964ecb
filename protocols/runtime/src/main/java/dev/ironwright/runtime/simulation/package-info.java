/// Deterministic simulation testing of servers with fault injection. See [Simulation].
///
/// A `SimulatedHost` runs the production loop and journal on a `SimulatedDisk`, a
/// `SimulatedNetwork` and a `SimulatedClock`. One `EventScheduler` orders all events on one
/// thread, and all faults come from one seed, so a failure repeats exactly. A `Flaw` injects a
/// known bug, to test that the simulation detects it.
@NullMarked
package dev.ironwright.runtime.simulation;

import org.jspecify.annotations.NullMarked;
