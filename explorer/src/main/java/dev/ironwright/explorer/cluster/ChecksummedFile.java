package dev.ironwright.explorer.cluster;

import com.google.common.io.ByteStreams;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.store.DiskException;
import dev.ironwright.explorer.store.Folders;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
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

    private static final int BUFFER = 1 << 16;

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
    /// @param durable whether to sync the file and its directory entry
    long write(LevelFiles.Writing content, boolean durable) {
        var parent = path().resolveSibling("");
        var unfinished = folder.resolve(name + "." + UUID.randomUUID());
        try {
            Folders.create(parent);
            try (var file = new FileOutputStream(unfinished.toFile())) {
                var checked = new CheckedOutputStream(file, newChecksum());
                var out = new DataOutputStream(new BufferedOutputStream(checked, BUFFER));
                content.to(out);
                out.flush();
                out.writeInt((int) checked.getChecksum().getValue());
                out.flush();
                if (durable) {
                    file.getFD().sync();
                }
            }
            long bytes = Files.size(unfinished);
            Files.move(
                    unfinished,
                    path(),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
            if (durable) {
                Folders.sync(parent);
            }
            return bytes;
        } catch (IOException e) {
            throw new DiskException("cannot write the level file " + path(), e);
        }
    }

    /// Verifies the file, then opens its content.
    DataInputStream open() throws IOException {
        long length = verify();
        var content = ByteStreams.limit(Files.newInputStream(path()), length);
        return new DataInputStream(new BufferedInputStream(content, BUFFER));
    }

    /// Returns the length of the content.
    ///
    /// @throws CheckpointException if the file is missing or damaged
    long verify() {
        try (var in = new BufferedInputStream(Files.newInputStream(path()), BUFFER)) {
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
        try (var file = new RandomAccessFile(path().toFile(), "r")) {
            file.seek(file.length() - Integer.BYTES);
            return file.readInt();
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
