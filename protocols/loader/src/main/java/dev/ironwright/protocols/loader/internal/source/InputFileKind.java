package dev.ironwright.protocols.loader.internal.source;

import dev.ironwright.protocols.loader.TextFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The kinds of text file that are parsed in memory, each with a size limit.
public enum InputFileKind {
    TRACE(128, "a trace or event log; check that it is the right file, or record fewer steps"),
    SCENARIO(16, "a scenario; check that it is the right file, or remove steps");

    private final int maxMebibytes;
    private final String oversizeAdvice;

    InputFileKind(int maxMebibytes, String oversizeAdvice) {
        this.maxMebibytes = maxMebibytes;
        this.oversizeAdvice = oversizeAdvice;
    }

    /// Thrown when a file exceeds the limit of its kind.
    public static final class TooLargeException extends IOException {

        private static final long serialVersionUID = 1;

        private TooLargeException(InputFileKind fileKind) {
            super(
                    "the file exceeds the limit of %s MiB for %s"
                            .formatted(fileKind.maxMebibytes, fileKind.oversizeAdvice));
        }
    }

    /// Reads a file like [TextFile#read], but never more than the limit, even from a pipe.
    public String read(Path file) throws IOException {
        int maxBytes = maxMebibytes << 20;
        if (Files.size(file) > maxBytes) {
            throw new TooLargeException(this);
        }
        try (var in = Files.newInputStream(file)) {
            var bytes = in.readNBytes(maxBytes);
            if (in.read() >= 0) {
                throw new TooLargeException(this);
            }
            return TextFile.decode(file, bytes);
        }
    }
}
