package dev.ironwright.explorer.cluster;

import com.google.common.io.ByteStreams;
import com.google.common.primitives.Ints;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.store.DiskException;
import dev.ironwright.explorer.store.DurableFiles;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/// A file that ends with a CRC-32C of its name and content, and is never visible half-written.
/// Where a file system cannot replace files atomically, the file is missing for a moment while
/// its content changes.
///
/// @param relativePath the file's path relative to the folder
record ChecksummedFile(Path folder, String relativePath) {

    private static final int BUFFER_BYTES = 1 << 16;

    Path path() {
        return folder.resolve(relativePath);
    }

    private CRC32C newChecksum() {
        var checksum = new CRC32C();
        checksum.update(relativePath.getBytes(StandardCharsets.UTF_8));
        return checksum;
    }

    /// Writes the file and returns its size.
    ///
    /// @param syncToDisk whether to sync the file and its directory entry
    long write(LevelFiles.Writing contentWriter, boolean syncToDisk) {
        var parent = path().resolveSibling("");
        var temporaryFile = folder.resolve(relativePath + "." + UUID.randomUUID());
        try {
            DurableFiles.createFolder(parent);
            try (var fileStream = Files.newOutputStream(temporaryFile)) {
                var checksumStream = new CheckedOutputStream(fileStream, newChecksum());
                var out =
                        new DataOutputStream(
                                new BufferedOutputStream(checksumStream, BUFFER_BYTES));
                contentWriter.to(out);
                out.flush();
                out.writeInt((int) checksumStream.getChecksum().getValue());
                out.flush();
            }
            if (syncToDisk) {
                DurableFiles.syncFile(temporaryFile);
            }
            long fileSizeBytes = Files.size(temporaryFile);
            Files.move(
                    temporaryFile,
                    path(),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
            if (syncToDisk) {
                DurableFiles.syncFolder(parent);
            }
            return fileSizeBytes;
        } catch (IOException e) {
            throw new DiskException("cannot write the level file " + path(), e);
        }
    }

    /// Verifies the file, then opens its content. The stream's `available()` is zero only at the
    /// end.
    DataInputStream open() throws IOException {
        long contentLength = verifyAndGetLength();
        var contentStream = new ContentInputStream(Files.newInputStream(path()), contentLength);
        return new DataInputStream(new BufferedInputStream(contentStream, BUFFER_BYTES));
    }

    /// The bytes before the checksum. A remote stream may report no available bytes before its
    /// end, which a reader would mistake for the last state.
    private static final class ContentInputStream extends InputStream {

        private final InputStream in;
        private long remainingBytes;

        ContentInputStream(InputStream in, long contentLength) {
            this.in = in;
            remainingBytes = contentLength;
        }

        @Override
        public int available() {
            return Ints.saturatedCast(remainingBytes);
        }

        @Override
        public int read() throws IOException {
            var singleByte = new byte[1];
            return read(singleByte, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(singleByte[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (remainingBytes == 0) {
                return -1;
            }
            int bytesToRead = Math.min(length, available());
            ByteStreams.readFully(in, bytes, offset, bytesToRead);
            remainingBytes -= bytesToRead;
            return bytesToRead;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }

    /// Returns the length of the content.
    ///
    /// @throws CheckpointException if the file is missing or damaged
    long verifyAndGetLength() {
        try (var in = new BufferedInputStream(Files.newInputStream(path()), BUFFER_BYTES)) {
            long contentLength = Math.max(0, Files.size(path()) - Integer.BYTES);
            var contentStream =
                    new CheckedInputStream(ByteStreams.limit(in, contentLength), newChecksum());
            ByteStreams.exhaust(contentStream);
            if (new DataInputStream(in).readInt() != (int) contentStream.getChecksum().getValue()) {
                throw new IOException("checksum mismatch");
            }
            return contentLength;
        } catch (IOException e) {
            throw damagedError(e);
        }
    }

    /// Returns the stored checksum without reading the content.
    int readStoredChecksum() {
        try (var in = new DataInputStream(Files.newInputStream(path()))) {
            in.skipNBytes(Files.size(path()) - Integer.BYTES);
            return in.readInt();
        } catch (IOException e) {
            throw damagedError(e);
        }
    }

    CheckpointException damagedError(IOException cause) {
        return new CheckpointException(
                ("a checkpoint is damaged: the level file %s is missing, unreadable or"
                                + " fails its checksum. Restore the file, or start a new check.")
                        .formatted(path()),
                cause);
    }
}
