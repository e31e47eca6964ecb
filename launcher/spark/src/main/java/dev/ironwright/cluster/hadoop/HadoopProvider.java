package dev.ironwright.cluster.hadoop;

import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileContext;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.StreamCapabilities;
import org.apache.hadoop.fs.permission.FsPermission;
import org.jspecify.annotations.Nullable;

import java.io.FileNotFoundException;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Implements the file operations of a cluster checkpoint with Hadoop's `FileSystem` API.
///
/// Files are read and written as streams. Closing a stream syncs the file if the file system
/// supports that; object stores instead persist a file when it is closed. Channels, locks and
/// links are not supported.
public final class HadoopProvider extends FileSystemProvider {

    private static final int BUFFER_BYTES = 1 << 16;

    private final Configuration configuration;

    public HadoopProvider(Configuration configuration) {
        this.configuration = configuration;
    }

    /// Returns the path of a URL. A `file:` URL yields a local path, which supports locks.
    ///
    /// @throws IOException if the file system is unknown or not configured
    /// @throws IllegalArgumentException if the URL is malformed
    public Path pathOfUrl(String url) throws IOException {
        var path = new org.apache.hadoop.fs.Path(url);
        if ("file".equalsIgnoreCase(path.toUri().getScheme())) {
            return Path.of(path.toUri());
        }
        return new HadoopFileSystem(this, path.getFileSystem(configuration))
                .getPath(path.toUri().getPath());
    }

    private static org.apache.hadoop.fs.FileSystem fileSystemOf(Path path) {
        return HadoopPath.requireHadoopPath(path).fileSystem().hadoopFileSystem();
    }

    private static org.apache.hadoop.fs.Path toHadoopPath(Path path) {
        return HadoopPath.requireHadoopPath(path).toNativeHadoopPath();
    }

    private static FileStatus fileStatusOf(Path path) throws IOException {
        try {
            return fileSystemOf(path).getFileStatus(toHadoopPath(path));
        } catch (FileNotFoundException _) {
            throw new NoSuchFileException(path.toString());
        }
    }

    @Override
    public InputStream newInputStream(Path path, OpenOption... options) throws IOException {
        return fileSystemOf(path).open(toHadoopPath(path), BUFFER_BYTES);
    }

    @Override
    public OutputStream newOutputStream(Path path, OpenOption... options) throws IOException {
        var createFlags = EnumSet.of(CreateFlag.CREATE, CreateFlag.SYNC_BLOCK);
        if (!List.of(options).contains(StandardOpenOption.CREATE_NEW)) {
            createFlags.add(CreateFlag.OVERWRITE);
        }
        var hadoopFileSystem = fileSystemOf(path);
        var hadoopPath = toHadoopPath(path);
        try {
            return new SyncingStream(
                    hadoopFileSystem.create(
                            hadoopPath,
                            FsPermission.getFileDefault()
                                    .applyUMask(FsPermission.getUMask(configuration)),
                            createFlags,
                            BUFFER_BYTES,
                            hadoopFileSystem.getDefaultReplication(hadoopPath),
                            hadoopFileSystem.getDefaultBlockSize(hadoopPath),
                            null));
        } catch (org.apache.hadoop.fs.FileAlreadyExistsException _) {
            throw new FileAlreadyExistsException(path.toString());
        }
    }

    /// Syncs a file before closing it, because most file systems ignore `SYNC_BLOCK`.
    private static final class SyncingStream extends FilterOutputStream {

        private final FSDataOutputStream file;
        private boolean isClosed;

        SyncingStream(FSDataOutputStream file) {
            super(file);
            this.file = file;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            file.write(bytes, offset, length);
        }

        @Override
        public void close() throws IOException {
            if (isClosed) {
                return;
            }
            isClosed = true;
            try (file) {
                if (file.hasCapability(StreamCapabilities.HSYNC)) {
                    file.hsync();
                }
            }
        }
    }

    /// Renames a file, always replacing the target. HDFS does so atomically. On other file
    /// systems, a target with different content may be missing for a moment. One with the same
    /// content is kept, so that a repeated task cannot remove a file of a completed level.
    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        var hadoopFileSystem = fileSystemOf(source);
        var sourceHadoopPath = toHadoopPath(source);
        var targetHadoopPath = toHadoopPath(target);
        // Depending on the file system, rename replaces an existing target, fails or throws.
        try {
            if (hadoopFileSystem.rename(sourceHadoopPath, targetHadoopPath)) {
                return;
            }
        } catch (org.apache.hadoop.fs.FileAlreadyExistsException _) {
            // The target is replaced below.
        }
        if ("hdfs".equals(hadoopFileSystem.getUri().getScheme())) {
            FileContext.getFileContext(hadoopFileSystem.getUri(), configuration)
                    .rename(sourceHadoopPath, targetHadoopPath, Options.Rename.OVERWRITE);
        } else if (hadoopFileSystem.exists(targetHadoopPath)
                && Files.mismatch(source, target) < 0) {
            delete(source);
        } else if (!hadoopFileSystem.exists(sourceHadoopPath)
                || !hadoopFileSystem.delete(targetHadoopPath, false)
                || !hadoopFileSystem.rename(sourceHadoopPath, targetHadoopPath)) {
            throw new FileSystemException(source.toString(), target.toString(), "rename failed");
        }
    }

    @Override
    public void delete(Path path) throws IOException {
        if (!fileSystemOf(path).delete(toHadoopPath(path), false)) {
            checkAccess(path);
            throw new FileSystemException(path.toString(), null, "delete failed");
        }
    }

    @Override
    public void createDirectory(Path folder, FileAttribute<?>... attributes) throws IOException {
        if (!fileSystemOf(folder).mkdirs(toHadoopPath(folder))) {
            throw new FileSystemException(folder.toString(), null, "cannot create the folder");
        }
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(
            Path folder, DirectoryStream.Filter<? super Path> filter) throws IOException {
        var entries = new ArrayList<Path>();
        for (var status : fileSystemOf(folder).listStatus(toHadoopPath(folder))) {
            var entry = folder.resolve(status.getPath().getName());
            if (filter.accept(entry)) {
                entries.add(entry);
            }
        }
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return entries.iterator();
            }

            @Override
            public void close() {
                // The listing is in memory.
            }
        };
    }

    /// Unlike the default, does not report a file as missing when its server is unreachable.
    @Override
    public boolean exists(Path path, LinkOption... options) {
        try {
            return fileSystemOf(path).exists(toHadoopPath(path));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot access %s: %s".formatted(path, e.getMessage()), e);
        }
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        var _ = fileStatusOf(path);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(
            Path path, Class<A> type, LinkOption... options) throws IOException {
        if (type != BasicFileAttributes.class) {
            throw new UnsupportedOperationException();
        }
        return type.cast(new HadoopAttributes(fileStatusOf(path)));
    }

    @Override
    public String getScheme() {
        return "hadoop";
    }

    @Override
    public boolean isSameFile(Path firstPath, Path secondPath) {
        return firstPath.toUri().equals(secondPath.toUri());
    }

    @Override
    public boolean isHidden(Path path) {
        return false;
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        return null;
    }

    @Override
    public Map<String, Object> readAttributes(
            Path path, String attributeNames, LinkOption... options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void setAttribute(Path path, String name, Object value, LinkOption... options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileStore getFileStore(Path path) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Path getPath(URI uri) {
        throw new UnsupportedOperationException();
    }
}
