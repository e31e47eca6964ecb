package dev.ironwright.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;

class SharedFoldersTest {

    @Test
    void folderIsFilledUntilOneAttemptSucceeds() throws IOException {
        var key = "a/key: with any characters";
        SharedFolders.Filler failing = folder -> Files.readString(folder.resolve("missing"));
        assertThrows(UncheckedIOException.class, () -> SharedFolders.get(key, failing));

        var filled = SharedFolders.get(key, folder -> Files.writeString(folder.resolve("a"), "b"));
        assertEquals(filled, SharedFolders.get(key, _ -> fail("filled again")));
        assertEquals("b", Files.readString(filled.resolve("a")));
    }
}
