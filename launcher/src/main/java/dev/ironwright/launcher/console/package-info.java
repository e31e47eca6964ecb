/// Terminal support: output streams, colour detection, the progress line and Ctrl-C handling.
@NullMarked
package dev.ironwright.launcher.console;

import org.jspecify.annotations.NullMarked;
