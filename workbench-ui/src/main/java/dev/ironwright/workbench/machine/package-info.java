/// Views of a host's state machine, with the current trace highlighted.
@NullMarked
package dev.ironwright.workbench.machine;

import org.jspecify.annotations.NullMarked;
