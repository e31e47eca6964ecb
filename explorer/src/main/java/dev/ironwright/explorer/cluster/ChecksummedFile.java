package dev.ironwright.explorer.cluster;

import com.google.common.io.ByteStreams;
import com.google.common.primitives.Ints;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.store.DiskException;
import dev.ironwright.explorer.store.Folders;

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

/// A file that is replaced atomically and ends with a CRC-32C of its name and content.
///
/// @param name the file's path relative to the folder
record ChecksummedFile(Path folder, String name) {

    private static final int BUFFER_BYTES = 1 << 16;

    Path path() {
        return folder.resolve(name);
    }

    private CRC32C newChecksum() {
        var checksum = new CRC32C();
        checksum.update(name.getBytes(StandardCharsets.UTF_8));
        return checksum;
    }

    /// Writes the file and returns its size.
    ///
    /// @param syncToDisk whether to sync the file and its directory entry
    long write(LevelFiles.Writing content, boolean syncToDisk) {
        var parent = path().resolveSibling("");
        var temporaryFile = folder.resolve(name + "." + UUID.randomUUID());
        try {
            Folders.create(parent);
            try (var file = Files.newOutputStream(temporaryFile)) {
                var checksumStream = new CheckedOutputStream(file, newChecksum());
                var out =
                        new DataOutputStream(
                                new BufferedOutputStream(checksumStream, BUFFER_BYTES));
                content.to(out);
                out.flush();
                out.writeInt((int) checksumStream.getChecksum().getValue());
                out.flush();
            }
            if (syncToDisk) {
                Folders.syncFile(temporaryFile);
            }
            long bytes = Files.size(temporaryFile);
            Files.move(
                    temporaryFile,
                    path(),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
            if (syncToDisk) {
                Folders.sync(parent);
            }
            return bytes;
        } catch (IOException e) {
            throw new DiskException("cannot write the level file " + path(), e);
        }
    }

    /// Verifies the file, then opens its content. The stream's `available()` is zero only at the
    /// end.
    DataInputStream open() throws IOException {
        long length = verify();
        var content = new Content(Files.newInputStream(path()), length);
        return new DataInputStream(new BufferedInputStream(content, BUFFER_BYTES));
    }

    /// The bytes before the checksum. A remote stream may report no available bytes before its
    /// end, which a reader would mistake for the last state.
    private static final class Content extends InputStream {

        private final InputStream in;
        private long remainingBytes;

        Content(InputStream in, long length) {
            this.in = in;
            remainingBytes = length;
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
            int count = Math.min(length, available());
            ByteStreams.readFully(in, bytes, offset, count);
            remainingBytes -= count;
            return count;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }

    /// Returns the length of the content.
    ///
    /// @throws CheckpointException if the file is missing or damaged
    long verify() {
        try (var in = new BufferedInputStream(Files.newInputStream(path()), BUFFER_BYTES)) {
            long length = Math.max(0, Files.size(path()) - Integer.BYTES);
            var content = new CheckedInputStream(ByteStreams.limit(in, length), newChecksum());
            ByteStreams.exhaust(content);
            if (new DataInputStream(in).readInt() != (int) content.getChecksum().getValue()) {
                throw new IOException("checksum mismatch");
            }
            return length;
        } catch (IOException e) {
            throw damaged(e);
        }
    }

    /// Returns the stored checksum without reading the content.
    int checksum() {
        try (var in = new DataInputStream(Files.newInputStream(path()))) {
            in.skipNBytes(Files.size(path()) - Integer.BYTES);
            return in.readInt();
        } catch (IOException e) {
            throw damaged(e);
        }
    }

    CheckpointException damaged(IOException cause) {
        return new CheckpointException(
                ("a checkpoint is damaged: the level file %s is missing, unreadable or"
                                + " fails its checksum. Restore the file, or start a new check.")
                        .formatted(path()),
                cause);
    }
}
