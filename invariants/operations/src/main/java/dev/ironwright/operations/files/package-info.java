/// Writes the user's files without losing their contents.
///
/// `SafeFileWriter` writes a temporary copy and then replaces the file, so a crash or a full
/// disk leaves the original intact.
@NullMarked
package dev.ironwright.operations.files;

import org.jspecify.annotations.NullMarked;
