package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

@Tag("extended")
@EnabledOnOs(OS.LINUX)
class NoDisplayTest {

    @TempDir Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"png", "pdf"})
    void pictureIsSavedAlthoughTheDisplayHasGone(String extension) throws Exception {
        var picture = folder.resolve("host." + extension);
        var run =
                CommandProcess.of(
                                List.of("env", "DISPLAY=" + folder.resolve("gone") + ":0"),
                                List.of("states", "lock", "--save-as", picture.toString()))
                        .run();
        assertEquals(0, run.exit(), run::out);
        assertTrue(Files.size(picture) > 0);
    }
}
