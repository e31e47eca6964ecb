/// The Trace page: an execution's steps, sequence diagram, states, code and disabled actions.
@NullMarked
package dev.ironwright.workbench.trace;

import org.jspecify.annotations.NullMarked;
