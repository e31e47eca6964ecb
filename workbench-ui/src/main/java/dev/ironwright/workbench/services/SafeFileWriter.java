package dev.ironwright.workbench.services;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;

/// Replaces files through a temporary copy, so that a full disk or a crash leaves the original
/// intact. New files, and files in read-only folders, are written directly.
public final class SafeFileWriter {

    private SafeFileWriter() {}

    /// Writes a file, creating missing parent folders. Symbolic links are followed, not
    /// replaced.
    public static void write(Path file, byte[] bytes) throws IOException {
        if (!Files.exists(file)) {
            Files.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
            Files.write(file, bytes);
            return;
        }
        var realPath = file.toRealPath();
        if (!Files.isRegularFile(realPath) || !Files.isWritable(realPath)) {
            throw new AccessDeniedException(file.toString(), null, "not a writable file");
        }
        var folder = Objects.requireNonNull(realPath.getParent());
        if (!Files.isWritable(folder)) {
            Files.write(realPath, bytes);
            return;
        }
        var tempFile = Files.createTempFile(folder, "." + realPath.getFileName(), ".tmp");
        try {
            // The copy has the permissions of the file that it will replace.
            Files.copy(
                    realPath,
                    tempFile,
                    StandardCopyOption.REPLACE_EXISTING,
                    StandardCopyOption.COPY_ATTRIBUTES);
            Files.write(tempFile, bytes);
            Files.move(tempFile, realPath, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(tempFile);
        }
    }
}
