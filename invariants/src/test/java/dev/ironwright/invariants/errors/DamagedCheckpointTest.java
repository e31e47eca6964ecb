package dev.ironwright.invariants.errors;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.CheckpointException;
import dev.ironwright.explorer.Checkpoints.Origin;
import dev.ironwright.explorer.Storage.Identity;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.fixtures.SavedSearch;
import dev.ironwright.protocols.Network;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Tests that a checkpoint is rejected if it is corrupt or belongs to a different search.
@Tag("integration")
class DamagedCheckpointTest {

    private static final Pattern REASON =
            Pattern.compile(
                    "a checkpoint is damaged: .* Restore the files .*"
                            + "|.* is not an Ironwright checkpoint manifest.*"
                            + "|the checkpoint .* was written by another version of Ironwright .*");

    private final SavedSearch search = SavedSearch.over(Network.ORDERED, Identity.FINGERPRINT);

    @TempDir Path folder;
    private Path saved;

    @BeforeEach
    void save() {
        saved = folder.resolve("saved");
        var _ = search.search(saved, Origin.ANEW, search.expected().distinct() / 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"manifest", "journal", "states"})
    void checkpointWithFlippedBitIsRejected(String file) throws IOException {
        var bytes = Files.readAllBytes(saved.resolve(file));
        var random = new SplittableRandom(Seeds.of(1));
        var randomOffsets = IntStream.generate(() -> random.nextInt(bytes.length)).limit(20);
        var offsets = IntStream.concat(IntStream.range(0, 25), randomOffsets);
        for (int offset : offsets.toArray()) {
            var other = bytes.clone();
            other[offset] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            assertRejected(file, other, "place=" + offset);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"manifest", "journal", "states"})
    void checkpointWithTruncatedFileIsRejected(String file) throws IOException {
        var bytes = Files.readAllBytes(saved.resolve(file));
        for (int length = 0; length < bytes.length; length += 1 + bytes.length / 10) {
            assertRejected(file, Arrays.copyOf(bytes, length), "length=" + length);
        }
    }

    private void assertRejected(String file, byte[] bytes, String description) throws IOException {
        var damaged = folder.resolve("damaged");
        SavedSearch.copy(saved, damaged);
        Files.write(damaged.resolve(file), bytes);
        var thrown =
                assertThrows(
                        CheckpointException.class,
                        () -> search.search(damaged, Origin.SAVED),
                        () -> file + " " + description);
        var message = String.valueOf(thrown.getMessage());
        assertTrue(REASON.matcher(message).matches(), () -> description + " " + message);
    }

    /// Replaces one file of a checkpoint with the same file of another checkpoint.
    @ParameterizedTest
    @ValueSource(strings = {"manifest", "journal", "states"})
    void fileFromAnotherCheckpointIsRejectedOrGivesCorrectResult(String file) throws IOException {
        var other = folder.resolve("other");
        var _ = search.search(other, Origin.ANEW, search.expected().distinct() / 3);
        Files.copy(other.resolve(file), saved.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        try {
            // If both searches took the same course, the mixed files form a valid checkpoint.
            assertEquals(search.expected(), Findings.of(search.search(saved, Origin.SAVED)));
        } catch (CheckpointException e) {
            assertFalse(String.valueOf(e.getMessage()).isEmpty());
        }
    }

    @Test
    void resumeIgnoresBytesAppendedAfterCheckpoint() throws IOException {
        for (var file : new String[] {"journal", "states"}) {
            var bytes = Files.readAllBytes(saved.resolve(file));
            Files.write(saved.resolve(file), Arrays.copyOf(bytes, bytes.length + 77));
        }
        assertEquals(search.expected(), Findings.of(search.search(saved, Origin.SAVED)));
    }

    @ParameterizedTest
    @EnumSource(names = {"UNORDERED", "ORDERED_LOSSY"})
    void resumeRejectsDifferentNetwork(Network network) {
        var other = SavedSearch.over(network, Identity.FINGERPRINT);
        var thrown =
                assertThrows(CheckpointException.class, () -> other.search(saved, Origin.SAVED));
        var message = String.valueOf(thrown.getMessage());
        assertTrue(message.contains("network was ordered, is now " + network.label()), message);
    }

    @Test
    void resumeRejectsDifferentStateIdentityMode() {
        var exact =
                new SavedSearch(
                        search.instance(),
                        search.plan()
                                .withStorage(search.plan().storage().withIdentity(Identity.EXACT)),
                        search.expected());
        var thrown =
                assertThrows(CheckpointException.class, () -> exact.search(saved, Origin.SAVED));
        var message = String.valueOf(thrown.getMessage());
        assertTrue(message.contains("option exact was FINGERPRINT, is now EXACT"), message);
    }
}
