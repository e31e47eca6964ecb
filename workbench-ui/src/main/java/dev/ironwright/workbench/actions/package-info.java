/// Operations that involve several pages, such as opening, saving and checking a model.
///
/// Each class changes several view models of the `WindowState`, which do not know each other.
/// `RunActions` and `ClaimActions` save the edits before they start, and `ModelSwitcher`
/// prompts before it discards any.
@NullMarked
package dev.ironwright.workbench.actions;

import org.jspecify.annotations.NullMarked;
