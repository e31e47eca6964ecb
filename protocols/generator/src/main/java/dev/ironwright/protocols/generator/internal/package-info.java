/// Generator support for other Ironwright modules. Not a public API.
///
/// These classes examine what the comparison with the model does not run. `ServerTrial` starts
/// the servers in a simulation, and `ClientReferences` and `ServerClocks` inspect their code,
/// so that an export can state whether a result covers them.
@NullMarked
package dev.ironwright.protocols.generator.internal;

import org.jspecify.annotations.NullMarked;
