/// Encodes invariants as finite constraints for the induction solver. See [Conjunct].
@NullMarked
package dev.ironwright.invariants.induction.encoding;

import org.jspecify.annotations.NullMarked;
