/// The host view and the action list, which show the steps that each host can take in the
/// current state.
///
/// `HostsView` draws a `HostViewContent`, and passes the user's choices to `HostControls`.
/// `ActionListViewModel` lists the same steps as rows. Neither decides which steps are
/// enabled.
@NullMarked
package dev.ironwright.workbench.explore.hosts;

import org.jspecify.annotations.NullMarked;
