/// Decides whether a step or a claim has the same result at every tick after the last one. The
/// entry point is [ClockDependence].
///
/// The `Interpreter` runs bytecode with the tick as a linear term. `TickArithmetic` records
/// the first tick at which a comparison changes, and the code is interpreted again from there.
/// A call that receives no `Timed` value cannot read a clock, so it runs compiled.
///
/// The analysis fails closed: any other use of the tick, and any limit on its work, makes the
/// result unknown, and the liveness check then counts the last tick as a bound.
@NullMarked
package dev.ironwright.invariants.internal.ticks;

import org.jspecify.annotations.NullMarked;
