/// The lemmas of Raft's proof of safety.
///
/// The protocol does not depend on this package. Start with `RaftLemmas`. The sample's
/// `README.md` gives the argument of each file.
@NullMarked
package dev.ironwright.samples.raft.lemmas;

import org.jspecify.annotations.NullMarked;
