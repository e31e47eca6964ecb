package dev.ironwright.runtime.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A [Disk] backed by a file system directory, which is locked against other processes.
public final class FolderDisk implements Disk {

    private static final String LOCK = "lock";

    private final Path folder;
    private final FileChannel lock;
    private final Map<String, FileChannel> overwriteChannels = new ConcurrentHashMap<>();

    private FolderDisk(Path folder, FileChannel lock) {
        this.folder = folder;
        this.lock = lock;
    }

    /// Creates the directory if necessary, and locks it.
    ///
    /// @throws IOException if it is already locked or inaccessible
    public static FolderDisk open(Path folder) throws IOException {
        createDurably(folder.toAbsolutePath());
        var lock =
                FileChannel.open(
                        folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (lock.tryLock() != null) {
                return new FolderDisk(folder, lock);
            }
        } catch (OverlappingFileLockException _) {
            // This process holds the lock. Reported below.
        } catch (IOException e) {
            lock.close();
            throw e;
        }
        lock.close();
        throw new IOException(
                "the data directory is in use by another process; stop the server that has locked "
                        + folder);
    }

    @Override
    public List<String> names() throws IOException {
        try (var files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> !name.equals(LOCK))
                    .sorted()
                    .toList();
        }
    }

    @Override
    public byte[] read(String name) throws IOException {
        return Files.readAllBytes(folder.resolve(name));
    }

    @Override
    public Output create(String name) throws IOException {
        return new FileOutput(
                FileChannel.open(
                        folder.resolve(name),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.WRITE));
    }

    @Override
    public void overwrite(String name, ByteBuffer bytes) throws IOException {
        var file = overwriteChannels.get(name);
        if (file == null) {
            file =
                    FileChannel.open(
                            folder.resolve(name),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
            overwriteChannels.put(name, file);
        }
        for (long offset = 0; bytes.hasRemaining(); ) {
            offset += file.write(bytes, offset);
        }
    }

    @Override
    public void cut(String name, long length) throws IOException {
        try (var file = FileChannel.open(folder.resolve(name), StandardOpenOption.WRITE)) {
            file.truncate(length);
            file.force(true);
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(
                folder.resolve(from),
                folder.resolve(to),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(folder.resolve(name));
    }

    @Override
    public void forceNames() throws IOException {
        sync(folder);
    }

    /// Creates a directory and its missing ancestors. Syncs each parent, so that the new
    /// directories survive a power failure.
    private static void createDurably(Path folder) throws IOException {
        var parent = folder.getParent();
        if (parent != null && !Files.isDirectory(folder)) {
            createDurably(parent);
            Files.createDirectories(folder);
            sync(parent);
        }
    }

    /// Makes a directory's entries durable. Does nothing on Windows, which cannot open one.
    public static void sync(Path folder) throws IOException {
        if (System.getProperty("os.name", "").startsWith("Windows")) {
            return;
        }
        try (var names = FileChannel.open(folder, StandardOpenOption.READ)) {
            names.force(true);
        }
    }

    @Override
    public String place() {
        return folder.toString();
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            for (var file : overwriteChannels.values()) {
                file.close();
            }
        }
    }

    private static final class FileOutput implements Output {

        private final FileChannel file;
        private boolean hasPreallocated;

        FileOutput(FileChannel file) {
            this.file = file;
        }

        @Override
        public void write(ByteBuffer bytes) throws IOException {
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
        }

        @Override
        public void reserve(int bytes) throws IOException {
            hasPreallocated = true;
            var zeros = ByteBuffer.allocate(bytes);
            while (zeros.hasRemaining()) {
                file.write(zeros, file.position() + zeros.position());
            }
        }

        @Override
        public void force() throws IOException {
            file.force(false);
        }

        @Override
        public void close() throws IOException {
            try (file) {
                if (hasPreallocated && file.isOpen()) {
                    file.truncate(file.position());
                    file.force(true);
                }
            }
        }
    }
}
