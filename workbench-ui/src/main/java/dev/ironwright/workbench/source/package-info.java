/// The model editor: opening, editing, saving, compiling and diagnostics.
///
/// Start at `SourceViewModel`. `OpenFiles` holds the texts, and `CodeAssistance` resolves them
/// with javac for each query, without an index.
///
/// No text is overwritten silently. A `FileEdit` applies only if the file is unchanged on
/// disk, an external change to an edited file becomes an `EditConflict`, and
/// `UnsavedEditBackups` survives a crash.
@NullMarked
package dev.ironwright.workbench.source;

import org.jspecify.annotations.NullMarked;
