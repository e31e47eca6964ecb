/// Machine-readable output for `--format json`. A command prints one object, even if it fails.
@NullMarked
package dev.ironwright.launcher.json;

import org.jspecify.annotations.NullMarked;
