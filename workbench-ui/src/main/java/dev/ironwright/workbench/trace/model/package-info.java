/// The steps, host states, packets and watched expressions that the trace views display.
@NullMarked
package dev.ironwright.workbench.trace.model;

import org.jspecify.annotations.NullMarked;
