/// The `check` and `liveness` commands and their output formats.
@NullMarked
package dev.ironwright.launcher.cli.check;

import org.jspecify.annotations.NullMarked;
