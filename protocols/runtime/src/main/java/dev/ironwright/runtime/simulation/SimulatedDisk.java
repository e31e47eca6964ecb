package dev.ironwright.runtime.simulation;

import dev.ironwright.runtime.disk.Disk;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// An in-memory disk on which a crash randomly loses, truncates or corrupts unsynced data.
final class SimulatedDisk implements Disk {

    static final String FULL = "No space left on device";

    /// Limits preallocated space, because more trailing zeros would not test anything new.
    private static final int MAX_RESERVED = 50;

    /// The contents of a simulated file and the length of its synced prefix.
    private static final class Content {
        private byte[] bytes = {};
        private int synced;

        /// The number of preallocated zeros that may follow the contents after a crash.
        private int reservedBytes;

        private void add(ByteBuffer data) {
            int size = bytes.length;
            bytes = Arrays.copyOf(bytes, size + data.remaining());
            data.get(bytes, size, data.remaining());
        }
    }

    private final Map<String, Content> files = new TreeMap<>();

    /// The durable directory entries, and the changes to them that are not yet synced.
    private final Map<String, Content> synced = new TreeMap<>();

    private final List<Consumer<Map<String, Content>>> unsyncedChanges = new ArrayList<>();

    private int crashAfter = Integer.MAX_VALUE;
    private int fullAfter = Integer.MAX_VALUE;

    /// False for a faulty disk whose fsync returns without making data durable.
    private final boolean syncIsDurable;

    SimulatedDisk(boolean syncIsDurable) {
        this.syncIsDurable = syncIsDurable;
    }

    /// Makes the process crash after the given number of disk operations.
    void crashAfter(int operations) {
        crashAfter = operations;
    }

    /// Makes the disk full after the given number of writing operations.
    void fullAfter(int operations) {
        fullAfter = operations;
    }

    /// Returns the disk's contents after a process crash or a power failure, chosen at
    /// random.
    SimulatedDisk afterCrash(RandomGenerator random) {
        if (random.nextBoolean()) {
            return copy();
        }
        for (var change : unsyncedChanges) {
            if (random.nextBoolean()) {
                change.accept(synced);
            }
        }
        var diskAfterCrash = new SimulatedDisk(syncIsDurable);
        synced.forEach((name, file) -> diskAfterCrash.putDurable(name, tornContents(file, random)));
        return diskAfterCrash;
    }

    /// Returns an independent copy, in which all contents are durable.
    SimulatedDisk copy() {
        var copy = new SimulatedDisk(syncIsDurable);
        files.forEach((name, file) ->
                copy.putDurable(
                        name, Arrays.copyOf(file.bytes, file.bytes.length + file.reservedBytes)));
        return copy;
    }

    private void putDurable(String name, byte[] bytes) {
        var file = new Content();
        file.bytes = bytes;
        file.synced = bytes.length;
        files.put(name, file);
        synced.put(name, file);
    }

    private static byte[] tornContents(Content file, RandomGenerator random) {
        int length = random.nextInt(file.synced, file.bytes.length + 1);
        var bytes = Arrays.copyOf(file.bytes, length);
        if (length > file.synced && random.nextBoolean()) {
            int from = random.nextInt(file.synced, length);
            int to = random.nextInt(from, length) + 1;
            Arrays.fill(bytes, from, to, random.nextBoolean() ? 0 : (byte) random.nextInt());
        }
        return Arrays.copyOf(bytes, length + random.nextInt(file.reservedBytes + 1));
    }

    private void countOperation() {
        if (crashAfter-- <= 0) {
            throw new Crash();
        }
    }

    /// Cancels any scheduled crash or full disk.
    void heal() {
        crashAfter = Integer.MAX_VALUE;
        fullAfter = Integer.MAX_VALUE;
    }

    private boolean countWriteAndCheckFull() {
        countOperation();
        fullAfter = Math.max(0, fullAfter - 1);
        return fullAfter == 0;
    }

    private static IOException diskFullError() {
        return new IOException(FULL);
    }

    private void changeDirectory(Consumer<Map<String, Content>> change) {
        change.accept(files);
        unsyncedChanges.add(change);
    }

    @Override
    public List<String> names() {
        return List.copyOf(files.keySet());
    }

    @Override
    public byte[] read(String name) throws IOException {
        return find(name).bytes.clone();
    }

    private Content find(String name) throws IOException {
        var file = files.get(name);
        if (file == null) {
            throw new FileNotFoundException(name);
        }
        return file;
    }

    @Override
    public Output create(String name) throws IOException {
        if (countWriteAndCheckFull()) {
            throw diskFullError();
        }
        var file = new Content();
        changeDirectory(names -> names.put(name, file));
        return new Output() {
            @Override
            public void write(ByteBuffer bytes) throws IOException {
                if (countWriteAndCheckFull()) {
                    file.add(bytes.slice(0, bytes.remaining() / 2));
                    throw diskFullError();
                }
                file.add(bytes);
            }

            @Override
            public void reserve(int bytes) throws IOException {
                if (countWriteAndCheckFull()) {
                    throw diskFullError();
                }
                file.reservedBytes = Math.min(bytes, MAX_RESERVED);
            }

            @Override
            public void force() {
                countOperation();
                if (syncIsDurable) {
                    file.synced = file.bytes.length;
                }
            }

            @Override
            public void close() {
                file.reservedBytes = 0;
            }
        };
    }

    @Override
    public void cut(String name, long length) throws IOException {
        countOperation();
        var file = find(name);
        file.bytes = Arrays.copyOf(file.bytes, (int) length);
        file.synced = file.bytes.length;
    }

    @Override
    public void rename(String from, String to) throws IOException {
        countOperation();
        find(from);
        changeDirectory(names -> {
            var file = names.remove(from);
            if (file != null) {
                names.put(to, file);
            }
        });
    }

    @Override
    public void delete(String name) {
        countOperation();
        changeDirectory(names -> names.remove(name));
    }

    @Override
    public void forceNames() {
        countOperation();
        unsyncedChanges.forEach(change -> change.accept(synced));
        unsyncedChanges.clear();
    }

    @Override
    public String place() {
        return "simulated";
    }

    @Override
    public void close() {}

    long size() {
        return files.values().stream().mapToLong(file -> file.bytes.length).sum();
    }
}
