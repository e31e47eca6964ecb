/// The data structures of the transition tables: cached action results ([LocalCell]), packed
/// transition lists ([Row]) and interned network contents ([Channel]).
@NullMarked
package dev.ironwright.explorer.rows;

import org.jspecify.annotations.NullMarked;
