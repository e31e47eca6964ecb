/// Text output specific to the command line: headers, progress, coverage, listings and replays.
///
/// Text that the window or JUnit also shows belongs in the module `reports` instead.
@NullMarked
package dev.ironwright.launcher.text;

import org.jspecify.annotations.NullMarked;
