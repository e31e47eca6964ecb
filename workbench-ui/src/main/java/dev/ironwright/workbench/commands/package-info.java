/// The window's commands, with their shortcuts, menus and toolbar.
@NullMarked
package dev.ironwright.workbench.commands;

import org.jspecify.annotations.NullMarked;
