package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.io.PrivateFiles;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.function.Consumer;

/// The lines of a step log that wait until their steps are durable.
///
/// A host can be killed after a journal write and before its lines are logged. They are therefore
/// first saved in a staging file, after the checksum of the journal frame, their offset in the log
/// and their length.
final class HeldLogLines {

    private static final int HEADER_BYTES = 2 * Long.BYTES + Integer.BYTES;

    private final Path logFile;
    private final Path stagingFile;
    private final ByteArrayOutputStream unstaged = new ByteArrayOutputStream();
    private byte[] staged = new byte[0];

    HeldLogLines(Path logFile) {
        this.logFile = logFile;
        stagingFile = logFile.resolveSibling("." + logFile.getFileName() + ".pending");
    }

    int sizeBytes() {
        return staged.length + unstaged.size();
    }

    void add(byte[] line) {
        unstaged.writeBytes(line);
    }

    /// Saves the lines of the journal frame that is about to be written.
    void stage(long frameChecksum, long logOffset) throws IOException {
        assert staged.length == 0 : "one journal write at a time";
        staged = unstaged.toByteArray();
        unstaged.reset();
        var contents = ByteBuffer.allocate(HEADER_BYTES + staged.length);
        contents.putLong(frameChecksum).putLong(logOffset).putInt(staged.length).put(staged);
        // Truncating would make some file systems flush the file.
        try (var file =
                PrivateFiles.open(
                        stagingFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            contents.flip();
            while (contents.hasRemaining()) {
                file.write(contents);
            }
        }
    }

    /// Logs the staged lines, whose frame is now durable. They stay staged if that fails.
    void release(Consumer<byte[]> log) {
        log.accept(staged);
        staged = new byte[0];
    }

    /// Appends what the log lacks of the previous process's staged lines, if their frame is the
    /// last one in the journal.
    void recover(long lastFrameChecksum) throws IOException {
        if (Files.exists(logFile)
                && Files.exists(stagingFile)
                && Files.size(stagingFile) >= HEADER_BYTES) {
            var contents = ByteBuffer.wrap(Files.readAllBytes(stagingFile));
            boolean isDurable = contents.getLong() == lastFrameChecksum;
            long loggedBytes = Files.size(logFile) - contents.getLong();
            int length = contents.getInt();
            if (isDurable
                    && 0 <= loggedBytes
                    && loggedBytes < length
                    && length <= contents.remaining()) {
                var rest =
                        Arrays.copyOfRange(
                                contents.array(),
                                HEADER_BYTES + (int) loggedBytes,
                                HEADER_BYTES + length);
                Files.write(logFile, rest, StandardOpenOption.APPEND);
            }
        }
        deleteUnusedStagingFile();
    }

    void deleteUnusedStagingFile() throws IOException {
        if (staged.length == 0) {
            Files.deleteIfExists(stagingFile);
        }
    }
}
