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
/// next is begun. So a crash can leave only the last one torn, and a frame that is bad with a
/// good one behind it was damaged later.
final class FrameFile {

    static final int FILE_HEADER_BYTES = 8 + 4 + 8;

    private static final int FRAME_HEADER_BYTES = 4 + 4 + 8 + 4;
    private static final long FILE_MAGIC = 0x49524F4E4A524E4CL;
    private static final int FORMAT_VERSION = 1;
    private static final int FRAME_MAGIC = 0x4652414D;

    private FrameFile() {}

    static ByteBuffer fileHeader(long incarnation) {
        return ByteBuffer.allocate(FILE_HEADER_BYTES)
                .putLong(FILE_MAGIC)
                .putInt(FORMAT_VERSION)
                .putLong(incarnation)
                .flip();
    }

    /// Returns a description of the header's defect, or "" if it is valid.
    static String headerDefect(ByteBuffer fileBytes, long incarnation) {
        if (fileBytes.limit() < FILE_HEADER_BYTES || fileBytes.getLong(0) != FILE_MAGIC) {
            return "its header is invalid";
        }
        if (fileBytes.getInt(8) != FORMAT_VERSION) {
            return "another version of Ironwright wrote it in format %s instead of %s"
                    .formatted(fileBytes.getInt(8), FORMAT_VERSION);
        }
        return incarnation(fileBytes) == incarnation ? "" : "it belongs to another data directory";
    }

    static long incarnation(ByteBuffer fileBytes) {
        return fileBytes.getLong(12);
    }

    static int frameBytes(int payloadBytes) {
        return Math.addExact(FRAME_HEADER_BYTES, payloadBytes);
    }

    static void putFrame(ByteBuffer target, long frameNumber, ByteBuffer payload) {
        putFrameHeader(target, frameNumber, payload).put(payload.duplicate());
    }

    /// Returns the part of a frame that precedes its payload.
    static ByteBuffer frameHeader(long frameNumber, ByteBuffer payload) {
        return putFrameHeader(ByteBuffer.allocate(FRAME_HEADER_BYTES), frameNumber, payload).flip();
    }

    private static ByteBuffer putFrameHeader(
            ByteBuffer target, long frameNumber, ByteBuffer payload) {
        return target.putInt(FRAME_MAGIC)
                .putInt(payload.remaining())
                .putLong(frameNumber)
                .putInt(checksum(frameNumber, payload));
    }

    /// Returns the payload of the frame at an offset, or null if it is incomplete or invalid.
    static @Nullable ByteBuffer readPayload(ByteBuffer fileBytes, int offset, long frameNumber) {
        if (fileBytes.limit() - offset < FRAME_HEADER_BYTES
                || fileBytes.getInt(offset) != FRAME_MAGIC
                || fileBytes.getLong(offset + 8) != frameNumber) {
            return null;
        }
        int payloadLength = fileBytes.getInt(offset + 4);
        if (payloadLength < 0 || payloadLength > fileBytes.limit() - offset - FRAME_HEADER_BYTES) {
            return null;
        }
        var payload = fileBytes.slice(offset + FRAME_HEADER_BYTES, payloadLength);
        return checksum(frameNumber, payload) == fileBytes.getInt(offset + 16) ? payload : null;
    }

    /// Returns true if a valid frame with this number or a higher one starts at or after an offset.
    /// One bad sector can destroy many consecutive frames.
    static boolean hasValidFrameAfter(ByteBuffer fileBytes, int offset, long minFrameNumber) {
        for (int candidateOffset = offset;
                candidateOffset <= fileBytes.limit() - FRAME_HEADER_BYTES;
                candidateOffset++) {
            long frameNumber = fileBytes.getLong(candidateOffset + 8);
            if (frameNumber >= minFrameNumber
                    && readPayload(fileBytes, candidateOffset, frameNumber) != null) {
                return true;
            }
        }
        return false;
    }

    private static int checksum(long frameNumber, ByteBuffer payload) {
        var crc = new CRC32C();
        crc.update(ByteBuffer.allocate(12).putInt(payload.remaining()).putLong(frameNumber).flip());
        crc.update(payload.duplicate());
        return (int) crc.getValue();
    }
}
