package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.disk.DirectoryInstaller;
import dev.ironwright.runtime.disk.FolderDisk;
import dev.ironwright.runtime.internal.io.PrivateFiles;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;

class PrivateFilesTest {

    @TempDir private Path folder;

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void dataDirectoriesAndStepLogsArePrivate() throws Exception {
        var code = new EchoCode();
        try (var cluster =
                        new LocalCluster(
                                code,
                                2,
                                Optional.of(folder.resolve("data")),
                                _ -> Optional.empty());
                var client = Client.connect(code, cluster.configuration())) {
            assertEquals(3, client.ask(new byte[3], LocalCluster.TIMEOUT).length);
        }
        try (var installer = new DirectoryInstaller()) {
            installer.prepare(List.of(folder.resolve("restored/replica0")), FolderDisk::open);
            installer.install(List.of(new DirectoryInstaller.Contents(7, Map.of(), new byte[1])));
        }
        try (var log = StepLog.open(folder.resolve("steps"), "echo", new HostName("replica", 0))) {
            log.begins("bounds", "state");
        }
        var held = new HeldLogLines(folder.resolve("steps/replica0" + StepLog.ENDING));
        held.add(new byte[1]);
        held.stage(1, 0);
        try (var walk = Files.walk(folder)) {
            var paths = walk.skip(1).toList();
            for (var name :
                    List.of("identity", "journal-", "snapshot-", "committed", StepLog.ENDING)) {
                assertTrue(paths.toString().contains(name), name);
            }
            for (var path : paths) {
                assertEquals(
                        Files.isDirectory(path) ? "rwx------" : "rw-------",
                        permissions(path),
                        path::toString);
            }
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void existingDirectoryKeepsItsPermissions() throws IOException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-x---"));
        FolderDisk.open(folder).close();
        assertEquals("rwxr-x---", permissions(folder));
    }

    @Test
    void fileSystemWithoutPosixPermissionsIsWritten() throws IOException {
        try (var zip =
                FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", "true"))) {
            assertFalse(zip.supportedFileAttributeViews().contains("posix"));
            PrivateFiles.createDirectories(zip.getPath("/a/b"));
            var path = zip.getPath("/a/b/c");
            try (var file =
                    PrivateFiles.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.allocate(3));
            }
            assertEquals(3, Files.size(path));
        }
    }

    private static String permissions(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
