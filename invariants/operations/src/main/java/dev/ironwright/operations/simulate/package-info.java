/// The `simulate` operation. [SimulationRequest] runs random walks through a model, and
/// [SimulationDocument] reports their result.
@NullMarked
package dev.ironwright.operations.simulate;

import org.jspecify.annotations.NullMarked;
