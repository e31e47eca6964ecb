package dev.ironwright.grader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class SandboxTest {

    @TempDir private Path folder;

    @Test
    void missingSandboxProgramLeavesTheCommandUnchanged() {
        var sandbox = Sandbox.probe("no-such-program");
        assertFalse(sandbox.isAvailable());
        assertEquals(List.of("java"), sandbox.wrapCommand(folder, List.of("java")));
    }

    @Test
    void sandboxedProcessCanWriteOnlyToItsOwnFolder() throws IOException, InterruptedException {
        var sandbox = Sandbox.find();
        var problem = "bubblewrap is not installed, or may not create namespaces";
        if ("required".equals(System.getProperty("tests.sandbox"))) {
            assertTrue(sandbox.isAvailable(), problem);
        }
        assumeTrue(sandbox.isAvailable(), problem);
        var writableFolder = Files.createDirectory(folder.resolve("own"));
        var process =
                new ProcessBuilder(
                                sandbox.wrapCommand(
                                        writableFolder,
                                        List.of("sh", "-c", "echo 1 > in; echo 1 > ../out")))
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        assertTrue(process.waitFor() != 0);
        assertTrue(Files.exists(writableFolder.resolve("in")));
        assertFalse(Files.exists(folder.resolve("out")));
    }
}
