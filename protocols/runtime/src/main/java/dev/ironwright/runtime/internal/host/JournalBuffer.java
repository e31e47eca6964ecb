package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.internal.io.ByteWriter;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.zip.CRC32C;

/// Buffers a host's journal records until they are written. [JournalRecordType] defines the format.
public final class JournalBuffer {

    private static final int MAX_REUSED_BYTES = 1 << 20;

    private ByteWriter activeBuffer = new ByteWriter(1 << 12);
    private ByteWriter spareBuffer = new ByteWriter(1 << 12);
    private long lastRecordMillis;
    private long pendingActionRounds;
    private boolean isFormRejectionPending;

    /// Clears the buffer and sets the base time.
    void reset(long nowMillis) {
        activeBuffer.clear();
        pendingActionRounds = 0;
        isFormRejectionPending = false;
        lastRecordMillis = nowMillis;
    }

    /// Puts [JournalRecordType#FORM_REJECTED] before the next record. An action that throws in
    /// every turn of an idle host therefore writes nothing.
    void onFormRejected() {
        isFormRejectionPending = true;
    }

    /// Returns the time of the last record. Times are stored as deltas from it.
    long lastRecordMillis() {
        return lastRecordMillis;
    }

    ByteWriter appendRecord(JournalRecordType recordType, long nowMillis) {
        if (isFormRejectionPending) {
            activeBuffer.put(JournalRecordType.FORM_REJECTED.typeCode);
            isFormRejectionPending = false;
        }
        if (pendingActionRounds > 0) {
            activeBuffer
                    .put(JournalRecordType.ACTION_ROUNDS.typeCode)
                    .putVarLong(pendingActionRounds);
            pendingActionRounds = 0;
        }
        if (nowMillis != lastRecordMillis) {
            activeBuffer
                    .put(JournalRecordType.TIME.typeCode)
                    .putVarLong(nowMillis - lastRecordMillis);
            lastRecordMillis = nowMillis;
        }
        return activeBuffer.put(recordType.typeCode);
    }

    /// Merges consecutive action rounds with the same time into one record.
    void addActionRound(long nowMillis) {
        if (nowMillis != lastRecordMillis) {
            appendRecord(JournalRecordType.ACTION_ROUNDS, nowMillis).putVarLong(1);
        } else {
            pendingActionRounds++;
        }
    }

    void addTimedRound(long nowMillis, Map<String, Boolean> isExpired) {
        var out =
                appendRecord(JournalRecordType.TIMED_ROUND, nowMillis).putVarLong(isExpired.size());
        isExpired.forEach((action, expired) ->
                out.putBytes(action.getBytes(StandardCharsets.UTF_8)).put(expired ? 1 : 0));
    }

    public boolean isEmpty() {
        return activeBuffer.size() == 0 && pendingActionRounds == 0;
    }

    public int sizeBytes() {
        return activeBuffer.size();
    }

    /// Appends a [JournalRecordType#SENT] record and drains the buffer. The result is valid
    /// until the next call.
    public ByteBuffer takeFrame(long sentCount) {
        appendRecord(JournalRecordType.SENT, lastRecordMillis).putVarLong(sentCount);
        var filledBuffer = activeBuffer;
        activeBuffer =
                spareBuffer.size() > MAX_REUSED_BYTES ? new ByteWriter(1 << 12) : spareBuffer;
        activeBuffer.clear();
        spareBuffer = filledBuffer;
        return lastTakenFrame();
    }

    /// Returns a non-negative checksum of a frame, without consuming it.
    public static long checksum(ByteBuffer frame) {
        var checksum = new CRC32C();
        checksum.update(frame.duplicate());
        return checksum.getValue();
    }

    public ByteBuffer lastTakenFrame() {
        return spareBuffer.asByteBuffer();
    }
}
