/// The `induct` operation. [InductionCheck] decides whether invariants are inductive, and
/// [InductionDocument] reports the result.
@NullMarked
package dev.ironwright.operations.induct;

import org.jspecify.annotations.NullMarked;
