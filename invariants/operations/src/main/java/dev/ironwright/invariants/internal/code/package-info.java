/// Follows a trace in other code: the generated implementation, and a variant's corrected model.
@NullMarked
package dev.ironwright.invariants.internal.code;

import org.jspecify.annotations.NullMarked;
