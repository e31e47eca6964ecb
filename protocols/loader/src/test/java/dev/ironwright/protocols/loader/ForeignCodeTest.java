package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

class ForeignCodeTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Shared implements Protocol<Shared.Bounds> {
                record Bounds(@Default("FAST") Mode mode) {}
                enum Mode { FAST; %s }
                record Node(int count) implements Copyable<Node> {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(0)));
                }
                record Count() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        return to(self.with(Node::count, 1));
                    }
                }
            }
            """;

    @TempDir private Path folder;

    @Test
    void staticInitializerDoesNotRun() throws IOException {
        var marker = folder.resolve("marker");
        Files.writeString(
                Files.createDirectory(folder.resolve("util")).resolve("Log.java"),
                """
                package util;
                public class Log {
                    public static void started() {
                        try { new java.io.File("%s").createNewFile(); } catch (Exception e) {}
                    }
                }
                """
                        .formatted(marker.toString().replace('\\', '/')));
        var model = write("static { util.Log.started(); }");
        assertTrue(rejectionOf(model, List.of()).contains("Log.java:4 uses new File"));
        assertFalse(Files.exists(marker));
        var _ = Loader.load(model).model().within(Map.of(), Optional.empty());
        assertTrue(Files.exists(marker));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    static void f() { System.out.println(); }                    | System.out
                    static Object f() throws Exception { return Class.forName("Shared"); } | Class.forName
                    static java.util.function.LongSupplier f() { return System::nanoTime; } | System.nanoTime
                    static Object f() { return com.google.common.io.ByteSource.empty(); } | ByteSource.empty
                    static double f() { return Math.random(); }                  | Math.random
                    static void main() {} static void f() { main(); }            | Mode.main
                    interface Sink extends java.io.Flushable {}                  | Flushable
                    """)
    void codeThatIsNotKnownToBePureNeedsConsent(String member, String use) throws IOException {
        var message = rejectionOf(write(member), List.of());
        assertTrue(message.contains(use), message);
    }

    @Test
    void pureModelWithAMainMethodLoads() throws IOException {
        var model = write("public static void main(String[] all) { System.out.println(); }");
        assertEquals("shared", load(model, List.of()).name());
    }

    @Test
    void variantCannotHideTheCodeOfItsOriginal() throws IOException {
        var model = write("static long f() { return System.nanoTime(); }");
        Files.writeString(
                folder.resolve("Shared.quiet.variant"),
                """
                Reads no clock.

                - enum Mode { FAST; static long f() { return System.nanoTime(); } }
                + enum Mode { FAST }
                """);
        assertEquals("shared:quiet", Loader.load(model + ":quiet").name());
        assertTrue(rejectionOf(model + ":quiet", List.of()).contains("System.nanoTime"));
    }

    @Test
    void compiledCodeNeedsConsent() throws IOException {
        var model = write("");
        var jar = folder.resolve("shared.jar");
        try (var out = Files.newOutputStream(jar)) {
            ModelJar.write(Loader.sources(model).files(), out);
        }
        assertTrue(rejectionOf(jar.toString(), List.of()).endsWith("it is a jar"));
        assertTrue(rejectionOf(model, List.of(jar)).endsWith("compiled code from " + jar));
    }

    private String write(String member) throws IOException {
        var text = MODEL.replace("%s", member);
        return Files.writeString(folder.resolve("Shared.java"), text).toString();
    }

    private static Loaded load(String model, List<Path> libraries) {
        return ForeignCode.excluding(model, libraries, () -> Loader.load(model, libraries));
    }

    private static String rejectionOf(String model, List<Path> libraries) {
        return assertThrows(ForeignCode.ConsentException.class, () -> load(model, libraries))
                .getMessage();
    }
}
