/// The `check` and `liveness` operations. [ModelCheck] runs the model checker, and
/// [CheckDocument] reports its result.
@NullMarked
package dev.ironwright.operations.check;

import org.jspecify.annotations.NullMarked;
