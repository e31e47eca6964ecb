/// Follows a trace in other code: the generated implementation, and a variant's corrected model.
@NullMarked
package dev.ironwright.operations.code;

import org.jspecify.annotations.NullMarked;
