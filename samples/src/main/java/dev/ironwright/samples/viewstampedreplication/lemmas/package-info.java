/// The lemmas of Viewstamped Replication's proof of safety.
///
/// The protocol does not depend on this package. Start with `ViewLemmas`. The sample's
/// `README.md` gives the argument of each file.
@NullMarked
package dev.ironwright.samples.viewstampedreplication.lemmas;

import org.jspecify.annotations.NullMarked;
