/// Per-state trace diagrams: model-defined pictures, client histories and state machines. The
/// entry point is [dev.ironwright.workbench.picture.ExecutionDiagrams].
///
/// Pictures and overviews run model code, so their view models compute them in the background,
/// and only while the view is visible.
@NullMarked
package dev.ironwright.workbench.picture;

import org.jspecify.annotations.NullMarked;
