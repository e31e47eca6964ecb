package dev.ironwright.cluster;

import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.RawLocalFileSystem;
import org.apache.hadoop.fs.permission.FsPermission;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;

/// Serves local files at `mock://store/PATH`, with the weakest behavior that Hadoop allows:
/// renaming does not replace a file, and streams never report available bytes.
public final class MockFileSystem extends RawLocalFileSystem {

    static final String SETTING = "spark.hadoop.fs.mock.impl";

    private static final URI ROOT = URI.create("mock://store");

    /// Registers the file system as `spark-submit --conf` would, and returns a folder's URL.
    static String url(Path folder) {
        System.setProperty(SETTING, MockFileSystem.class.getName());
        SparkProvider.useHadoopConfiguration(null); // An earlier test may have cached one.
        return ROOT + folder.toUri().getPath();
    }

    @Override
    public URI getUri() {
        return ROOT;
    }

    @Override
    public boolean rename(org.apache.hadoop.fs.Path from, org.apache.hadoop.fs.Path to)
            throws IOException {
        return !exists(to) && super.rename(from, to);
    }

    @Override
    public FSDataInputStream open(org.apache.hadoop.fs.Path file, int buffer) throws IOException {
        return new FSDataInputStream(super.open(file, buffer)) {
            @Override
            public int available() {
                return 0;
            }
        };
    }

    @Override
    public void setPermission(org.apache.hadoop.fs.Path file, FsPermission permission) {
        // Without its native library, Hadoop would start a process for each file.
    }
}
