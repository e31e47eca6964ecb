/// Renders the bundled manual as HTML.
///
/// `HtmlManual` converts the pages that the build copies from `docs`, so the help always
/// describes this version.
@NullMarked
package dev.ironwright.workbench.manual;

import org.jspecify.annotations.NullMarked;
