/// Represents faults and clocks during a search: crashes, partitions, fault budgets and ticks.
/// Start at [Environments].
@NullMarked
package dev.ironwright.explorer.environment;

import org.jspecify.annotations.NullMarked;
