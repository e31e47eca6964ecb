package dev.ironwright.explorer;

import java.util.Optional;
import java.util.OptionalLong;

/// The state storage options of a search.
///
/// @param identity whether states are compared by fingerprint or exactly
/// @param memory the memory limit of the process in bytes; if empty, 75% of physical memory
/// @param room the memory for unexpanded states in bytes, beyond which they spill to disk
/// @param checkpoints the checkpoint options, if checkpoints are enabled
public record Storage(
        Identity identity, OptionalLong memory, long room, Optional<Checkpoints> checkpoints) {

    /// The minimum memory limit in bytes, which allows for the JVM's own overhead.
    public static final long LEAST_MEMORY = 256L << 20;

    private static final long DEFAULT_QUEUE_BYTES = 64L << 20;

    /// Fingerprints, the default memory limit and no checkpoints.
    public static final Storage DEFAULT =
            new Storage(
                    Identity.FINGERPRINT,
                    OptionalLong.empty(),
                    DEFAULT_QUEUE_BYTES,
                    Optional.empty());

    public Storage {
        if (memory.isPresent() && memory.getAsLong() < LEAST_MEMORY) {
            throw new IllegalArgumentException(
                    "memory must be at least 256m, but is " + memory.getAsLong() + " bytes");
        }
    }

    /// Specifies how the search decides whether two states are the same.
    public enum Identity {
        /// Compares 64-bit hashes, with a small probability of collision.
        FINGERPRINT,
        /// Compares complete states, so that no collision is possible.
        EXACT
    }

    public Storage withIdentity(Identity newIdentity) {
        return new Storage(newIdentity, memory, room, checkpoints);
    }

    /// Returns a copy with the given memory limit, of which unexpanded states may use at most
    /// one sixteenth.
    public Storage withMemory(long memoryLimitBytes) {
        long queueBytes = Math.min(room, memoryLimitBytes / 16);
        return new Storage(identity, OptionalLong.of(memoryLimitBytes), queueBytes, checkpoints);
    }

    public Storage withRoom(long queueBytes) {
        return new Storage(identity, memory, queueBytes, checkpoints);
    }

    public Storage withCheckpoints(Checkpoints newCheckpoints) {
        return new Storage(identity, memory, room, Optional.of(newCheckpoints));
    }
}
