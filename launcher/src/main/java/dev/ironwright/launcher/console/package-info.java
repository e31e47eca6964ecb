/// Terminal support: output streams, colour detection, the progress line and Ctrl-C handling.
///
/// Only results go to standard output, so that it can be piped. The first signal cancels an
/// operation, which then reports its partial result; a second one ends the process.
@NullMarked
package dev.ironwright.launcher.console;

import org.jspecify.annotations.NullMarked;
