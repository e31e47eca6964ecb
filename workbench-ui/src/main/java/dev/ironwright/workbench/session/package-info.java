/// The root view model, and its restoration at startup.
///
/// `WorkbenchViewModel` joins the `WindowState` with the classes of the package `actions`, and
/// `LastSession` reopens the model and the page.
@NullMarked
package dev.ironwright.workbench.session;

import org.jspecify.annotations.NullMarked;
