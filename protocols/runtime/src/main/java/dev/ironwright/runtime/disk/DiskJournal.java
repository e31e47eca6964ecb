package dev.ironwright.runtime.disk;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// A write-ahead log with snapshots, stored in a server's data directory.
///
/// `identity` names the owner, `journal-N` holds the frames from N onward, and `snapshot-N`
/// holds the state before frame N. [FrameFile] defines the format.
public final class DiskJournal implements Journal {

    /// The minimum journal size that triggers a snapshot. The threshold grows to twice the last
    /// snapshot's size, up to 64 MiB to bound recovery time.
    public static final long SNAPSHOT_BYTES = 16L << 20;

    private static final long MAX_SNAPSHOT_THRESHOLD = 64L << 20;

    /// The preallocation increment, in bytes.
    private static final int PREALLOCATION_BYTES = 1 << 20;

    /// The size of the largest write buffer that is reused.
    private static final int MAX_REUSED_BUFFER = 1 << 20;

    /// The operator creates this file to disable the compatibility checks for one start.
    private static final String FORCE_RECOVERY_FILE = "force-recovery";

    private final Disk disk;
    private final Map<String, String> expectedProperties;
    private final Identity identity;
    private final long snapshotBytes;
    private final Executor backgroundExecutor;
    private ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 16);
    private Disk.@Nullable Output file;
    private long nextFrame = 1;
    private long bytes;

    /// The unused preallocated bytes.
    private int preallocated;

    /// The size of the last snapshot. Written by the snapshot thread.
    private long stateBytes;

    private CompletableFuture<?> lastWrite = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> snapshot = CompletableFuture.completedFuture(null);

    private DiskJournal(
            Disk disk,
            Identity identity,
            Map<String, String> expectedProperties,
            long snapshotBytes,
            Executor backgroundExecutor) {
        this.expectedProperties = expectedProperties;
        this.disk = disk;
        this.identity = identity;
        this.snapshotBytes = snapshotBytes;
        this.backgroundExecutor = backgroundExecutor;
    }

    /// Opens a data directory, initializing it if necessary.
    ///
    /// @param properties the expected identity of the directory
    /// @throws IOException if the directory belongs to another host, is locked or is
    ///   inaccessible
    public static DiskJournal open(Path folder, Map<String, String> properties) throws IOException {
        var disk = FolderDisk.open(folder);
        try {
            return open(
                    disk,
                    properties,
                    new SecureRandom(),
                    SNAPSHOT_BYTES,
                    Executors.newCachedThreadPool(
                            Thread.ofPlatform().daemon().name("journal").factory()));
        } catch (IOException | RuntimeException e) {
            disk.close();
            throw e;
        }
    }

    /// Opens a journal on the given disk, initializing it if necessary.
    ///
    /// @param properties the expected identity of the directory
    /// @param random generates the incarnation of a new directory
    /// @param snapshotBytes the minimum journal size that triggers a snapshot
    /// @param backgroundExecutor runs journal and snapshot writes, possibly concurrently
    /// @throws IOException if the directory belongs to another host or is inaccessible
    public static DiskJournal open(
            Disk disk,
            Map<String, String> properties,
            RandomGenerator random,
            long snapshotBytes,
            Executor backgroundExecutor)
            throws IOException {
        var identity =
                disk.names().contains(Identity.FILE)
                        ? Identity.read(disk, properties)
                        : initialize(disk, new Identity(random.nextLong() | 1, properties));
        return new DiskJournal(disk, identity, properties, snapshotBytes, backgroundExecutor);
    }

    /// Returns whether a directory holds a server's data, intact or not.
    public static boolean exists(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return false;
        }
        try (var files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .anyMatch(name ->
                            name.equals(Identity.FILE)
                                    || name.equals(CommitMark.FILE)
                                    || Recovery.isDataFile(name));
        }
    }

    /// Creates a data directory from a snapshot. No server starts on an incomplete one.
    ///
    /// @throws IOException if the directory holds data, is in use or cannot be written
    public static void install(
            Path folder, long incarnation, Map<String, String> properties, byte[] state)
            throws IOException {
        var identity = new Identity(incarnation, properties);
        try (var journal =
                new DiskJournal(
                        FolderDisk.open(folder),
                        identity,
                        properties,
                        SNAPSHOT_BYTES,
                        Runnable::run)) {
            if (exists(folder)) {
                throw new IOException(folder + " contains data. Move it aside first.");
            }
            journal.writeSnapshot(1, state);
            create(journal.disk, Recovery.name(Recovery.JOURNAL, 1), incarnation).close();
            identity.write(journal.disk);
        }
    }

    private static Identity initialize(Disk disk, Identity identity) throws IOException {
        var firstJournalName = Recovery.name(Recovery.JOURNAL, 1);
        for (var name : disk.names()) {
            boolean isEmptyJournal =
                    name.equals(firstJournalName) && disk.read(name).length <= FrameFile.HEADER;
            if (!isEmptyJournal && Recovery.isDataFile(name)) {
                throw new IOException(
                        "the data file %s/%s is missing. Restore it, or replace the server."
                                .formatted(disk.place(), Identity.FILE));
            }
        }
        create(disk, firstJournalName, identity.incarnation()).close();
        identity.write(disk);
        return identity;
    }

    private static Disk.Output create(Disk disk, String name, long incarnation) throws IOException {
        var file = disk.create(name);
        file.write(FrameFile.header(incarnation));
        file.force();
        disk.forceNames();
        return file;
    }

    @Override
    public long incarnation() {
        return identity.incarnation();
    }

    @Override
    public void replay(Replay replay) throws IOException {
        boolean forceRecovery = disk.names().contains(FORCE_RECOVERY_FILE);
        replay.begin(identity.properties(), expectedProperties, forceRecovery);
        var recovery = new Recovery(disk, incarnation(), replay);
        recovery.run();
        nextFrame = recovery.nextFrame();
        bytes = recovery.bytes();
        stateBytes = recovery.stateBytes();
        file = create(disk, Recovery.name(Recovery.JOURNAL, nextFrame), incarnation());
        var migration = replay.finish();
        if (migration.isPresent()) {
            // No frame may outlive the properties under which it was written.
            writeSnapshot(nextFrame, migration.get().state());
            disk.forceNames();
            new Identity(incarnation(), migration.get().properties()).write(disk);
            bytes = 0;
        }
        if (forceRecovery) {
            disk.delete(FORCE_RECOVERY_FILE);
            disk.forceNames();
        }
    }

    @Override
    public CompletableFuture<?> write(ByteBuffer changes) {
        if (!lastWrite.isDone()) {
            throw new IllegalStateException(
                    "a journal write is in progress; wait for it before starting another");
        }
        int length = FrameFile.frameBytes(changes.remaining());
        long number = nextFrame;
        nextFrame++;
        bytes += length;
        var output = currentFile();
        lastWrite = inBackground(() -> write(output, length, number, changes));
        return lastWrite;
    }

    private void write(Disk.Output output, int length, long number, ByteBuffer changes)
            throws IOException {
        if (buffer.capacity() < length || buffer.capacity() > MAX_REUSED_BUFFER) {
            buffer = ByteBuffer.allocateDirect(Math.max(length, 1 << 16));
        }
        FrameFile.put(buffer.clear(), number, changes);
        if (preallocated < length) {
            preallocated = Math.addExact(length, PREALLOCATION_BYTES);
            output.reserve(preallocated);
        }
        preallocated -= length;
        output.write(buffer.flip());
        output.force();
        CommitMark.write(disk, incarnation(), number);
    }

    /// A disk write that runs in the background.
    private interface DiskWrite {
        void run() throws IOException;
    }

    private CompletableFuture<?> inBackground(DiskWrite task) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        task.run();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                backgroundExecutor);
    }

    private Disk.Output currentFile() {
        if (file == null) {
            throw new IllegalStateException(
                    "the journal has not been recovered; call replay before writing");
        }
        return file;
    }

    @Override
    public boolean wantsSnapshot() throws IOException {
        if (!snapshot.isDone()) {
            return false;
        }
        finishSnapshot();
        return bytes >= Math.max(snapshotBytes, Math.min(2 * stateBytes, MAX_SNAPSHOT_THRESHOLD));
    }

    @Override
    public void snapshot(Supplier<byte[]> state) throws IOException {
        finishSnapshot();
        currentFile().close();
        file = create(disk, Recovery.name(Recovery.JOURNAL, nextFrame), incarnation());
        bytes = 0;
        preallocated = 0;
        long number = nextFrame;
        snapshot =
                inBackground(() -> {
                    try {
                        writeSnapshot(number, state.get());
                    } catch (CancellationException _) {
                        // The previous snapshot and the journals still hold the state.
                    }
                });
    }

    private void writeSnapshot(long number, byte[] state) throws IOException {
        stateBytes = state.length;
        var name = Recovery.name(Recovery.SNAPSHOT, number);
        try (var output = disk.create(name + Recovery.UNFINISHED)) {
            output.write(FrameFile.header(incarnation()));
            var frame = ByteBuffer.allocate(FrameFile.frameBytes(state.length));
            FrameFile.put(frame, number, ByteBuffer.wrap(state));
            output.write(frame.flip());
            output.force();
        }
        var storedBytes = ByteBuffer.wrap(disk.read(name + Recovery.UNFINISHED));
        if (!FrameFile.headerDefect(storedBytes, incarnation()).isEmpty()
                || FrameFile.payload(storedBytes, FrameFile.HEADER, number) == null) {
            throw new IOException(
                    "a snapshot was damaged while being written. Check the disk of "
                            + disk.place());
        }
        disk.rename(name + Recovery.UNFINISHED, name);
        disk.forceNames();
        for (var oldFile : disk.names()) {
            if (Recovery.isObsolete(oldFile, number)) {
                disk.delete(oldFile);
            }
        }
    }

    /// Waits until the snapshot in progress has been written, and throws if writing it failed.
    private void finishSnapshot() throws IOException {
        try {
            snapshot.join();
        } catch (CompletionException e) {
            throw new IOException("cannot write a snapshot in " + disk.place(), e.getCause());
        }
    }

    /// Waits for pending writes and closes the files.
    @Override
    public void close() throws IOException {
        try (disk;
                var _ = file) {
            var _ = lastWrite.handle((_, _) -> true).join();
            finishSnapshot();
        }
    }
}
