/// Machine-readable output for `--format json`. A command prints one object, even if it fails.
/// Each record declares the keys of one object, and [Json] serializes it.
@NullMarked
package dev.ironwright.launcher.json;

import org.jspecify.annotations.NullMarked;
