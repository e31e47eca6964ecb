package dev.ironwright.runtime.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/// The file `committed`, a lower bound on the number of the last synced frame.
///
/// It is overwritten after each journal sync and is not synced itself. A power failure can leave
/// it stale or invalid, but never ahead of the journal, so a journal that ends earlier is damaged.
final class CommitMark {

    static final String FILE = "committed";

    private CommitMark() {}

    static void write(Disk disk, long incarnation, long frame) throws IOException {
        var bytes = ByteBuffer.allocate(FrameFile.frameBytes(Long.BYTES));
        FrameFile.put(bytes, incarnation, ByteBuffer.allocate(Long.BYTES).putLong(0, frame));
        disk.overwrite(FILE, bytes.flip());
    }

    /// Returns 0 if the file is missing, invalid or from another incarnation.
    static long read(Disk disk, long incarnation) throws IOException {
        if (!disk.names().contains(FILE)) {
            return 0;
        }
        var payload = FrameFile.payload(ByteBuffer.wrap(disk.read(FILE)), 0, incarnation);
        return payload == null ? 0 : payload.getLong();
    }
}
