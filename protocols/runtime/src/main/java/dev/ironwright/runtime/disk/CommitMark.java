package dev.ironwright.runtime.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/// The file `committed`, a lower bound on the number of the last synced frame.
///
/// It is overwritten after each journal sync and is not synced itself. A power failure can leave
/// it stale or invalid, but never ahead of the journal, so a journal that ends earlier is damaged.
final class CommitMark {

    static final String FILE_NAME = "committed";

    private CommitMark() {}

    static void write(Disk disk, long incarnation, long frameNumber) throws IOException {
        var bytes = ByteBuffer.allocate(FrameFile.frameBytes(Long.BYTES));
        FrameFile.putFrame(
                bytes, incarnation, ByteBuffer.allocate(Long.BYTES).putLong(0, frameNumber));
        disk.overwrite(FILE_NAME, bytes.flip());
    }

    /// Returns 0 if the file is missing, invalid or from another incarnation.
    static long readFrameNumber(Disk disk, long incarnation) throws IOException {
        if (!disk.names().contains(FILE_NAME)) {
            return 0;
        }
        var payload = FrameFile.readPayload(ByteBuffer.wrap(disk.read(FILE_NAME)), 0, incarnation);
        return payload == null ? 0 : payload.getLong();
    }
}
