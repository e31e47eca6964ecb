package dev.ironwright.workbench.source;

import dev.ironwright.workbench.files.FileText;

/// A conflict between the editor's text and an external change to its file.
public sealed interface EditConflict {

    /// The file changed both in the editor and on disk; `diskVersion` is the version on disk.
    record ChangedOnDisk(FileText diskVersion) implements EditConflict {}

    /// The file was deleted or renamed.
    record DeletedOnDisk() implements EditConflict {}

    /// The file is no longer readable.
    record Unreadable(String reason) implements EditConflict {}
}
