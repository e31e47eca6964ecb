/// Themes, fonts, icons and diagram colours.
@NullMarked
package dev.ironwright.workbench.theme;

import org.jspecify.annotations.NullMarked;
