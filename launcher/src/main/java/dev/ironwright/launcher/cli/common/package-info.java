/// Option parsing, exit codes and error handling that all commands share.
///
/// Start at `Command`. Scripts read only the exit status, so a command whose success can be in
/// doubt passes its status through `AcceptedDoubts`. `OutputFile` replaces only files that
/// Ironwright wrote and that are unedited, unless the user forces it.
@NullMarked
package dev.ironwright.launcher.cli.common;

import org.jspecify.annotations.NullMarked;
