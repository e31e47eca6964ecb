/// Tests that drive the workbench on a headless JavaFX platform.
@NullMarked
package dev.ironwright.workbench.window;

import org.jspecify.annotations.NullMarked;
