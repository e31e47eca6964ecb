package dev.ironwright.workbench.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

class FileSettingsTest {

    private final List<String> errors = new ArrayList<>();

    @Test
    void settingsPersistAcrossRestarts(@TempDir Path folder) {
        var file = folder.resolve("deep").resolve("window.properties");
        var settings = new FileSettings(file, errors::add);
        settings.put("theme", "dark");
        settings.putList("recent", List.of("/a b/Ü.java", "c"));
        var next = new FileSettings(file, errors::add);
        assertEquals(Optional.of("dark"), next.get("theme"));
        assertEquals(List.of("/a b/Ü.java", "c"), next.getList("recent"));
        assertEquals(List.of(), errors);
    }

    @Test
    void twoWindowsDoNotOverwriteEachOthersSettings(@TempDir Path folder) {
        var file = folder.resolve("window.properties");
        var first = new FileSettings(file, errors::add);
        var second = new FileSettings(file, errors::add);
        first.put("recent", "One.java");
        second.put("theme", "dark");
        var next = new FileSettings(file, errors::add);
        assertEquals(Optional.of("One.java"), next.get("recent"));
        assertEquals(Optional.of("dark"), next.get("theme"));
    }

    @Test
    void unwritableSettingsFileIsReportedOnce(@TempDir Path folder) throws IOException {
        var occupied = folder.resolve("occupied");
        Files.writeString(occupied, "a file where a folder is wanted");
        var settings = new FileSettings(occupied.resolve("window.properties"), errors::add);
        settings.put("theme", "dark");
        settings.put("theme", "light");
        assertEquals(1, errors.size());
        assertEquals(Optional.of("light"), settings.get("theme"));
    }

    @Test
    void defaultLocationFollowsPlatformConventions() {
        var home = Path.of("/home/ada");
        assertEquals(
                Path.of("/home/ada/.config/ironwright/window.properties"),
                FileSettings.defaultLocation(Map.of(), home, "Linux"));
        assertEquals(
                Path.of("/cfg/ironwright/window.properties"),
                FileSettings.defaultLocation(Map.of("XDG_CONFIG_HOME", "/cfg"), home, "Linux"));
        assertEquals(
                Path.of("/home/ada/Library/Application Support/ironwright/window.properties"),
                FileSettings.defaultLocation(Map.of(), home, "Mac OS X"));
    }
}
