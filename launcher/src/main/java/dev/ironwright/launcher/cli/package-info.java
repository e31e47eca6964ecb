/// The subcommands, their options and their exit codes. [CommandDispatcher] dispatches to them, and
/// constructs only the requested command to keep start-up fast.
@NullMarked
package dev.ironwright.launcher.cli;

import org.jspecify.annotations.NullMarked;
