/// The JavaFX desktop workbench. [WorkbenchApp] is the entry point, and [Workbench] is the root
/// view. Each feature has a subpackage of views and view models; view models hold no JavaFX
/// nodes.
@NullMarked
package dev.ironwright.workbench;

import org.jspecify.annotations.NullMarked;
