/// Draws the sequence diagram of a trace.
@NullMarked
package dev.ironwright.workbench.trace.sequence;

import org.jspecify.annotations.NullMarked;
