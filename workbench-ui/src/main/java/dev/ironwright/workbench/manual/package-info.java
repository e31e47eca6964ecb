/// Renders the bundled manual as HTML.
@NullMarked
package dev.ironwright.workbench.manual;

import org.jspecify.annotations.NullMarked;
