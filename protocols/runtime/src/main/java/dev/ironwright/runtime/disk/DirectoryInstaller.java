package dev.ironwright.runtime.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Creates data directories from snapshots. For internal use; this class is not public API.
///
/// All directories get the marker file `incomplete` before any is written, and keep it until all
/// are durable. No server starts on a marked directory, and a retry may overwrite it. A marker
/// lists the new incarnations, so a retry also recognizes the directories whose markers an
/// interrupted attempt had already removed.
public final class DirectoryInstaller implements Closeable {

    private static final String MARKER_FILE = "incomplete";
    private static final String JOURNAL_FILE =
            JournalRecovery.dataFileName(JournalRecovery.JOURNAL_PREFIX, 1);
    private static final String SNAPSHOT_FILE =
            JournalRecovery.dataFileName(JournalRecovery.SNAPSHOT_PREFIX, 1);
    private static final Set<String> INSTALLED_FILES =
            Set.of(
                    DirectoryIdentity.FILE_NAME,
                    JOURNAL_FILE,
                    SNAPSHOT_FILE,
                    SNAPSHOT_FILE + JournalRecovery.TEMPORARY_SUFFIX);

    /// The identity and state of a new directory.
    public record Contents(
            long incarnation,
            Map<String, String> properties,
            @SuppressWarnings("ArrayRecordComponent") byte[] snapshot) {}

    /// Creates and locks a directory.
    public interface Opener {
        Disk open(Path folder) throws IOException;
    }

    private interface FileAction<T> {
        void apply(T target) throws IOException;
    }

    private final List<Disk> disks = new ArrayList<>();

    /// Returns whether a directory was left by a failed installation.
    public static boolean isIncomplete(Path folder) {
        return Files.exists(folder.resolve(MARKER_FILE));
    }

    /// Rejects a directory that was left by a failed installation.
    static void requireComplete(Disk disk) throws IOException {
        var names = disk.names();
        // Earlier releases wrote no marker.
        boolean hasOrphanedSnapshot =
                names.contains(SNAPSHOT_FILE + JournalRecovery.TEMPORARY_SUFFIX)
                        && !names.contains(DirectoryIdentity.FILE_NAME);
        if (names.contains(MARKER_FILE) || hasOrphanedSnapshot) {
            throw new IOException(
                    "the data directory %s is incomplete, because a restore or replace command did not finish. Run that command again."
                            .formatted(disk.place()));
        }
    }

    /// Locks and marks the directories. If one is inaccessible, the others are still marked.
    ///
    /// @throws IOException if a directory holds data, is in use or cannot be written
    public void prepare(List<Path> folders, Opener opener) throws IOException {
        var failures = tryEach(folders, folder -> disks.add(opener.open(folder)));
        var unfinishedIncarnations = new HashSet<String>();
        for (var disk : disks) {
            if (disk.names().contains(MARKER_FILE)) {
                unfinishedIncarnations.addAll(
                        new String(disk.read(MARKER_FILE), UTF_8).lines().toList());
            }
        }
        for (var disk : disks) {
            if (!mayOverwrite(disk, unfinishedIncarnations)) {
                throw new IOException(disk.place() + " contains data. Move it aside first.");
            }
        }
        failures.addAll(tryEach(disks, DirectoryInstaller::mark));
        throwFirst(failures);
    }

    /// Returns whether a directory has no data, or only unused files of a failed installation.
    private static boolean mayOverwrite(Disk disk, Set<String> unfinishedIncarnations)
            throws IOException {
        var names = disk.names();
        var dataFiles = names.stream().filter(DiskJournal::isServerFile).toList();
        if (!INSTALLED_FILES.containsAll(dataFiles)) {
            return false;
        }
        var journal = names.contains(JOURNAL_FILE) ? disk.read(JOURNAL_FILE) : new byte[0];
        if (dataFiles.isEmpty() || names.contains(MARKER_FILE)) {
            return journal.length <= FrameFile.FILE_HEADER_BYTES;
        }
        return journal.length == FrameFile.FILE_HEADER_BYTES
                && unfinishedIncarnations.contains(
                        Long.toHexString(FrameFile.incarnation(ByteBuffer.wrap(journal))));
    }

    /// Writes the directories, in the order given to [#prepare], and removes their markers.
    public void install(List<Contents> contents) throws IOException {
        assert contents.size() == disks.size() : "each prepared directory needs its contents";
        var incarnations =
                contents.stream()
                        .map(each -> Long.toHexString(each.incarnation()) + "\n")
                        .collect(Collectors.joining());
        try {
            throwFirst(tryEach(disks, DirectoryInstaller::reset));
            for (int i = 0; i < disks.size(); i++) {
                try (var marker = disks.get(i).create(MARKER_FILE)) {
                    marker.write(UTF_8.encode(incarnations));
                    marker.force();
                }
                write(disks.get(i), contents.get(i));
            }
            for (var disk : disks) {
                disk.delete(MARKER_FILE);
                disk.forceNames();
            }
        } catch (IOException e) {
            tryEach(disks, DirectoryInstaller::reset).forEach(e::addSuppressed);
            throw e;
        }
    }

    private static void write(Disk disk, Contents contents) throws IOException {
        DiskJournal.writeSnapshotFile(disk, contents.incarnation(), 1, contents.snapshot());
        DiskJournal.createJournalFile(disk, JOURNAL_FILE, contents.incarnation()).close();
        new DirectoryIdentity(contents.incarnation(), contents.properties()).write(disk);
    }

    /// Creates an empty marker, which needs no data block on a full disk.
    private static void mark(Disk disk) throws IOException {
        if (!disk.names().contains(MARKER_FILE)) {
            disk.create(MARKER_FILE).close();
        }
        disk.forceNames();
    }

    /// Marks a directory and frees the space of a failed attempt.
    private static void reset(Disk disk) throws IOException {
        mark(disk);
        for (var name : disk.names()) {
            if (INSTALLED_FILES.contains(name)) {
                disk.delete(name);
            }
        }
    }

    private static <T> List<IOException> tryEach(List<T> targets, FileAction<T> action) {
        var failures = new ArrayList<IOException>();
        for (var target : targets) {
            try {
                action.apply(target);
            } catch (IOException e) {
                failures.add(e);
            }
        }
        return failures;
    }

    private static void throwFirst(List<IOException> failures) throws IOException {
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
    }

    /// Unlocks the directories.
    @Override
    public void close() throws IOException {
        throwFirst(tryEach(disks, Disk::close));
    }
}
