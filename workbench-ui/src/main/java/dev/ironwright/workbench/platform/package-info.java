/// The desktop's services: file dialogs, default folders, dropped files, shortcut keys and the
/// window's bounds.
///
/// Commands and the texts about them name a key by the same `Shortcut`, so that both fit the
/// platform.
@NullMarked
package dev.ironwright.workbench.platform;

import org.jspecify.annotations.NullMarked;
