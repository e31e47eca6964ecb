/// The `check` and `liveness` operations. [ModelCheck] runs the model checker, and
/// [CheckDocument] reports its result.
///
/// `BackgroundRandomSearch` runs walks during the exhaustive search, for the time that
/// `RandomSearchShare` allows. The two share no tables, so the walks change no state count.
@NullMarked
package dev.ironwright.operations.check;

import org.jspecify.annotations.NullMarked;
