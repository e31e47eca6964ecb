/// The command-line application. [Main] is the entry point; each command is a class in `cli`.
@NullMarked
package dev.ironwright.launcher;

import org.jspecify.annotations.NullMarked;
