/// Dismissible error and status notifications.
@NullMarked
package dev.ironwright.workbench.notices;

import org.jspecify.annotations.NullMarked;
