/// The JavaFX desktop workbench. [WorkbenchApp] is the entry point, and [Workbench] is the root
/// view. Each feature has a subpackage of views and view models; view models hold no JavaFX
/// nodes.
///
/// A view model receives `BackendServices` and `Threads`, so tests can run it without a
/// window. Model code may block, so it runs in a `BackgroundJob` and never on the JavaFX
/// thread.
///
/// Five layers connect the features, and each uses only those after it: this package,
/// `commands`, `session`, `actions` and `state`.
@NullMarked
package dev.ironwright.workbench;

import org.jspecify.annotations.NullMarked;
