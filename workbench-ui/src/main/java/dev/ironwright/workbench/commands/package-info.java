/// The window's commands, with their shortcuts, menus and toolbar.
///
/// `WorkbenchCommands` has each `Command` once, and menus, buttons and shortcuts all bind to
/// that object.
@NullMarked
package dev.ironwright.workbench.commands;

import org.jspecify.annotations.NullMarked;
