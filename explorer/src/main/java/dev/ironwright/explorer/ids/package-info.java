/// Interning of model values as small integer ids, maps keyed by those ids, and
/// process-independent hashing. Start at [Interner].
@NullMarked
package dev.ironwright.explorer.ids;

import org.jspecify.annotations.NullMarked;
