/// The host view and the action list, which show the steps that each host can take in the
/// current state.
@NullMarked
package dev.ironwright.workbench.explore.hosts;

import org.jspecify.annotations.NullMarked;
