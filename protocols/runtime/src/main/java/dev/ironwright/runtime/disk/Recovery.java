package dev.ironwright.runtime.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// Recovers a data directory by reading the newest snapshot and the journal files after it.
final class Recovery {

    static final String JOURNAL = "journal-";
    static final String SNAPSHOT = "snapshot-";
    static final String UNFINISHED = ".new";

    private final Disk disk;
    private final long incarnation;
    private final Journal.Replay replay;
    private long nextFrame = 1;
    private long bytes;
    private long stateBytes;
    private long lastCommittedFrame;

    Recovery(Disk disk, long incarnation, Journal.Replay replay) {
        this.disk = disk;
        this.incarnation = incarnation;
        this.replay = replay;
    }

    static String name(String kind, long number) {
        return "%s%019d".formatted(kind, number);
    }

    /// Returns the frame number in a file name of the given kind, or -1 for other names.
    static long number(String kind, String name) {
        return name.matches(kind + "\\d{19}") ? Long.parseLong(name.substring(kind.length())) : -1;
    }

    static boolean isDataFile(String name) {
        return number(JOURNAL, name) > 0 || number(SNAPSHOT, name) > 0;
    }

    /// Returns true if a snapshot with this number makes the file obsolete.
    static boolean isObsolete(String name, long number) {
        return isDataFile(name) && Math.max(number(JOURNAL, name), number(SNAPSHOT, name)) < number;
    }

    /// Returns the next frame number, after [#run].
    long nextFrame() {
        return nextFrame;
    }

    /// Returns the number of journal bytes read.
    long bytes() {
        return bytes;
    }

    /// Returns the snapshot's size in bytes, or 0 if there was none.
    long stateBytes() {
        return stateBytes;
    }

    /// Replays the stored data and truncates a torn final write.
    void run() throws IOException {
        lastCommittedFrame = CommitMark.read(disk, incarnation);
        var names = disk.names();
        for (var name : names) {
            if (name.endsWith(UNFINISHED)) {
                disk.delete(name);
            }
        }
        readSnapshot(names.stream().filter(name -> number(SNAPSHOT, name) > 0).toList().reversed());
        var journals = names.stream().filter(name -> number(JOURNAL, name) > 0).toList();
        int firstJournalIndex = journals.size() - 1;
        while (firstJournalIndex > 0
                && number(JOURNAL, journals.get(firstJournalIndex)) > nextFrame) {
            firstJournalIndex--;
        }
        if (firstJournalIndex < 0) {
            throw new IOException(
                    "the journal file %s/%s is missing. Restore it, or replace the server."
                            .formatted(disk.place(), name(JOURNAL, nextFrame)));
        }
        for (int i = firstJournalIndex; i < journals.size(); i++) {
            readJournal(journals.get(i), i == journals.size() - 1);
        }
        if (nextFrame <= lastCommittedFrame) {
            throw damagedFileError(
                    journals.getLast(),
                    disk.read(journals.getLast()).length,
                    "synced frames %d to %d are missing".formatted(nextFrame, lastCommittedFrame));
        }
    }

    /// Loads the newest valid snapshot. Older ones exist only if a crash interrupted their
    /// deletion.
    private void readSnapshot(List<String> newestFirst) throws IOException {
        for (var name : newestFirst) {
            var file = ByteBuffer.wrap(disk.read(name));
            long number = number(SNAPSHOT, name);
            var headerDefect = FrameFile.headerDefect(file, incarnation);
            var payload = FrameFile.payload(file, FrameFile.HEADER, number);
            if (headerDefect.isEmpty() && payload != null) {
                var state = new byte[payload.remaining()];
                payload.get(state);
                replay.snapshot(state);
                stateBytes = state.length;
                nextFrame = number;
                return;
            }
            if (name.equals(newestFirst.getLast())) {
                throw damagedFileError(
                        name,
                        FrameFile.HEADER,
                        headerDefect.isEmpty() ? "its checksum is wrong" : headerDefect);
            }
        }
    }

    private void readJournal(String name, boolean last) throws IOException {
        var file = ByteBuffer.wrap(disk.read(name));
        long number = number(JOURNAL, name);
        if (number > nextFrame) {
            throw new IOException(
                    ("a snapshot or journal is missing or truncated in %s: frame %d should precede"
                                    + " %s. Restore the file, or replace the server.")
                            .formatted(disk.place(), nextFrame, name));
        }
        if (last && file.limit() <= FrameFile.HEADER) {
            return; // It had just been created, and is created again.
        }
        var headerDefect = FrameFile.headerDefect(file, incarnation);
        if (!headerDefect.isEmpty()) {
            throw damagedFileError(name, 0, headerDefect);
        }
        int offset = FrameFile.HEADER;
        while (offset < file.limit()) {
            var payload = FrameFile.payload(file, offset, number);
            if (payload == null) {
                if (!last
                        || number <= lastCommittedFrame
                        || FrameFile.hasValidFrameAfter(file, offset, number + 1)) {
                    throw damagedFileError(name, offset, "a frame is corrupt");
                }
                preserveTail(name, file.slice(offset, file.limit() - offset));
                break;
            }
            offset += FrameFile.frameBytes(payload.limit());
            if (number == nextFrame) {
                replay.changes(payload);
                nextFrame++;
            }
            number++;
        }
        if (last && nextFrame > lastCommittedFrame) {
            // This also syncs a frame that a killed process left in the page cache.
            disk.cut(name, offset);
        }
        bytes += offset;
    }

    /// Copies the invalid end of a journal to a `.torn` file before recovery discards it. The
    /// bytes are usually an interrupted write, but could be damaged data that an operator
    /// needs.
    private void preserveTail(String name, ByteBuffer tail) throws IOException {
        while (tail.hasRemaining() && tail.get(tail.limit() - 1) == 0) {
            tail.limit(tail.limit() - 1);
        }
        if (tail.hasRemaining()) {
            try (var copy = disk.create(name + ".torn")) {
                copy.write(tail);
                copy.force();
            }
            disk.forceNames();
        }
    }

    private IOException damagedFileError(String name, int offset, String problem) {
        return new IOException(
                ("a data file is damaged: %s (%s/%s, offset %d). Starting could lose"
                                + " acknowledged writes. Restore an up-to-date copy of the whole"
                                + " directory, or replace the server.")
                        .formatted(problem, disk.place(), name, offset));
    }
}
