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

    /// More zeros would tell no more.
    private static final int MOST_RESERVED = 50;

    /// The contents of a simulated file and the length of its synced prefix.
    private static final class Content {
        private byte[] bytes = {};
        private int synced;

        /// How many zeros there may be behind its end.
        private int reserved;

        private void add(ByteBuffer more) {
            int size = bytes.length;
            bytes = Arrays.copyOf(bytes, size + more.remaining());
            more.get(bytes, size, more.remaining());
        }
    }

    private final Map<String, Content> files = new TreeMap<>();

    /// The names as they are on disk, and what has changed since.
    private final Map<String, Content> synced = new TreeMap<>();

    private final List<Consumer<Map<String, Content>>> unsynced = new ArrayList<>();

    private int crashAfter = Integer.MAX_VALUE;
    private int fullAfter = Integer.MAX_VALUE;

    /// False for a disk that lies: it says that it has synced, and has not.
    private final boolean honest;

    SimulatedDisk(boolean honest) {
        this.honest = honest;
    }

    /// The process is killed at one of the next operations.
    void crashAfter(int operations) {
        crashAfter = operations;
    }

    /// Nothing can be written after so many operations.
    void fullAfter(int operations) {
        fullAfter = operations;
    }

    /// What is there after the process has died, or the machine.
    SimulatedDisk afterCrash(RandomGenerator random) {
        if (random.nextBoolean()) {
            return copy();
        }
        for (var change : unsynced) {
            if (random.nextBoolean()) {
                change.accept(synced);
            }
        }
        var after = new SimulatedDisk(honest);
        synced.forEach((name, file) -> after.keep(name, torn(file, random)));
        return after;
    }

    /// The same again, so that one can look at it without changing it.
    SimulatedDisk copy() {
        var copy = new SimulatedDisk(honest);
        files.forEach((name, file) ->
                copy.keep(name, Arrays.copyOf(file.bytes, file.bytes.length + file.reserved)));
        return copy;
    }

    private void keep(String name, byte[] bytes) {
        var file = new Content();
        file.bytes = bytes;
        file.synced = bytes.length;
        files.put(name, file);
        synced.put(name, file);
    }

    private static byte[] torn(Content file, RandomGenerator random) {
        int length = random.nextInt(file.synced, file.bytes.length + 1);
        var bytes = Arrays.copyOf(file.bytes, length);
        if (length > file.synced && random.nextBoolean()) {
            int from = random.nextInt(file.synced, length);
            int to = random.nextInt(from, length) + 1;
            Arrays.fill(bytes, from, to, random.nextBoolean() ? 0 : (byte) random.nextInt());
        }
        return Arrays.copyOf(bytes, length + random.nextInt(file.reserved + 1));
    }

    private void operate() {
        if (crashAfter-- <= 0) {
            throw new Crash();
        }
    }

    /// Nothing more goes wrong.
    void heal() {
        crashAfter = Integer.MAX_VALUE;
        fullAfter = Integer.MAX_VALUE;
    }

    private boolean hasNoRoom() {
        operate();
        fullAfter = Math.max(0, fullAfter - 1);
        return fullAfter == 0;
    }

    private static IOException full() {
        return new IOException(FULL);
    }

    private void change(Consumer<Map<String, Content>> change) {
        change.accept(files);
        unsynced.add(change);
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
        if (hasNoRoom()) {
            throw full();
        }
        var file = new Content();
        change(names -> names.put(name, file));
        return new Output() {
            @Override
            public void write(ByteBuffer bytes) throws IOException {
                if (hasNoRoom()) {
                    file.add(bytes.slice(0, bytes.remaining() / 2));
                    throw full();
                }
                file.add(bytes);
            }

            @Override
            public void reserve(int bytes) throws IOException {
                if (hasNoRoom()) {
                    throw full();
                }
                file.reserved = Math.min(bytes, MOST_RESERVED);
            }

            @Override
            public void force() {
                operate();
                if (honest) {
                    file.synced = file.bytes.length;
                }
            }

            @Override
            public void close() {
                file.reserved = 0;
            }
        };
    }

    @Override
    public void cut(String name, long length) throws IOException {
        operate();
        var file = find(name);
        file.bytes = Arrays.copyOf(file.bytes, (int) length);
        file.synced = file.bytes.length;
    }

    @Override
    public void rename(String from, String to) throws IOException {
        operate();
        find(from);
        change(names -> {
            var file = names.remove(from);
            if (file != null) {
                names.put(to, file);
            }
        });
    }

    @Override
    public void delete(String name) {
        operate();
        change(names -> names.remove(name));
    }

    @Override
    public void forceNames() {
        operate();
        unsynced.forEach(change -> change.accept(synced));
        unsynced.clear();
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
