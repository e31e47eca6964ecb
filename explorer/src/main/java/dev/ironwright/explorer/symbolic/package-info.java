/// Symbolic search: stores sets of states as multi-valued decision diagrams, and learns the
/// transitions between them from the transition tables.
@NullMarked
package dev.ironwright.explorer.symbolic;

import org.jspecify.annotations.NullMarked;
