package dev.ironwright.runtime.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// What a host has taken in, in order: enough to do the same again.
///
/// For one thread at a time. After an exception nothing more may be written, since nobody knows what is on disk.
public interface Journal extends Closeable {

    /// A random number that stays the same for as long as nothing is forgotten. Never 0.
    long incarnation();

    /// Tells what was kept. To be called once, before anything is written.
    void replay(Replay replay) throws IOException;

    /// Begins to add these changes, which stay as they are until that is done. Nothing else may be
    /// written before.
    ///
    /// @return done once they are on disk, or with an [IOException] when they are not
    CompletableFuture<?> write(ByteBuffer changes);

    /// True when so much was written since the last snapshot that it is time for another.
    ///
    /// @throws IOException when the last one could not be written
    boolean wantsSnapshot() throws IOException;

    /// Begins a snapshot, which takes the place of all that was written so far once it is on disk.
    ///
    /// @param state gives the bytes, later and on another thread; it may throw a
    ///     [java.util.concurrent.CancellationException] to keep the journal instead
    void snapshot(Supplier<byte[]> state) throws IOException;

    /// Hears what was kept: at most one snapshot, then the changes since, in the order written.
    interface Replay {

        /// Receives the directory's properties before any data. By default, they must not change.
        ///
        /// @param forced whether the operator has disabled compatibility checks for this start
        default void begin(Map<String, String> stored, Map<String, String> wanted, boolean forced)
                throws IOException {
            if (!stored.equals(wanted)) {
                throw new IOException(
                        "the data directory was written with other code or parameters");
            }
        }

        /// Ends the replay, and returns a migration if the properties have to change.
        default Optional<Migration> finish() throws IOException {
            return Optional.empty();
        }

        /// The state to begin with.
        void snapshot(byte[] state) throws IOException;

        /// Changes as they were written at once.
        void changes(ByteBuffer changes) throws IOException;
    }

    /// New properties of a directory, and the snapshot that replaces its journal.
    record Migration(
            Map<String, String> properties,
            @SuppressWarnings("ArrayRecordComponent") byte[] state) {}
}
