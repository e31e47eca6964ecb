/// Reads and writes user files, preserving their encoding and confirming overwrites.
///
/// `ExportWriter` replaces a file without confirmation only if this window wrote it and it has
/// not changed since.
@NullMarked
package dev.ironwright.workbench.files;

import org.jspecify.annotations.NullMarked;
