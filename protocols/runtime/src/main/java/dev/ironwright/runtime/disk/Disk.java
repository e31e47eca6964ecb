package dev.ironwright.runtime.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// The file operations that a journal needs within one directory, abstracted for fault
/// simulation. Threads may operate on different files concurrently.
public interface Disk extends Closeable {

    /// The names of all files, sorted.
    List<String> names() throws IOException;

    /// Reads an entire file.
    byte[] read(String fileName) throws IOException;

    /// Creates an empty file, replacing any file with the same name.
    Output create(String fileName) throws IOException;

    /// Creates a file or replaces its contents by as many bytes, without syncing.
    default void overwrite(String fileName, ByteBuffer bytes) throws IOException {
        try (var file = create(fileName)) {
            file.write(bytes);
        }
    }

    /// Truncates a file and syncs it.
    void cut(String fileName, long newLength) throws IOException;

    /// Renames a file, replacing the target. The change is durable after [#forceNames].
    void rename(String oldName, String newName) throws IOException;

    /// Deletes a file. The change is durable after [#forceNames].
    void delete(String fileName) throws IOException;

    /// Syncs the directory, making creations, renames and deletions durable.
    void forceNames() throws IOException;

    /// Returns the directory's location, for error messages.
    String place();

    /// A file that is open for appending.
    interface Output extends Closeable {

        /// Appends all remaining bytes.
        void write(ByteBuffer bytes) throws IOException;

        /// Preallocates space, because fsync is faster when the file size is unchanged. Closing
        /// the file removes the unused space; a crash may leave it as trailing zeros.
        void reserve(int byteCount) throws IOException;

        /// Blocks until all written bytes are durable (fsync).
        void force() throws IOException;
    }
}
