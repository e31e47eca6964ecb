package dev.ironwright.runtime.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;

/// A recorded refactoring keeps the code digest, and hides no other change.
class RefactoringsTest {
    private static final String RELEASED =
            """
            class Server { Object run(Server it) { return "reply " + it + Machine.apply(); } }
            class Machine { static String apply() { return "own"; } }
            """;
    private static final String REFACTORED =
            """
            class Server {
                Object run(Server it) { return format(it); }
                String format(Server it) { return "reply " + it + Machine.apply(); }
            }
            class Machine { static String apply() { return "own"; } }
            """;

    @TempDir private static Path folder;
    private static String table;

    @BeforeAll
    static void recordRefactoring() throws Exception {
        table =
                RefactoringTable.between(
                        "shop.Server",
                        compile("shop", RELEASED, ""),
                        compile("shop", REFACTORED, ""));
    }

    private static Path compile(String packageName, String source, String tableText)
            throws IOException {
        var classes = Files.createTempDirectory(folder, "classes");
        var literal = tableText.replace("\\", "\\\\").replace("\n", "\\n");
        var holder =
                "package %s.runtime; public interface EarlierCode { String TABLE = \"%s\"; }"
                        .formatted(packageName, literal);
        var server =
                Files.writeString(
                        classes.resolve("Server.java"), "package " + packageName + ";" + source);
        var earlier = Files.writeString(classes.resolve("EarlierCode.java"), holder);
        var compiler = ToolProvider.findFirst("javac").orElseThrow();
        assertEquals(
                0,
                compiler.run(
                        System.out,
                        System.err,
                        "-cp",
                        classes.toString(),
                        server.toString(),
                        earlier.toString(),
                        "-d",
                        classes.toString()));
        return classes;
    }

    private static String digest(String packageName, String source, String tableText)
            throws Exception {
        URL[] classes = {compile(packageName, source, tableText).toUri().toURL()};
        try (var loader = new URLClassLoader(classes)) {
            return ReleasedDigest.of(loader.loadClass(packageName + ".Server"));
        }
    }

    /// The packages `a` and `lang` also occur in `java/lang/`.
    @ParameterizedTest
    @CsvSource({"shop, own", "com.acme, other", "a, own", "lang, own"})
    void digestStaysForAnyPackageAndMachine(String packageName, String reply) throws Exception {
        assertEquals(
                digest(packageName, RELEASED.replace("own", reply), ""),
                digest(packageName, REFACTORED.replace("own", reply), table));
    }

    @Test
    void fileThatWasKeptFromTheReleaseKeepsTheDigest() throws Exception {
        assertEquals(digest("shop", RELEASED, ""), digest("shop", RELEASED, table));
    }

    @ParameterizedTest
    @CsvSource({
        "own, other",
        "reply, answer",
        "format(it), format(this)",
        "Object run, void added() {} Object run"
    })
    void anyOtherEditChangesTheDigest(String text, String replacement) throws Exception {
        assertNotEquals(
                digest("shop", RELEASED, ""),
                digest("shop", REFACTORED.replace(text, replacement), table));
    }
}
