package dev.ironwright.launcher.build;

import static dev.ironwright.launcher.build.Processes.ROOT;
import static dev.ironwright.launcher.build.Processes.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Map;

/// Tests `.ci/cached-build`, which lets the GitHub Action reuse a build.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a shell script")
class CachedBuildTest {

    private static final String BUILD =
            """
            #!/bin/sh
            app=launcher/target/ironwright
            mkdir -p $app/lib $app/javafx $app/maven
            echo built >$app/ironwright.jar
            : >has-built
            """;

    @TempDir Path folder;

    @Test
    void cacheKeyDependsOnlyOnTheContentsOfSources() throws Exception {
        var secondCheckout = download("second");
        write(secondCheckout.resolve("launcher/target/pom.xml"), "output");
        write(secondCheckout.resolve("launcher/src/test/Test.java"), "test");
        var key = cachedBuild(download("first"), "key");
        assertEquals(key, cachedBuild(secondCheckout, "key"));
        write(secondCheckout.resolve("launcher/src/main/Main.java"), "changed");
        assertNotEquals(key, cachedBuild(secondCheckout, "key"));
    }

    @Test
    void secondCheckoutRestoresTheBuildFromTheCacheWithoutRebuilding() throws Exception {
        var cache = folder.resolve("cache").toString();
        var first = download("first");
        cachedBuild(first, cache);
        assertTrue(Files.exists(first.resolve("has-built")));
        var second = download("second");
        cachedBuild(second, cache);
        assertFalse(Files.exists(second.resolve("has-built")));
        var app = second.resolve("launcher/target/ironwright");
        assertEquals("built\n", Files.readString(app.resolve("ironwright.jar")));
        FileTime source = Files.getLastModifiedTime(second.resolve("launcher/src/main/Main.java"));
        assertTrue(Files.getLastModifiedTime(app.resolve("stamp")).compareTo(source) >= 0);
    }

    private Path download(String name) throws IOException {
        var action = folder.resolve(name);
        write(action.resolve("launcher/src/main/Main.java"), "source");
        write(action.resolve("ironwright"), BUILD);
        assertTrue(action.resolve("ironwright").toFile().setExecutable(true));
        Files.copy(
                ROOT.resolve(".ci/cached-build"),
                Files.createDirectory(action.resolve(".ci")).resolve("cached-build"),
                StandardCopyOption.COPY_ATTRIBUTES);
        return action;
    }

    private static String cachedBuild(Path action, String argument) throws Exception {
        return run(action, Map.of(), ".ci/cached-build", argument);
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
