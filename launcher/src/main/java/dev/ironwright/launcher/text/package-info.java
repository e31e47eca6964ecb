/// Text output specific to the command line: headers, progress, coverage, listings and replays.
@NullMarked
package dev.ironwright.launcher.text;

import org.jspecify.annotations.NullMarked;
