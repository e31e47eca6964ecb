/// The subcommands, their options and their exit codes. [CommandDispatcher] dispatches to them, and
/// constructs only the requested command to keep start-up fast.
///
/// A command implements `Command`: it declares its options, runs an operation, and returns an
/// `ExitCode`. It reports an error by throwing `CommandFailure`, which the dispatcher prints
/// in the requested format. Help, completion scripts and the man page all derive from those
/// declarations.
@NullMarked
package dev.ironwright.launcher.cli;

import org.jspecify.annotations.NullMarked;
