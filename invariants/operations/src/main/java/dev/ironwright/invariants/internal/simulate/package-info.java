/// The `simulate` operation. [SimulationRequest] runs random walks through a model, and
/// [SimulationDocument] reports their result.
@NullMarked
package dev.ironwright.invariants.internal.simulate;

import org.jspecify.annotations.NullMarked;
