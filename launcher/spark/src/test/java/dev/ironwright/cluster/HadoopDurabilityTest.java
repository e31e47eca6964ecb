package dev.ironwright.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.ironwright.cluster.hadoop.HadoopProvider;

import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.CreateFlag;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.FilterFileSystem;
import org.apache.hadoop.fs.Options;
import org.apache.hadoop.fs.permission.FsPermission;
import org.apache.hadoop.util.Progressable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/// Tests syncing and replacing files on a file system other than HDFS.
@Tag("extended")
class HadoopDurabilityTest {

    private static final List<String> OPERATIONS = new ArrayList<>();

    /// Records syncs and deletions. Its streams can sync unless the file is named `object`.
    public static final class RecordingFileSystem extends FilterFileSystem {

        public RecordingFileSystem() {
            super(new MockFileSystem());
        }

        @Override
        public FSDataOutputStream create(
                org.apache.hadoop.fs.Path file,
                FsPermission permission,
                EnumSet<CreateFlag> flags,
                int bufferSize,
                short replication,
                long blockSize,
                Progressable progress,
                Options.ChecksumOpt checksum)
                throws IOException {
            return new FSDataOutputStream(fs.create(file), null) {
                @Override
                public boolean hasCapability(String capability) {
                    return !file.getName().equals("object");
                }

                @Override
                public void hsync() {
                    OPERATIONS.add("sync %s at %d".formatted(file.getName(), getPos()));
                }
            };
        }

        @Override
        public boolean delete(org.apache.hadoop.fs.Path file, boolean isRecursive)
                throws IOException {
            OPERATIONS.add("delete " + file.getName());
            return super.delete(file, isRecursive);
        }
    }

    private Path remoteFolder;

    @BeforeEach
    void mount(@TempDir Path folder) throws IOException {
        var configuration = new Configuration();
        configuration.setClass("fs.mock.impl", RecordingFileSystem.class, FileSystem.class);
        configuration.setBoolean("fs.mock.impl.disable.cache", true);
        remoteFolder = new HadoopProvider(configuration).pathOfUrl(MockFileSystem.url(folder));
        OPERATIONS.clear();
    }

    @Test
    void fileIsSyncedAfterItsLastByteIfTheStreamSupportsIt() throws IOException {
        Files.writeString(remoteFolder.resolve("file"), "abc");
        Files.writeString(remoteFolder.resolve("object"), "abc");
        assertEquals(List.of("sync file at 3"), OPERATIONS);
    }

    @Test
    void moveDeletesTheExistingTargetFileOnlyIfTheContentDiffers() throws IOException {
        var target = Files.writeString(remoteFolder.resolve("level"), "first");
        for (var content : List.of("first", "other")) {
            var source = Files.writeString(remoteFolder.resolve("attempt"), content);
            Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
            assertFalse(Files.exists(source));
            assertEquals(content.equals("other"), OPERATIONS.contains("delete level"));
            try (var reader = Files.newBufferedReader(target)) {
                assertEquals(content, reader.readLine());
            }
        }
    }
}
