/// The lemmas, contracts and theorems of IronRSL's proofs.
///
/// The protocol does not depend on this package. `IronRslTheorem` states the safety theorem,
/// and `LateViewProgress` the liveness theorem. The sample's `README.md` describes each proof
/// and its files.
@NullMarked
package dev.ironwright.samples.ironrsl.lemmas;

import org.jspecify.annotations.NullMarked;
