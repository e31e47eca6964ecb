/// The state of the main window: the current page, and the view models of all pages.
///
/// `WindowState` owns those view models, and passes loaded models and results between them.
/// `PageBanner` and `RunReadiness` derive from that state what the window shows and allows.
@NullMarked
package dev.ironwright.workbench.state;

import org.jspecify.annotations.NullMarked;
