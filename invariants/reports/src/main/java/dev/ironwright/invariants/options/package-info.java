/// The options of a search, for all that take them: the command line, checkpoints and the window. Start
/// at [dev.ironwright.invariants.options.SearchOptions].
@NullMarked
package dev.ironwright.invariants.options;

import org.jspecify.annotations.NullMarked;
