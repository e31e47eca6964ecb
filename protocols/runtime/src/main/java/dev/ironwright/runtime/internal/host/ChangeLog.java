package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.io.ByteWriter;

import java.nio.ByteBuffer;

/// Buffers a host's journal records until they are written. [JournalRecordType] defines the format.
public final class ChangeLog {

    private static final int KEPT_BYTES = 1 << 20;

    private ByteWriter bytes = new ByteWriter(1 << 12);
    private ByteWriter taken = new ByteWriter(1 << 12);
    private long time;
    private long acts;

    /// Clears the buffer and sets the base time.
    void begin(long now) {
        bytes.clear();
        acts = 0;
        time = now;
    }

    /// Returns the time of the last record. Times are stored as deltas from it.
    long time() {
        return time;
    }

    ByteWriter add(JournalRecordType change, long now) {
        if (acts > 0) {
            bytes.put(JournalRecordType.ACTED.code).putNumber(acts);
            acts = 0;
        }
        if (now != time) {
            bytes.put(JournalRecordType.TIME.code).putNumber(now - time);
            time = now;
        }
        return bytes.put(change.code);
    }

    /// Merges consecutive action rounds with the same time into one record.
    void addAct(long now) {
        if (now != time) {
            add(JournalRecordType.ACTED, now).putNumber(1);
        } else {
            acts++;
        }
    }

    public boolean isEmpty() {
        return bytes.size() == 0 && acts == 0;
    }

    public int size() {
        return bytes.size();
    }

    /// Appends a [JournalRecordType#SENT] record and drains the buffer. The result is valid until the next
    /// call.
    public ByteBuffer take(long sent) {
        add(JournalRecordType.SENT, time).putNumber(sent);
        var all = bytes;
        bytes = taken.size() > KEPT_BYTES ? new ByteWriter(1 << 12) : taken;
        bytes.clear();
        taken = all;
        return lastTaken();
    }

    public ByteBuffer lastTaken() {
        return taken.view();
    }
}
