/// Modal confirmation dialogs.
@NullMarked
package dev.ironwright.workbench.questions;

import org.jspecify.annotations.NullMarked;
