/// Reads and writes user files, preserving their encoding and confirming overwrites.
@NullMarked
package dev.ironwright.workbench.files;

import org.jspecify.annotations.NullMarked;
