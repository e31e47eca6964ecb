package dev.ironwright.prover.value;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

/// Thrown when a model uses something that the translator does not model.
public final class UnsupportedConstructException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String construct;
    private final @Nullable String remedy;
    private String file = "";
    private int line;
    private boolean isLocated;
    private boolean isModelError;

    /// Creates an exception for a construct, which is described by a noun phrase, in code that an
    /// opaque method could hide.
    public UnsupportedConstructException(String construct) {
        this(construct, Remedies.OPAQUE_METHOD);
    }

    /// Creates an exception with a sentence that gives a supported alternative.
    public UnsupportedConstructException(String construct, @Nullable String remedy) {
        super(construct);
        this.construct = construct;
        this.remedy = remedy;
    }

    /// Sets the source location, unless a more precise one has been set, and returns this.
    public UnsupportedConstructException locatedAt(String fileName, int lineNumber) {
        if (!isLocated) {
            file = fileName;
            line = lineNumber;
            isLocated = lineNumber > 0;
        }
        return this;
    }

    /// Takes the location of a probable cause until [#locatedAt] is called, and returns this.
    UnsupportedConstructException defaultingTo(Optional<UnsupportedConstructException> cause) {
        cause.ifPresent(it -> {
            file = it.file;
            line = it.line;
        });
        return this;
    }

    public boolean isLocated() {
        return isLocated;
    }

    /// Marks the construct as code that has failed when it ran, and returns this.
    public UnsupportedConstructException asModelError() {
        isModelError = true;
        return this;
    }

    public boolean isModelError() {
        return isModelError;
    }

    public String construct() {
        return construct;
    }

    /// Returns the construct, with its location if that is known.
    public String description() {
        return construct + (line() == 0 ? "" : " (" + file() + ":" + line() + ")");
    }

    public Optional<String> remedy() {
        return Optional.ofNullable(remedy);
    }

    public String file() {
        return file;
    }

    /// Returns the line number, or 0 if it is unknown.
    public int line() {
        return line;
    }
}
