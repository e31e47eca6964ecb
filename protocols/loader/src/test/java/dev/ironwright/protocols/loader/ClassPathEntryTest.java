package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.loader.internal.source.ClassPath;

import org.junit.jupiter.api.Test;
import org.pcollections.PCollection;

import java.util.List;

final class ClassPathEntryTest {

    @Test
    void jarStaysReadableAfterReaderIsInterrupted() {
        var jar = ClassPathEntry.open(ClassPath.codeLocationOf(PCollection.class).orElseThrow());
        assertTrue(jar.fileNamesIn("META-INF").contains("MANIFEST.MF"));
        Thread.currentThread().interrupt();
        var before = jar.read("META-INF", "MANIFEST.MF");
        assertTrue(Thread.interrupted());
        assertTrue(before.text().startsWith("Manifest-Version"));
        assertEquals(before, jar.read("META-INF", "MANIFEST.MF"));
    }

    @Test
    void missingFolderListsNoFiles() {
        assertEquals(
                List.of(),
                ClassPathEntry.open(ClassPath.codeLocationOf(PCollection.class).orElseThrow())
                        .fileNamesIn("no/such"));
        assertEquals(
                List.of(),
                ClassPathEntry.open(ClassPath.codeLocationOf(Protocol.class).orElseThrow())
                        .fileNamesIn("no/such"));
    }
}
