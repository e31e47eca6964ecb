/// Writes the user's files without losing their contents.
@NullMarked
package dev.ironwright.invariants.internal.files;

import org.jspecify.annotations.NullMarked;
