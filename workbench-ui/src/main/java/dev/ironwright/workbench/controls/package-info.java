/// Reusable JavaFX controls and layout utilities.
///
/// A `Command` is one user action for buttons, menus and shortcuts. Events such as
/// `FollowValueEvent` let a nested view request something of its page without a reference to
/// it.
@NullMarked
package dev.ironwright.workbench.controls;

import org.jspecify.annotations.NullMarked;
