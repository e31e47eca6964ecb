/// Represents faults and clocks during a search: crashes, partitions, fault budgets and ticks.
/// Start at [Environments].
///
/// All of this is one value in one slot of the state vector, which a model without faults or
/// clocks does not have. An action that reads a clock is instantiated once for each tick
/// (`ActionTicks`), so a tick does not invalidate the cached steps of other actions.
@NullMarked
package dev.ironwright.explorer.environment;

import org.jspecify.annotations.NullMarked;
