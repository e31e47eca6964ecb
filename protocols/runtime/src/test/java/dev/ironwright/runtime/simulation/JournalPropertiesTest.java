package dev.ironwright.runtime.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.disk.Disk;
import dev.ironwright.runtime.disk.DiskJournal;
import dev.ironwright.runtime.disk.Journal;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// Tests journal recovery with seeded random histories and damage.
class JournalPropertiesTest {

    private static final int SEEDS = 500;
    private static final HexFormat HEX = HexFormat.of();

    private static DiskJournal open(Disk disk) throws IOException {
        return DiskJournal.open(
                disk, Map.of("host", "replica0"), new Random(0), 1 << 20, Runnable::run);
    }

    private static List<String> replay(Journal journal) throws IOException {
        var records = new ArrayList<String>();
        journal.replay(
                new Journal.Replay() {
                    @Override
                    public void snapshot(byte[] state) {
                        records.add("snapshot " + HEX.formatHex(state));
                    }

                    @Override
                    public void changes(ByteBuffer changes) {
                        var bytes = new byte[changes.remaining()];
                        changes.get(bytes);
                        records.add(HEX.formatHex(bytes));
                    }
                });
        return records;
    }

    private static byte[] bytes(Random random) {
        var bytes = new byte[random.nextInt(60)];
        if (random.nextInt(4) > 0) {
            random.nextBytes(bytes);
        }
        return bytes;
    }

    /// Writes random records and snapshots, reopening the journal several times. Returns the
    /// entries that recovery should then replay.
    private static List<String> write(Disk disk, Random random) throws IOException {
        var expected = new ArrayList<String>();
        for (int remainingStarts = random.nextInt(1, 4); remainingStarts > 0; remainingStarts--) {
            try (var journal = open(disk)) {
                assertEquals(expected, replay(journal));
                for (int writes = random.nextInt(1, 6); writes > 0; writes--) {
                    var record = bytes(random);
                    var _ = journal.write(ByteBuffer.wrap(record)).join();
                    expected.add(HEX.formatHex(record));
                    if (random.nextInt(6) == 0) {
                        var state = bytes(random);
                        journal.snapshot(() -> state);
                        expected.clear();
                        expected.add("snapshot " + HEX.formatHex(state));
                    }
                }
            }
        }
        return expected;
    }

    private static void damage(Disk disk, Random random) throws IOException {
        var name = disk.names().get(random.nextInt(disk.names().size()));
        var bytes = disk.read(name);
        int at = random.nextInt(bytes.length);
        switch (random.nextInt(5)) {
            case 0 -> bytes[at] = (byte) (bytes[at] ^ 1 << random.nextInt(8));
            case 1 -> Arrays.fill(bytes, at, Math.min(bytes.length, at + 64), (byte) 0);
            case 2 -> bytes = Arrays.copyOf(bytes, at);
            case 3 ->
                    bytes =
                            ByteBuffer.allocate(bytes.length + 60)
                                    .put(bytes)
                                    .put(bytes(random))
                                    .array();
            default -> {
                disk.delete(name);
                return;
            }
        }
        try (var file = disk.create(name)) {
            file.write(ByteBuffer.wrap(bytes));
        }
    }

    @Test
    void replayReturnsTheLastSnapshotAndLaterRecords() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            var disk = new SimulatedDisk(true);
            var expected = write(disk, Seeds.random(seed));
            assertEquals(expected, replay(open(disk)), "seed " + seed);
        }
    }

    @Tag("integration")
    @Test
    void journalWithOneDamagedFileIsEitherRejectedOrReplayedCompletely() throws IOException {
        int rejectedCount = 0;
        for (int seed = 0; seed < 4 * SEEDS; seed++) {
            var random = Seeds.random(seed);
            var disk = new SimulatedDisk(true);
            var expected = write(disk, random);
            damage(disk, random);
            try {
                assertEquals(expected, replay(open(disk)), "seed " + seed);
            } catch (IOException e) {
                rejectedCount++;
                assertTrue(e.getMessage().contains("Restore"), e.getMessage());
            }
        }
        assertTrue(rejectedCount > SEEDS && rejectedCount < 4 * SEEDS, "rejected " + rejectedCount);
    }
}
