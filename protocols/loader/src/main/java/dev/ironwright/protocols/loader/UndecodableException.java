package dev.ironwright.protocols.loader;

import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;

/// Thrown when a text file contains bytes that are invalid in its encoding.
public final class UndecodableException extends CharacterCodingException {

    private static final long serialVersionUID = 1;

    private final String location;
    private final int line;
    private final int column;
    private final String problem;

    /// @param precedingText the text up to the first invalid byte
    UndecodableException(String precedingText, String problem) {
        this.line = Math.toIntExact(precedingText.chars().filter(c -> c == '\n').count()) + 1;
        this.column = precedingText.length() - precedingText.lastIndexOf('\n');
        this.location = "line " + line;
        this.problem = problem;
    }

    /// Adds the file's name to the message.
    UndecodableException(Path file, UndecodableException original) {
        line = original.line;
        column = original.column;
        location = file + ", " + original.location;
        problem = original.problem;
    }

    /// Returns the 1-based line of the first invalid byte.
    public int line() {
        return line;
    }

    /// Returns the 1-based column of the first invalid byte.
    public int column() {
        return column;
    }

    /// Returns the problem and its remedy, without the line number. For internal use; this
    /// member is not public API.
    public String rule() {
        return problem;
    }

    @Override
    public String getMessage() {
        return location + ": " + problem;
    }
}
