/// Modal confirmation dialogs.
///
/// `ConfirmationViewModel` queues the questions, and `ConfirmationDialogView` draws one at a
/// time over the window.
@NullMarked
package dev.ironwright.workbench.questions;

import org.jspecify.annotations.NullMarked;
