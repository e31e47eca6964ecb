/// Writes the user's files without losing their contents.
@NullMarked
package dev.ironwright.operations.files;

import org.jspecify.annotations.NullMarked;
