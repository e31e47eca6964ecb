/// The `induct` operation. [InductionCheck] decides whether invariants are inductive, and
/// [InductionDocument] reports the result.
@NullMarked
package dev.ironwright.invariants.internal.induct;

import org.jspecify.annotations.NullMarked;
