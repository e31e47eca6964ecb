package dev.ironwright.protocols.loader;

import java.util.List;

/// The name and text of a source file.
///
/// @param name the path as the user wrote it, or a name relative to the model's folder if the
///   file is not on disk
public record SourceFile(String name, String text) {

    /// Returns the file name without its directory.
    public String simpleName() {
        return name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1);
    }

    /// The lines without their ends; line 1 is at index 0.
    public List<String> lines() {
        return text.lines().toList();
    }

    /// A line, from 1; empty when there is none with this number.
    String lineText(int lineNumber) {
        return lineNumber < 1 ? "" : text.lines().skip(lineNumber - 1L).findFirst().orElse("");
    }
}
