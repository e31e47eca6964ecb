package dev.ironwright.cluster.hadoop;

import com.google.common.collect.ImmutableList;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.ProviderMismatchException;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;

/// A path on a [HadoopFileSystem]. An absolute path prints as a fully qualified URL.
///
/// @param segments the elements; Hadoop has already resolved `.` and `..` in a URL
record HadoopPath(
        HadoopFileSystem fileSystem, boolean isAbsolutePath, ImmutableList<String> segments)
        implements Path {

    static HadoopPath requireHadoopPath(Path path) {
        if (path instanceof HadoopPath hadoopPath) {
            return hadoopPath;
        }
        throw new ProviderMismatchException(path.toString());
    }

    org.apache.hadoop.fs.Path toNativeHadoopPath() {
        var rootUri = fileSystem.hadoopFileSystem().getUri();
        return new org.apache.hadoop.fs.Path(
                rootUri.getScheme(), rootUri.getAuthority(), "/" + String.join("/", segments));
    }

    @Override
    public HadoopFileSystem getFileSystem() {
        return fileSystem;
    }

    @Override
    public boolean isAbsolute() {
        return isAbsolutePath;
    }

    @Override
    public @Nullable Path getRoot() {
        return isAbsolutePath ? new HadoopPath(fileSystem, true, ImmutableList.of()) : null;
    }

    @Override
    public @Nullable Path getFileName() {
        return segments.isEmpty() ? null : getName(segments.size() - 1);
    }

    @Override
    public @Nullable Path getParent() {
        return segments.size() > (isAbsolutePath ? 0 : 1)
                ? new HadoopPath(
                        fileSystem, isAbsolutePath, segments.subList(0, segments.size() - 1))
                : null;
    }

    @Override
    public int getNameCount() {
        return segments.size();
    }

    @Override
    public Path getName(int index) {
        return subpath(index, index + 1);
    }

    @Override
    public Path subpath(int beginIndex, int endIndex) {
        return new HadoopPath(fileSystem, false, segments.subList(beginIndex, endIndex));
    }

    @Override
    public boolean startsWith(Path otherPath) {
        int prefixLength = Math.min(otherPath.getNameCount(), segments.size());
        return new HadoopPath(fileSystem, isAbsolutePath, segments.subList(0, prefixLength))
                .equals(otherPath);
    }

    @Override
    public boolean endsWith(Path otherPath) {
        int suffixStart = Math.max(0, segments.size() - otherPath.getNameCount());
        return equals(otherPath) || subpath(suffixStart, segments.size()).equals(otherPath);
    }

    @Override
    public Path normalize() {
        return this;
    }

    @Override
    public Path resolve(Path otherPath) {
        if (otherPath.isAbsolute()) {
            return otherPath;
        }
        var resolvedSegments =
                ImmutableList.<String>builder()
                        .addAll(segments)
                        .addAll(requireHadoopPath(otherPath).segments);
        return new HadoopPath(fileSystem, isAbsolutePath, resolvedSegments.build());
    }

    @Override
    public Path relativize(Path otherPath) {
        throw new UnsupportedOperationException();
    }

    @Override
    public URI toUri() {
        return toNativeHadoopPath().toUri();
    }

    @Override
    public Path toAbsolutePath() {
        return new HadoopPath(fileSystem, true, segments);
    }

    @Override
    public Path toRealPath(LinkOption... options) {
        return toAbsolutePath();
    }

    @Override
    public WatchKey register(
            WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int compareTo(Path otherPath) {
        return toString().compareTo(otherPath.toString());
    }

    @Override
    public String toString() {
        return isAbsolutePath ? toNativeHadoopPath().toString() : String.join("/", segments);
    }
}
