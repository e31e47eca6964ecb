/// Commands that read, replay and export traces and scenarios.
@NullMarked
package dev.ironwright.launcher.cli.trace;

import org.jspecify.annotations.NullMarked;
