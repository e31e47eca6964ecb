package dev.ironwright.explorer.store;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// An append-only file of state chunks that supports concurrent writes and random reads.
final class ChunkFile implements AutoCloseable {

    private final Path path;
    private final FileChannel channel;
    private final AtomicLong end;
    private final boolean inMemory;

    private ChunkFile(Path path, FileChannel channel, long end) {
        inMemory = SpillFolder.isMemory(path);
        this.path = path;
        this.channel = channel;
        this.end = new AtomicLong(end);
    }

    /// Creates a file that is deleted when it is closed or the process exits.
    static ChunkFile temporary() {
        try {
            var path = Files.createTempFile(SpillFolder.find(), "ironwright-", ".states");
            return new ChunkFile(
                    path,
                    FileChannel.open(
                            path,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE,
                            StandardOpenOption.DELETE_ON_CLOSE),
                    0);
        } catch (IOException e) {
            throw new DiskException(
                    "cannot create a temporary file for states that do not fit in memory", e);
        }
    }

    /// Opens a persistent file and truncates it to `end` bytes.
    static ChunkFile persistent(Path path, long end) {
        try {
            var channel =
                    FileChannel.open(
                            path,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE,
                            StandardOpenOption.CREATE);
            if (channel.size() < end) {
                channel.close();
                throw new DamageException(
                        "the state file %s is truncated to %d of %d bytes"
                                .formatted(path, Files.size(path), end));
            }
            channel.truncate(end);
            return new ChunkFile(path, channel, end);
        } catch (IOException e) {
            throw new DiskException("cannot open the state file " + path, e);
        }
    }

    /// Appends a record and returns its offset.
    long append(ByteBuffer bytes) {
        long offset = end.getAndAdd(bytes.remaining());
        try {
            long position = offset;
            while (bytes.hasRemaining()) {
                position += channel.write(bytes, position);
            }
            return offset;
        } catch (IOException e) {
            throw new DiskException("cannot write the state file " + path, e);
        }
    }

    /// Reads the record at the given offset.
    ChunkRecord read(long offset) {
        var header = readFully(offset, ChunkRecord.HEADER_BYTES);
        int bytes = ChunkRecord.bodyBytes(header);
        if (bytes < 0 || bytes > end.get() - offset - ChunkRecord.HEADER_BYTES) {
            throw new DamageException("invalid record header in " + describeLocation(offset));
        }
        return ChunkRecord.verified(
                header,
                readFully(offset + ChunkRecord.HEADER_BYTES, bytes),
                describeLocation(offset));
    }

    private String describeLocation(long offset) {
        return "%s at byte %d".formatted(path, offset);
    }

    private ByteBuffer readFully(long offset, int length) {
        var bytes = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
        try {
            while (bytes.hasRemaining()) {
                if (channel.read(bytes, offset + bytes.position()) < 0) {
                    throw new DamageException("unexpected end of " + describeLocation(offset));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot read the state file " + describeLocation(offset), e);
        }
        return bytes.flip();
    }

    /// Reads every record in the order written.
    void forEach(Visitor visitor, Consumer<Long> progress) {
        long offset = 0;
        while (offset < end.get()) {
            var chunkRecord = read(offset);
            visitor.visit(offset, chunkRecord);
            offset += ChunkRecord.HEADER_BYTES + chunkRecord.body().capacity();
            progress.accept(offset);
        }
    }

    /// A callback that receives each record of the file and its offset.
    @FunctionalInterface
    interface Visitor {
        void visit(long offset, ChunkRecord chunkRecord);
    }

    /// Syncs the file to disk.
    void force() {
        try {
            channel.force(false);
        } catch (IOException e) {
            throw new DiskException("cannot sync the state file " + path, e);
        }
    }

    /// Returns true if the file is on a RAM-backed file system.
    boolean inMemory() {
        return inMemory;
    }

    /// Returns the number of bytes written.
    long bytes() {
        return end.get();
    }

    @Override
    public void close() {
        closeQuietly(channel);
    }

    private static void closeQuietly(@Nullable FileChannel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
