package dev.ironwright.protocols.generator;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Optional;

/// Thrown when code cannot be generated from a model, or the project cannot be written.
public final class GenerationException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient @Nullable Path editedFile;

    public GenerationException(String message) {
        super(message);
        editedFile = null;
    }

    public GenerationException(String message, Throwable cause) {
        super(message, cause);
        editedFile = null;
    }

    GenerationException(Path editedFile, String message) {
        super(message);
        this.editedFile = editedFile;
    }

    /// Returns the generated file whose manual edits would have been overwritten, if that is
    /// the reason for this exception.
    public Optional<Path> editedFile() {
        return Optional.ofNullable(editedFile);
    }
}
