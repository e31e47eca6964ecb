package dev.ironwright.runtime.disk;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private static final long MAX_SNAPSHOT_THRESHOLD_BYTES = 64L << 20;

    /// The preallocation increment, in bytes.
    private static final int PREALLOCATION_BYTES = 1 << 20;

    /// The size of the largest write buffer that is reused.
    private static final int MAX_REUSED_BUFFER_BYTES = 1 << 20;

    /// The operator creates this file to disable the compatibility checks for one start.
    private static final String FORCE_RECOVERY_FILE = "force-recovery";

    /// The operator creates this file to make a server forget the last time that it has read.
    /// For internal use; this member is not public API.
    public static final String RESET_CLOCK_FILE = "reset-clock";

    /// Lets other code start although the host has voted for a request that it has not executed.
    private static final String HALTED_FILE = "halted";

    private final Disk disk;
    private final Map<String, String> expectedProperties;
    private final DirectoryIdentity identity;
    private final PreviousVersion previousVersion;
    private final long snapshotThresholdBytes;
    private final Executor backgroundExecutor;
    private ByteBuffer writeBuffer = ByteBuffer.allocateDirect(1 << 16);
    private Disk.@Nullable Output journalOutput;
    private long nextFrameNumber = 1;
    private long journalBytes;

    /// The unused preallocated bytes.
    private int preallocatedBytes;

    /// The size of the last snapshot. Written by the snapshot thread.
    private long lastSnapshotBytes;

    private CompletableFuture<?> lastWrite = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> snapshotWrite = CompletableFuture.completedFuture(null);

    private DiskJournal(
            Disk disk,
            DirectoryIdentity identity,
            Map<String, String> expectedProperties,
            long snapshotThresholdBytes,
            Executor backgroundExecutor) {
        this.expectedProperties = expectedProperties;
        this.disk = disk;
        this.identity = identity;
        previousVersion = new PreviousVersion(disk, identity.incarnation());
        this.snapshotThresholdBytes = snapshotThresholdBytes;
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
    /// @param snapshotThresholdBytes the minimum journal size that triggers a snapshot
    /// @param backgroundExecutor runs journal and snapshot writes, possibly concurrently
    /// @throws IOException if the directory belongs to another host or is inaccessible
    public static DiskJournal open(
            Disk disk,
            Map<String, String> properties,
            RandomGenerator random,
            long snapshotThresholdBytes,
            Executor backgroundExecutor)
            throws IOException {
        DirectoryInstaller.requireComplete(disk);
        LocalizedNames.normalize(disk);
        var identity =
                disk.names().contains(DirectoryIdentity.FILE_NAME)
                        ? DirectoryMigration.complete(
                                disk, DirectoryIdentity.read(disk, properties))
                        : initializeDirectory(
                                disk, new DirectoryIdentity(random.nextLong() | 1, properties));
        return new DiskJournal(
                disk, identity, properties, snapshotThresholdBytes, backgroundExecutor);
    }

    /// Returns whether a directory holds a server's data, intact or not.
    public static boolean exists(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return false;
        }
        try (var files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .anyMatch(DiskJournal::isServerFile);
        }
    }

    static boolean isServerFile(String name) {
        return name.equals(DirectoryIdentity.FILE_NAME)
                || name.equals(CommitMark.FILE_NAME)
                || JournalRecovery.isDataFile(name);
    }

    /// Creates a data directory from a snapshot. No server starts on an incomplete one.
    ///
    /// @throws IOException if the directory holds data, is in use or cannot be written
    public static void install(
            Path folder, long incarnation, Map<String, String> properties, byte[] state)
            throws IOException {
        try (var installer = new DirectoryInstaller()) {
            installer.prepare(List.of(folder), FolderDisk::open);
            installer.install(
                    List.of(new DirectoryInstaller.Contents(incarnation, properties, state)));
        }
    }

    private static DirectoryIdentity initializeDirectory(Disk disk, DirectoryIdentity identity)
            throws IOException {
        var firstJournalName = JournalRecovery.dataFileName(JournalRecovery.JOURNAL_PREFIX, 1);
        for (var name : disk.names()) {
            boolean isEmptyJournal =
                    name.equals(firstJournalName)
                            && disk.read(name).length <= FrameFile.FILE_HEADER_BYTES;
            if (!isEmptyJournal && JournalRecovery.isDataFile(name)) {
                throw new IOException(
                        "the data file %s/%s is missing. Restore it, or replace the server."
                                .formatted(disk.place(), DirectoryIdentity.FILE_NAME));
            }
        }
        createJournalFile(disk, firstJournalName, identity.incarnation()).close();
        identity.write(disk);
        return identity;
    }

    static Disk.Output createJournalFile(Disk disk, String name, long incarnation)
            throws IOException {
        var file = disk.create(name);
        file.write(FrameFile.fileHeader(incarnation));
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
        if (disk.names().contains(RESET_CLOCK_FILE)) {
            replay.resetClock();
        }
        boolean isUndone = previousVersion.undoIfRequested(identity, replay::isOwnCode);
        var stored =
                (isUndone ? DirectoryIdentity.read(disk, expectedProperties) : identity)
                        .properties();
        if (isUndone) {
            replay.onUpgradeUndone();
        }
        boolean isHalted = disk.names().contains(HALTED_FILE);
        if (isHalted) {
            replay.onHalted();
        }
        boolean changesCode = !replay.isOwnCode(stored);
        var previous =
                changesCode
                        ? previousVersion.read().filter(it -> replay.isOwnCode(it.properties()))
                        : Optional.<Migration>empty();
        previous.ifPresent(replay::beforeLastUpgrade);
        var recovery = new JournalRecovery(disk, incarnation(), replay);
        Optional<Migration> migration;
        try {
            replay.begin(stored, expectedProperties, forceRecovery);
            recovery.run();
            migration = replay.finish();
        } catch (IOException e) {
            if (previous.isEmpty()) {
                throw e;
            }
            throw new IOException(
                    "this code ran before the last upgrade, and cannot use the current data. %s (Cause: %s)"
                            .formatted(previousVersion.undoAdvice(), e.getMessage()),
                    e);
        }
        nextFrameNumber = recovery.nextFrameNumber();
        journalBytes = recovery.journalBytesRead();
        lastSnapshotBytes = recovery.snapshotBytes();
        try {
            previousVersion.clearUnchanged();
            // The snapshot may have shown that an upgrade entry has led to this code.
            if (!replay.isOwnCode(stored)) {
                previousVersion.keep(stored, recovery.wholeState());
            }
            startJournal(migration);
            if (isHalted && !replay.isStillHalted()) {
                disk.delete(HALTED_FILE);
            }
        } catch (IOException e) {
            throw new IOException(
                    "cannot write to the data directory %s (%s). Free space on its disk or repair it, and start the server again."
                            .formatted(disk.place(), e.getMessage()),
                    e);
        }
    }

    /// Opens the journal file that follows the recovered data, and applies the migration.
    private void startJournal(Optional<Migration> migration) throws IOException {
        journalOutput =
                createJournalFile(
                        disk,
                        JournalRecovery.dataFileName(
                                JournalRecovery.JOURNAL_PREFIX, nextFrameNumber),
                        incarnation());

        if (migration.isPresent()) {
            DirectoryMigration.run(disk, incarnation(), nextFrameNumber, migration.get());
            lastSnapshotBytes = migration.get().state().length;
            journalBytes = 0;
        }
        deleteRequests();
    }

    /// Deletes the operator's files, each of which applies to one start.
    private void deleteRequests() throws IOException {
        for (var name : List.of(FORCE_RECOVERY_FILE, RESET_CLOCK_FILE)) {
            if (disk.names().contains(name)) {
                disk.delete(name);
                disk.forceNames();
            }
        }
    }

    @Override
    public CompletableFuture<?> write(ByteBuffer records) {
        if (!lastWrite.isDone()) {
            throw new IllegalStateException(
                    "a journal write is in progress; wait for it before starting another");
        }
        int frameBytes = FrameFile.frameBytes(records.remaining());
        long frameNumber = nextFrameNumber;
        nextFrameNumber++;
        journalBytes += frameBytes;
        var output = currentJournalOutput();
        lastWrite = runInBackground(() -> writeFrame(output, frameBytes, frameNumber, records));
        return lastWrite;
    }

    private void writeFrame(
            Disk.Output output, int frameBytes, long frameNumber, ByteBuffer records)
            throws IOException {
        if (writeBuffer.capacity() < frameBytes
                || writeBuffer.capacity() > MAX_REUSED_BUFFER_BYTES) {
            writeBuffer = ByteBuffer.allocateDirect(Math.max(frameBytes, 1 << 16));
        }
        FrameFile.putFrame(writeBuffer.clear(), frameNumber, records);
        if (preallocatedBytes < frameBytes) {
            preallocatedBytes = Math.addExact(frameBytes, PREALLOCATION_BYTES);
            output.reserve(preallocatedBytes);
        }
        preallocatedBytes -= frameBytes;
        output.write(writeBuffer.flip());
        output.force();
        CommitMark.write(disk, incarnation(), frameNumber);
    }

    /// A disk write that runs in the background.
    private interface DiskWrite {
        void run() throws IOException;
    }

    private CompletableFuture<?> runInBackground(DiskWrite task) {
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

    private Disk.Output currentJournalOutput() {
        if (journalOutput == null) {
            throw new IllegalStateException(
                    "the journal has not been recovered; call replay before writing");
        }
        return journalOutput;
    }

    @Override
    public boolean wantsSnapshot() throws IOException {
        if (!snapshotWrite.isDone()) {
            return false;
        }
        awaitSnapshot();
        return journalBytes
                >= Math.max(
                        snapshotThresholdBytes,
                        Math.min(2 * lastSnapshotBytes, MAX_SNAPSHOT_THRESHOLD_BYTES));
    }

    @Override
    public void snapshot(Supplier<byte[]> stateEncoder) throws IOException {
        awaitSnapshot();
        currentJournalOutput().close();
        journalOutput =
                createJournalFile(
                        disk,
                        JournalRecovery.dataFileName(
                                JournalRecovery.JOURNAL_PREFIX, nextFrameNumber),
                        incarnation());
        journalBytes = 0;
        preallocatedBytes = 0;
        long frameNumber = nextFrameNumber;
        snapshotWrite =
                runInBackground(() -> {
                    try {
                        writeSnapshot(frameNumber, stateEncoder.get());
                    } catch (CancellationException _) {
                        // The previous snapshot and the journals still hold the state.
                    }
                });
    }

    private void writeSnapshot(long frameNumber, byte[] state) throws IOException {
        lastSnapshotBytes = state.length;
        writeSnapshotFile(disk, incarnation(), frameNumber, state);
    }

    static void writeSnapshotFile(Disk disk, long incarnation, long frameNumber, byte[] state)
            throws IOException {
        publishSnapshot(
                disk, writeTemporarySnapshot(disk, incarnation, frameNumber, state), frameNumber);
    }

    /// Writes and verifies a snapshot, and returns the name of its temporary file.
    static String writeTemporarySnapshot(
            Disk disk, long incarnation, long frameNumber, byte[] state) throws IOException {
        var name = JournalRecovery.dataFileName(JournalRecovery.SNAPSHOT_PREFIX, frameNumber);
        try (var output = disk.create(name + JournalRecovery.TEMPORARY_SUFFIX)) {
            output.write(FrameFile.fileHeader(incarnation));
            // A snapshot may fill much of the heap, so it is not copied into a frame.
            var payload = ByteBuffer.wrap(state);
            output.write(FrameFile.frameHeader(frameNumber, payload));
            output.write(payload);
            output.force();
        } catch (IOException e) {
            AtomicFile.discard(disk, name + JournalRecovery.TEMPORARY_SUFFIX, e);
            throw e;
        }
        var storedBytes = ByteBuffer.wrap(disk.read(name + JournalRecovery.TEMPORARY_SUFFIX));
        if (!FrameFile.headerDefect(storedBytes, incarnation).isEmpty()
                || FrameFile.readPayload(storedBytes, FrameFile.FILE_HEADER_BYTES, frameNumber)
                        == null) {
            throw new IOException(
                    "a snapshot was damaged while being written. Check the disk of "
                            + disk.place());
        }
        return name + JournalRecovery.TEMPORARY_SUFFIX;
    }

    /// Gives a snapshot its final name, and deletes the files that it replaces.
    static void publishSnapshot(Disk disk, String currentName, long frameNumber)
            throws IOException {
        var name = JournalRecovery.dataFileName(JournalRecovery.SNAPSHOT_PREFIX, frameNumber);
        if (!currentName.equals(name)) {
            disk.rename(currentName, name);
        }
        disk.forceNames();
        for (var oldFile : disk.names()) {
            if (JournalRecovery.isObsolete(oldFile, frameNumber)) {
                disk.delete(oldFile);
            }
        }
    }

    /// Waits until the snapshot in progress has been written, and throws if writing it failed.
    private void awaitSnapshot() throws IOException {
        try {
            snapshotWrite.join();
        } catch (CompletionException e) {
            throw new IOException("cannot write a snapshot in " + disk.place(), e.getCause());
        }
    }

    @Override
    public void markHalted() throws IOException {
        disk.create(HALTED_FILE).close();
        disk.forceNames();
    }

    @Override
    public void allowUndo() throws IOException {
        awaitSnapshot();
        previousVersion.markUnchanged();
    }

    @Override
    public Optional<String> problem() {
        try {
            if (disk.names().contains(DirectoryIdentity.FILE_NAME)) {
                return Optional.empty();
            }
        } catch (IOException | UncheckedIOException _) {
            // Reported below.
        }
        return Optional.of(
                "the data directory %s is missing or unreadable".formatted(disk.place()));
    }

    /// Waits for pending writes and closes the files.
    @Override
    public void close() throws IOException {
        try (disk;
                var _ = journalOutput) {
            var _ = lastWrite.handle((_, _) -> true).join();
            awaitSnapshot();
        }
    }
}
