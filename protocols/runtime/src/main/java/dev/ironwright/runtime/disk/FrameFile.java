package dev.ironwright.runtime.disk;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// The format of journals and snapshots: a header, then frames. All numbers are big-endian.
///
/// ```
/// header  8 bytes IRONJRNL · 4 version · 8 incarnation
/// frame   4 bytes FRAM · 4 length · 8 number · 4 CRC32C of length, number and payload · payload
/// ```
///
/// Frames are numbered from 1 without a gap, across files. A frame is written and synced before the
/// next is begun. So a crash can leave only the last one torn, and a frame that is bad with a good one
/// behind it was damaged later.
final class FrameFile {

    static final int HEADER = 8 + 4 + 8;

    private static final int FRAME_HEADER = 4 + 4 + 8 + 4;
    private static final long MAGIC = 0x49524F4E4A524E4CL;
    private static final int VERSION = 1;
    private static final int FRAME_MAGIC = 0x4652414D;

    private FrameFile() {}

    static ByteBuffer header(long incarnation) {
        return ByteBuffer.allocate(HEADER)
                .putLong(MAGIC)
                .putInt(VERSION)
                .putLong(incarnation)
                .flip();
    }

    /// Returns a description of the header's defect, or "" if it is valid.
    static String headerDefect(ByteBuffer file, long incarnation) {
        if (file.limit() < HEADER || file.getLong(0) != MAGIC) {
            return "its header is invalid";
        }
        if (file.getInt(8) != VERSION) {
            return "another version of Ironwright wrote it in format %d instead of %d"
                    .formatted(file.getInt(8), VERSION);
        }
        return file.getLong(12) == incarnation ? "" : "it belongs to another data directory";
    }

    static int frameBytes(int payload) {
        return Math.addExact(FRAME_HEADER, payload);
    }

    static void put(ByteBuffer target, long number, ByteBuffer payload) {
        target.putInt(FRAME_MAGIC)
                .putInt(payload.remaining())
                .putLong(number)
                .putInt(checksum(number, payload))
                .put(payload.duplicate());
    }

    /// Returns the payload of the frame at an offset, or null if it is incomplete or invalid.
    static @Nullable ByteBuffer payload(ByteBuffer file, int offset, long number) {
        if (file.limit() - offset < FRAME_HEADER
                || file.getInt(offset) != FRAME_MAGIC
                || file.getLong(offset + 8) != number) {
            return null;
        }
        int length = file.getInt(offset + 4);
        if (length < 0 || length > file.limit() - offset - FRAME_HEADER) {
            return null;
        }
        var payload = file.slice(offset + FRAME_HEADER, length);
        return checksum(number, payload) == file.getInt(offset + 16) ? payload : null;
    }

    /// Returns true if a valid frame with this number or a higher one starts at or after an offset.
    /// One bad sector can destroy many consecutive frames.
    static boolean hasValidFrameAfter(ByteBuffer file, int offset, long number) {
        for (int candidateOffset = offset;
                candidateOffset <= file.limit() - FRAME_HEADER;
                candidateOffset++) {
            long frameNumber = file.getLong(candidateOffset + 8);
            if (frameNumber >= number && payload(file, candidateOffset, frameNumber) != null) {
                return true;
            }
        }
        return false;
    }

    private static int checksum(long number, ByteBuffer payload) {
        var crc = new CRC32C();
        crc.update(ByteBuffer.allocate(12).putInt(payload.remaining()).putLong(number).flip());
        crc.update(payload.duplicate());
        return (int) crc.getValue();
    }
}
