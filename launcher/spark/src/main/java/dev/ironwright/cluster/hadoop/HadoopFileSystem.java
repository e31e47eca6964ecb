package dev.ironwright.cluster.hadoop;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;

import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.List;
import java.util.Set;

/// A view of one Hadoop file system. Hadoop caches and closes the underlying client.
final class HadoopFileSystem extends FileSystem {

    private final HadoopProvider provider;
    private final org.apache.hadoop.fs.FileSystem hadoopFileSystem;

    HadoopFileSystem(HadoopProvider provider, org.apache.hadoop.fs.FileSystem hadoopFileSystem) {
        this.provider = provider;
        this.hadoopFileSystem = hadoopFileSystem;
    }

    org.apache.hadoop.fs.FileSystem hadoopFileSystem() {
        return hadoopFileSystem;
    }

    @Override
    public HadoopProvider provider() {
        return provider;
    }

    @Override
    public Path getPath(String firstSegment, String... moreSegments) {
        var pathSegments =
                Splitter.on('/')
                        .omitEmptyStrings()
                        .split(String.join("/", Lists.asList(firstSegment, moreSegments)));
        return new HadoopPath(
                this, firstSegment.startsWith("/"), ImmutableList.copyOf(pathSegments));
    }

    @Override
    public String getSeparator() {
        return "/";
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        return List.of(getPath("/"));
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        return List.of();
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return Set.of("basic");
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException();
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
        throw new UnsupportedOperationException();
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        throw new UnsupportedOperationException();
    }

    @Override
    public WatchService newWatchService() {
        throw new UnsupportedOperationException();
    }
}
