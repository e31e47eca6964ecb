/// The model editor: opening, editing, saving, compiling and diagnostics.
@NullMarked
package dev.ironwright.workbench.source;

import org.jspecify.annotations.NullMarked;
