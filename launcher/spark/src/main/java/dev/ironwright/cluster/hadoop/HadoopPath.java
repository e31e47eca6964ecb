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
/// @param names the elements; Hadoop has already resolved `.` and `..` in a URL
record HadoopPath(HadoopFileSystem system, boolean absolute, ImmutableList<String> names)
        implements Path {

    static HadoopPath of(Path path) {
        if (path instanceof HadoopPath hadoop) {
            return hadoop;
        }
        throw new ProviderMismatchException(path.toString());
    }

    org.apache.hadoop.fs.Path toHadoop() {
        var root = system.files().getUri();
        return new org.apache.hadoop.fs.Path(
                root.getScheme(), root.getAuthority(), "/" + String.join("/", names));
    }

    @Override
    public HadoopFileSystem getFileSystem() {
        return system;
    }

    @Override
    public boolean isAbsolute() {
        return absolute;
    }

    @Override
    public @Nullable Path getRoot() {
        return absolute ? new HadoopPath(system, true, ImmutableList.of()) : null;
    }

    @Override
    public @Nullable Path getFileName() {
        return names.isEmpty() ? null : getName(names.size() - 1);
    }

    @Override
    public @Nullable Path getParent() {
        return names.size() > (absolute ? 0 : 1)
                ? new HadoopPath(system, absolute, names.subList(0, names.size() - 1))
                : null;
    }

    @Override
    public int getNameCount() {
        return names.size();
    }

    @Override
    public Path getName(int index) {
        return subpath(index, index + 1);
    }

    @Override
    public Path subpath(int begin, int end) {
        return new HadoopPath(system, false, names.subList(begin, end));
    }

    @Override
    public boolean startsWith(Path other) {
        int count = Math.min(other.getNameCount(), names.size());
        return new HadoopPath(system, absolute, names.subList(0, count)).equals(other);
    }

    @Override
    public boolean endsWith(Path other) {
        int suffixStart = Math.max(0, names.size() - other.getNameCount());
        return equals(other) || subpath(suffixStart, names.size()).equals(other);
    }

    @Override
    public Path normalize() {
        return this;
    }

    @Override
    public Path resolve(Path other) {
        if (other.isAbsolute()) {
            return other;
        }
        var resolvedNames = ImmutableList.<String>builder().addAll(names).addAll(of(other).names);
        return new HadoopPath(system, absolute, resolvedNames.build());
    }

    @Override
    public Path relativize(Path other) {
        throw new UnsupportedOperationException();
    }

    @Override
    public URI toUri() {
        return toHadoop().toUri();
    }

    @Override
    public Path toAbsolutePath() {
        return new HadoopPath(system, true, names);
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
    public int compareTo(Path other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return absolute ? toHadoop().toString() : String.join("/", names);
    }
}
