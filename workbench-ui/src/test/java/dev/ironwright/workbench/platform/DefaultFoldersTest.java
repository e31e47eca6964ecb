package dev.ironwright.workbench.platform;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class DefaultFoldersTest {

    @Test
    void newProjectGetsNumberedNameWhenFolderExists(@TempDir Path parent) throws IOException {
        assertEquals(parent.resolve("mine"), DefaultFolders.unusedFolder(parent, "mine"));
        Files.createDirectory(parent.resolve("mine"));
        Files.createFile(parent.resolve("mine-2"));
        assertEquals(parent.resolve("mine-3"), DefaultFolders.unusedFolder(parent, "mine"));
    }

    @Tag("integration")
    @Test
    void defaultOutputFolderSkipsAnUnrelatedProjectButReusesAGeneratedOne(@TempDir Path parent)
            throws IOException {
        var taken = Files.createDirectory(parent.resolve("lock-generated"));
        Files.createFile(taken.resolve("pom.xml"));
        var folder = DefaultFolders.generatedCodeFolder(parent, "lock");
        assertEquals(parent.resolve("lock-generated-2"), folder);
        Generator.generate(Loader.load("lock")).writeTo(folder);
        assertEquals(folder, DefaultFolders.generatedCodeFolder(parent, "lock"));
    }

    @Test
    void variantFolderNameContainsNoColon(@TempDir Path parent) {
        assertEquals(
                parent.resolve("lock-never-stops-generated"),
                DefaultFolders.generatedCodeFolder(parent, "lock:never-stops"));
    }

    @Test
    void proposedProjectFolderIsOutsideTheSourceTree(@TempDir Path parent) {
        var sources = parent.resolve("mine/src/main/java/protocol");
        assertEquals(parent, DefaultFolders.folderOutsideSources(sources));
        assertEquals(parent, DefaultFolders.folderOutsideSources(parent));
    }
}
