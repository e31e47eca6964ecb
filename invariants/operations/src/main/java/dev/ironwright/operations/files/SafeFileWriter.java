package dev.ironwright.operations.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.UUID;

/// Writes files through a temporary copy, so that a reader never sees a partial file, and a full
/// disk or a crash leaves the original intact. Files in read-only folders, and the missing targets
/// of symbolic links, are written directly.
public final class SafeFileWriter {

    private SafeFileWriter() {}

    /// Writes a file, creating missing parent folders. Symbolic links are followed, not
    /// replaced.
    public static void write(Path file, byte[] bytes) throws IOException {
        boolean exists = Files.exists(file);
        var target = exists ? file.toRealPath() : file.toAbsolutePath();
        if (exists && !(Files.isRegularFile(target) && Files.isWritable(target))) {
            throw new AccessDeniedException(file.toString(), null, "not a writable file");
        }
        var folder = Files.createDirectories(Objects.requireNonNull(target.getParent()));
        if (!Files.isWritable(folder) || Files.isSymbolicLink(target)) {
            Files.write(target, bytes);
            return;
        }
        // Files.createTempFile would make a new file readable only by its owner.
        var tempFile = folder.resolve("." + UUID.randomUUID() + ".tmp");
        try {
            if (exists) {
                // The copy has the permissions of the file that it will replace.
                Files.copy(target, tempFile, StandardCopyOption.COPY_ATTRIBUTES);
            }
            Files.write(tempFile, bytes);
            Files.move(
                    tempFile,
                    target,
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(tempFile);
        }
    }
}
