/// The state of the main window: the current page, and the view models of all pages.
@NullMarked
package dev.ironwright.workbench.state;

import org.jspecify.annotations.NullMarked;
