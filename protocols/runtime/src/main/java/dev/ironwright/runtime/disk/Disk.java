package dev.ironwright.runtime.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/// The files of one folder, as far as a journal needs them. A simulation can stand in for it.
///
/// For several threads, each with files of its own.
public interface Disk extends Closeable {

    /// The names of all files, sorted.
    List<String> names() throws IOException;

    /// A whole file.
    byte[] read(String name) throws IOException;

    /// A new, empty file; one of the same name is gone.
    Output create(String name) throws IOException;

    /// Creates a file or replaces its contents by as many bytes, without syncing.
    default void overwrite(String name, ByteBuffer bytes) throws IOException {
        try (var file = create(name)) {
            file.write(bytes);
        }
    }

    /// Cuts the end of a file off. When this returns, that is on disk.
    void cut(String name, long length) throws IOException;

    /// Gives a file another name; one that had it is gone. It is on disk after [#forceNames].
    void rename(String from, String to) throws IOException;

    /// Deletes a file. It is gone for good after [#forceNames].
    void delete(String name) throws IOException;

    /// Verifies that files created, renamed and deleted stay so.
    void forceNames() throws IOException;

    /// Where the files are, for people.
    String place();

    /// A file that is being written.
    interface Output extends Closeable {

        /// Adds all of these bytes at the end.
        void write(ByteBuffer bytes) throws IOException;

        /// Makes room for these bytes behind the end: a disk syncs sooner what does not make a file longer.
        /// After a crash there may be zeros behind the end. None are left once the file is closed.
        void reserve(int bytes) throws IOException;

        /// When this returns, what was written is on disk.
        void force() throws IOException;
    }
}
