/// Reusable JavaFX controls and layout utilities.
@NullMarked
package dev.ironwright.workbench.controls;

import org.jspecify.annotations.NullMarked;
