package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.io.ByteWriter;

import java.nio.ByteBuffer;

/// Buffers a host's journal records until they are written. [JournalRecordType] defines the format.
public final class ChangeLog {

    private static final int MAX_REUSED_BYTES = 1 << 20;

    private ByteWriter bytes = new ByteWriter(1 << 12);
    private ByteWriter spareBuffer = new ByteWriter(1 << 12);
    private long time;
    private long actionRounds;

    /// Clears the buffer and sets the base time.
    void begin(long now) {
        bytes.clear();
        actionRounds = 0;
        time = now;
    }

    /// Returns the time of the last record. Times are stored as deltas from it.
    long time() {
        return time;
    }

    ByteWriter add(JournalRecordType change, long now) {
        if (actionRounds > 0) {
            bytes.put(JournalRecordType.ACTION_ROUNDS.code).putNumber(actionRounds);
            actionRounds = 0;
        }
        if (now != time) {
            bytes.put(JournalRecordType.TIME.code).putNumber(now - time);
            time = now;
        }
        return bytes.put(change.code);
    }

    /// Merges consecutive action rounds with the same time into one record.
    void addActionRound(long now) {
        if (now != time) {
            add(JournalRecordType.ACTION_ROUNDS, now).putNumber(1);
        } else {
            actionRounds++;
        }
    }

    public boolean isEmpty() {
        return bytes.size() == 0 && actionRounds == 0;
    }

    public int size() {
        return bytes.size();
    }

    /// Appends a [JournalRecordType#SENT] record and drains the buffer. The result is valid until the next
    /// call.
    public ByteBuffer take(long sentCount) {
        add(JournalRecordType.SENT, time).putNumber(sentCount);
        var filledBuffer = bytes;
        bytes = spareBuffer.size() > MAX_REUSED_BYTES ? new ByteWriter(1 << 12) : spareBuffer;
        bytes.clear();
        spareBuffer = filledBuffer;
        return lastTaken();
    }

    public ByteBuffer lastTaken() {
        return spareBuffer.view();
    }
}
