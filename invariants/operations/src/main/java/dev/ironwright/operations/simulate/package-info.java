/// The `simulate` operation. [SimulationRequest] runs random walks through a model, and
/// [SimulationDocument] reports their result.
///
/// A `SimulationResult` also has the findings of the search for stalls. Walks can miss
/// violations, so it never says that a claim holds.
@NullMarked
package dev.ironwright.operations.simulate;

import org.jspecify.annotations.NullMarked;
