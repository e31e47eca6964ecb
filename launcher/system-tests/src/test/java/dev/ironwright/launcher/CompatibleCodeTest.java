package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.GenerationException;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.internal.host.CodeDigest;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/// Restarts crashed servers with code that names its predecessor in `@CompatibleCode`.
@Tag("integration")
class CompatibleCodeTest {

    private static final String MODEL_TEMPLATE =
            """
            import dev.ironwright.protocols.*;
            ANNOTATION
            public class Sum implements Protocol<Sum.Bounds> {
                record Bounds() {}
                record Adder(long total) {}
                record Client() {}
                record Request(long number, String text) implements Message {}
                record Reply(long number, String text) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup()
                        .hosts(Adder.class, 1, _ -> Outcome.to(new Adder(0)))
                        .hosts(Client.class, 1, _ -> Outcome.to(new Client()))
                        .clients(Client.class, Request.class, Reply.class);
                }
                record Add() implements Receive<Adder, Request> {
                    public Outcome<Adder> step(Adder self, Packet<Request> in, Local at) {
                        long amount = Long.parseLong(in.message().text());
                        long sum = EXPRESSION;
                        return to(new Adder(sum)).send(in.source(), new Reply(in.message().number(), "" + sum));
                    }
                }
            }
            """;

    private static final String ORIGINAL_SUM = "self.total() + amount";
    private static final String REFACTORED_SUM = "amount + self.total()";
    private static final String WRONG_SUM = "self.total() - amount";

    @TempDir private static Path cache;
    @TempDir private Path folder;

    private static HostCode compile(String annotation, String sumExpression) throws IOException {
        var source =
                MODEL_TEMPLATE
                        .replace("ANNOTATION", annotation)
                        .replace("EXPRESSION", sumExpression);
        var file = Files.writeString(cache.resolve("Sum.java"), source);
        return GeneratedServers.cached(Loader.load(file.toString()), cache).code();
    }

    /// Returns the annotation that declares this version compatible with the original.
    private static String declarationFor(String sumExpression) throws IOException {
        return "@CompatibleCode(current = \"%s\", earlier = \"%s\")"
                .formatted(
                        compile("", sumExpression).codeDigest(),
                        compile("", ORIGINAL_SUM).codeDigest());
    }

    private SteppedCluster crashedOriginalCluster(int size) throws IOException {
        var originalCode = compile("", ORIGINAL_SUM);
        var cluster = new SteppedCluster(folder, originalCode, size);
        cluster.start(originalCode, Map.of());
        assertEquals("5", cluster.ask("5"));
        cluster.kill();
        return cluster;
    }

    private Map<Path, String> storedBytesByFile() throws IOException {
        var bytesByFile = new TreeMap<Path, String>();
        try (var files = Files.list(folder.resolve("adder0"))) {
            for (var file : files.toList()) {
                bytesByFile.put(file, HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return bytesByFile;
    }

    private void assertRejectedWithoutChanges(SteppedCluster cluster, HostCode code, String reason)
            throws IOException {
        var originalFiles = storedBytesByFile();
        var message =
                assertThrows(IOException.class, () -> cluster.start(code, Map.of())).getMessage();
        assertTrue(message.contains(reason), message);
        assertEquals(originalFiles, storedBytesByFile());
    }

    @Test
    void refactoredCodeReplaysTheJournalOnlyIfDeclaredCompatible() throws IOException {
        try (var cluster = crashedOriginalCluster(1)) {
            assertRejectedWithoutChanges(cluster, compile("", REFACTORED_SUM), "@CompatibleCode");
            var declaredCode = compile(declarationFor(REFACTORED_SUM), REFACTORED_SUM);
            cluster.start(declaredCode, Map.of());
            assertEquals("7", cluster.ask("2"));
            cluster.kill();
            assertRejectedWithoutChanges(cluster, compile("", ORIGINAL_SUM), "code has changed");
            cluster.start(declaredCode, Map.of());
            assertEquals("8", cluster.ask("1"));
        }
    }

    @Test
    void declarationMayNameTheDigestsOfTheModelAlone() throws IOException {
        var earlier = CodeDigest.of(compile("", ORIGINAL_SUM)).orElseThrow();
        var current = CodeDigest.of(compile("", REFACTORED_SUM)).orElseThrow();
        assertEquals(earlier.machine(), current.machine());
        var declaration =
                "@CompatibleCode(current = \"%s\", earlier = \"%s\")"
                        .formatted(current.model(), earlier.model());
        try (var cluster = crashedOriginalCluster(1)) {
            assertRejectedWithoutChanges(
                    cluster,
                    compile("", REFACTORED_SUM),
                    "Only the model has changed (its digest is %s, was %s)."
                            .formatted(current.model(), earlier.model()));
            assertRejectedWithoutChanges(
                    cluster,
                    compile(declaration, "amount + self.total() + 0 * amount"),
                    "code has changed");
            cluster.start(compile(declaration, REFACTORED_SUM), Map.of());
            assertEquals("7", cluster.ask("2"));
        }
    }

    @Test
    void falseDeclarationIsRejectedAndTheOriginalCodeStillRecovers() throws IOException {
        try (var cluster = crashedOriginalCluster(1)) {
            assertRejectedWithoutChanges(
                    cluster, compile(declarationFor(WRONG_SUM), WRONG_SUM), "does not behave like");
            cluster.start(compile("", ORIGINAL_SUM), Map.of());
            assertEquals("7", cluster.ask("2"));
        }
    }

    /// The journal would not reveal this edit, because it contains no large amount.
    @Test
    void editedCodeDoesNotInheritTheDeclaration() throws IOException {
        try (var cluster = crashedOriginalCluster(1)) {
            var editedCode =
                    compile(declarationFor(REFACTORED_SUM), "Math.min(amount, 99) + self.total()");
            assertRejectedWithoutChanges(cluster, editedCode, "applies only to digest");
        }
    }

    @Test
    void compatibleCodeIsRejectedAsAPeerOfTheEarlierCode() throws IOException {
        var originalCode = compile("", ORIGINAL_SUM);
        var declaredCode = compile(declarationFor(REFACTORED_SUM), REFACTORED_SUM);
        assertNotEquals(originalCode.codeDigest(), declaredCode.codeDigest());
        try (var cluster = crashedOriginalCluster(2)) {
            cluster.start(originalCode, Map.of());
            cluster.stop(1);
            cluster.start(declaredCode, Map.of());
            assertTrue(cluster.reports().contains("is rejected: its code"), cluster.reports());
        }
    }

    @Test
    void malformedDigestIsReportedWhenGenerating() {
        var annotation = "@CompatibleCode(current = \"0123456789abcdef\", earlier = \"v1\")";
        var error =
                assertThrows(GenerationException.class, () -> compile(annotation, ORIGINAL_SUM));
        assertTrue(error.getMessage().contains("\"v1\", which is not a code digest"));
    }
}
