package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

class ModelPlaceTest {

    @TempDir private Path folder;

    @BeforeEach
    void writeFiles() throws IOException {
        Files.createDirectory(folder.resolve("lamp-post"));
        Files.createFile(folder.resolve("Ticket.java"));
    }

    @Test
    void builtInNameTakesPrecedenceOverFolder() {
        assertEquals(Optional.of("lamp-post"), ModelPlace.in(folder, "lamp-post"));
        assertEquals(Optional.of("lamp-post:broken"), ModelPlace.in(folder, "lamp-post:broken"));
        assertEquals(
                Optional.of(folder.resolve("lamp-post").toString()),
                ModelPlace.in(folder, "./lamp-post"));
    }

    @Test
    void fileResolvesToAbsolutePathAndKeepsVariant() {
        var absolutePath = folder.resolve("Ticket.java").toString();
        assertEquals(Optional.of(absolutePath), ModelPlace.in(folder, "Ticket.java"));
        assertEquals(Optional.of(absolutePath + ":bug"), ModelPlace.in(folder, "Ticket.java:bug"));
        assertEquals(Optional.empty(), ModelPlace.in(folder, "Other.java:bug"));
    }

    @Test
    void modelFileMissingAtItsRecordedPathIsFoundNextToTheTraceFile() {
        var trace = folder.resolve("bug.itf.json");
        var absolutePath = folder.resolve("Ticket.java").toString();
        assertEquals(absolutePath, ModelPlace.beside(trace, "Ticket.java"));
        assertEquals(absolutePath + ":bug", ModelPlace.beside(trace, "/elsewhere/Ticket.java:bug"));
        assertEquals("Other.java", ModelPlace.beside(trace, "Other.java"));
    }
}
