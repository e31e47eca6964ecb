package dev.ironwright.explorer.store;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;

/// Thrown when the search cannot write a file, for example because the disk is full.
public final class DiskException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public DiskException(String problem, IOException cause) {
        super(describeFailure(problem, cause), cause);
    }

    /// Describes a failed file operation, followed by the remedy.
    public static String describeFailure(String problem, IOException cause) {
        var reasonSuffix =
                switch (cause) {
                    case AccessDeniedException _ -> ": permission denied";
                    case NoSuchFileException _ -> " does not exist";
                    case FileAlreadyExistsException _ -> " already exists";
                    default -> "";
                };
        return "%s: %s%s. Check the path, its permissions and the free disk space."
                .formatted(problem, cause.getMessage(), reasonSuffix);
    }
}
