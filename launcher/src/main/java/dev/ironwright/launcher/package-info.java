/// The command-line application. [Main] is the entry point; each command is a class in `cli`.
///
/// The launcher parses arguments and prints results. The work and its report come from the
/// module `operations`, which the window shares.
@NullMarked
package dev.ironwright.launcher;

import org.jspecify.annotations.NullMarked;
