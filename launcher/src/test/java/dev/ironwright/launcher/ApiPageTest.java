package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Compiles and runs the program at the top of `docs/api.md`.
class ApiPageTest {

    private static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";

    @TempDir private Path folder;

    @Tag("extended")
    @Test
    void programPrintsTheDocumentedVerdict() throws IOException, InterruptedException {
        var page = Files.readString(Path.of("../docs/api.md"));
        var tutorial = Files.readString(Path.of("../docs/getting-started.md"));
        Files.writeString(folder.resolve("Check.java"), between(page, "```java\n", "```"));
        Files.writeString(folder.resolve("Ticket.java"), between(tutorial, "```java\n", "```"));

        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var classPath = System.getProperty("java.class.path");
        var process =
                new ProcessBuilder(java, NATIVE_ACCESS, "-cp", classPath, "Check.java")
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(0, process.waitFor(), output);
        assertEquals(between(page, "Check.java    # ", "\n"), output.strip());
    }

    private static String between(String text, String start, String end) {
        assertTrue(text.contains(start), start);
        int from = text.indexOf(start) + start.length();
        return text.substring(from, text.indexOf(end, from));
    }
}
