/// Themes, fonts, icons and diagram colours.
///
/// `Appearance` holds the theme and the zoom level. Controls take their colours from the style
/// sheets, and canvases from the `Palette`, so a new colour may be needed in both.
@NullMarked
package dev.ironwright.workbench.theme;

import org.jspecify.annotations.NullMarked;
