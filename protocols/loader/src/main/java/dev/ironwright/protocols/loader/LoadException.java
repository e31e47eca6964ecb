package dev.ironwright.protocols.loader;

import static java.util.Comparator.comparing;

import java.util.Comparator;
import java.util.List;

/// Thrown when a model is missing, is unreadable or does not compile.
///
/// Diagnostics are present if and only if the problem is in a file's contents: a compile error,
/// a missing protocol class, or a variant that does not match its source.
public final class LoadException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private static final Comparator<Diagnostic> SOURCE_ORDER =
            comparing(Diagnostic::file)
                    .thenComparingInt(Diagnostic::line)
                    .thenComparingInt(Diagnostic::column);

    private final transient List<Diagnostic> diagnostics;
    private final boolean isUnknownName;

    /// @param message the problem, followed by the remedy
    public LoadException(String message, List<Diagnostic> diagnostics) {
        this(message, diagnostics, false);
    }

    private LoadException(String message, List<Diagnostic> diagnostics, boolean isUnknownName) {
        super(message);
        this.isUnknownName = isUnknownName;
        this.diagnostics = diagnostics.stream().sorted(SOURCE_ORDER).toList();
    }

    /// For internal use; this member is not public API.
    public LoadException(String message) {
        this(message, List.of());
    }

    /// For internal use; this member is not public API.
    public LoadException(String message, Throwable cause) {
        super(message, cause);
        this.diagnostics = List.of();
        this.isUnknownName = false;
    }

    static LoadException ofUnknownName(String message) {
        return new LoadException(message, List.of(), true);
    }

    /// Returns true if the model's name is neither built in nor a path.
    /// For internal use; this member is not public API.
    public boolean isUnknownName() {
        return isUnknownName;
    }

    /// Returns the errors in source order.
    public List<Diagnostic> diagnostics() {
        return diagnostics;
    }
}
