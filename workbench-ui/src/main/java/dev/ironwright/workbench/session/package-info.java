/// The root view model, and its restoration at startup.
@NullMarked
package dev.ironwright.workbench.session;

import org.jspecify.annotations.NullMarked;
