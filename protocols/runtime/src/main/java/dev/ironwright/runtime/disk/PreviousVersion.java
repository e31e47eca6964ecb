package dev.ironwright.runtime.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The file `previous`, which keeps the properties and the snapshot from before the last change of
/// the code, so that the operator can undo that change.
///
/// It has the format of a [FrameFile] with one frame. An undo is an ordinary [DirectoryMigration],
/// and is thus atomic.
final class PreviousVersion {

    static final String FILE_NAME = "previous";

    /// Exists while the directory holds nothing that an undo would lose.
    private static final String UNCHANGED_FILE = "previous-is-current";

    /// The operator creates one of these files.
    private static final String UNDO_FILE = "undo-upgrade";

    private static final String FORCE_UNDO_FILE = "force-undo";

    private static final String ROLLING_BACK = "\"Rolling back\" in the manual.";

    private final Disk disk;
    private final long incarnation;

    PreviousVersion(Disk disk, long incarnation) {
        this.disk = disk;
        this.incarnation = incarnation;
    }

    /// Returns the kept version, or empty if its file is missing or damaged.
    Optional<Journal.Migration> read() throws IOException {
        if (!disk.names().contains(FILE_NAME)) {
            return Optional.empty();
        }
        var file = ByteBuffer.wrap(disk.read(FILE_NAME));
        var payload = FrameFile.readPayload(file, FrameFile.FILE_HEADER_BYTES, 1);
        if (payload == null || !FrameFile.headerDefect(file, incarnation).isEmpty()) {
            return Optional.empty();
        }
        var in = new ByteReader(payload);
        var properties = new TreeMap<String, String>();
        for (int remaining = in.readVarInt(); remaining > 0; remaining--) {
            properties.put(new String(in.readBytes(), UTF_8), new String(in.readBytes(), UTF_8));
        }
        return Optional.of(new Journal.Migration(properties, in.readBytes()));
    }

    /// Replaces the kept version. Call it before the migration.
    ///
    /// @param snapshot empty if no snapshot holds the whole state, in which case nothing is kept
    void keep(Map<String, String> properties, Optional<byte[]> snapshot) throws IOException {
        disk.delete(FILE_NAME);
        if (snapshot.isPresent()) {
            var payload = new ByteWriter(1 << 10).putVarLong(properties.size());
            properties.forEach((key, value) ->
                    payload.putBytes(key.getBytes(UTF_8)).putBytes(value.getBytes(UTF_8)));
            var bytes = payload.putBytes(snapshot.get()).finish();
            var frame = ByteBuffer.allocate(FrameFile.frameBytes(bytes.length));
            FrameFile.putFrame(frame, 1, ByteBuffer.wrap(bytes));
            AtomicFile.create(
                    disk,
                    FILE_NAME + JournalRecovery.TEMPORARY_SUFFIX,
                    FILE_NAME,
                    output -> {
                        output.write(FrameFile.fileHeader(incarnation));
                        output.write(frame.flip());
                    });
        }
        disk.forceNames();
    }

    /// Returns what the code that wrote the kept version can do if it rejects the current one.
    String undoAdvice() throws IOException {
        return disk.names().contains(UNCHANGED_FILE)
                ? "This server has handled no request since, but a peer may have. Try this code on every server. If none has, create the empty file %s in every data directory, and start them again."
                        .formatted(UNDO_FILE)
                : "This server has handled requests since, or was not stopped cleanly, so do not"
                        + " undo the upgrade on any server. Start the later code, or see "
                        + ROLLING_BACK;
    }

    void markUnchanged() throws IOException {
        disk.create(UNCHANGED_FILE).close();
        disk.forceNames();
    }

    /// Call it before the directory can change.
    void clearUnchanged() throws IOException {
        deleteDurably(UNCHANGED_FILE);
    }

    /// Returns to the kept version if the operator has asked for that, and returns whether it did.
    ///
    /// @throws IOException if that is impossible or would lose requests; the directory is unchanged
    boolean undoIfRequested(DirectoryIdentity identity, Predicate<Map<String, String>> isOwnCode)
            throws IOException {
        var names = disk.names();
        boolean isForced = names.contains(FORCE_UNDO_FILE);
        if (!isForced && !names.contains(UNDO_FILE)) {
            return false;
        }
        var request = disk.place() + "/" + (isForced ? FORCE_UNDO_FILE : UNDO_FILE);
        var previous = read().filter(it -> isOwnCode.test(it.properties()));
        if (isOwnCode.test(identity.properties())) {
            // This server was not upgraded, or a crash interrupted the end of its undo.
            deleteRequests();
            return false;
        }
        if (previous.isEmpty()) {
            throw new IOException(
                    "the upgrade cannot be undone, because the directory keeps no snapshot of this code. Only the last upgrade can be undone. If this member was replaced or forced to start since, replace it after the others have undone the upgrade. Otherwise delete %s."
                            .formatted(request));
        }
        if (!isForced && !names.contains(UNCHANGED_FILE)) {
            throw new IOException(
                    "undoing the upgrade could lose acknowledged writes, because the server has handled requests since, or was not stopped cleanly. The data is unchanged. Delete %s, and see %s"
                            .formatted(request, ROLLING_BACK));
        }
        long frameNumber = nextFrameNumber();
        var journalName = JournalRecovery.dataFileName(JournalRecovery.JOURNAL_PREFIX, frameNumber);
        DiskJournal.createJournalFile(disk, journalName, incarnation).close();
        DirectoryMigration.run(disk, incarnation, frameNumber, previous.get());
        deleteDurably(UNCHANGED_FILE);
        deleteDurably(FILE_NAME);
        deleteRequests();
        return true;
    }

    private long nextFrameNumber() throws IOException {
        var ignoringData =
                new Journal.Replay() {
                    @Override
                    public void snapshot(byte[] state) {}

                    @Override
                    public void changes(ByteBuffer records) {}
                };
        var recovery = new JournalRecovery(disk, incarnation, ignoringData);
        recovery.run();
        return recovery.nextFrameNumber();
    }

    private void deleteRequests() throws IOException {
        deleteDurably(UNDO_FILE);
        deleteDurably(FORCE_UNDO_FILE);
    }

    private void deleteDurably(String name) throws IOException {
        if (disk.names().contains(name)) {
            disk.delete(name);
            disk.forceNames();
        }
    }
}
