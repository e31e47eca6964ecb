package dev.ironwright.protocols.generator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.Loaded;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

class GeneratorTest {

    @Test
    void generatedHostMatchesGoldenFile() {
        var project = GeneratedModels.of("LockService");
        assertEquals(Models.text("golden/Host.txt"), text(project, "lockservice/Host.java"));
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(strings = {"LockService", "Shapes", "States", "Letters", "Raft", "Gossip"})
    void generatedCodeMatchesModelOnReachableInputs(String name) {
        var loaded = Models.load(name);
        var instance = Models.instance(loaded);
        var cells = ReachableCells.cells(instance, 6_000);
        var checked = Conformance.check(loaded, GeneratedModels.of(name), cells, instance);
        assertTrue(checked.passed(), checked::toString);
        var counts = ((Conformance.Same) checked).counts();
        assertEquals(cells.size(), counts.cells());
        assertEquals(instance.hosts().size(), counts.starts());
        assertTrue(counts.messages() > 0);
    }

    @Tag("integration")
    @Test
    void helperMethodsMentionedOnlyInCommentsAreNotGenerated() {
        var comment = "/// The holder hands";
        var misleading = "/// become(x) snapshot() perform(y)";
        var model = Models.text("models/LockService.java").replace(comment, misleading);
        var project = Generator.generate(Models.of("LockService.java", model));
        assertEquals(
                Models.text("golden/Host.txt").replace(comment, misleading),
                text(project, "lockservice/Host.java"));
    }

    @Test
    void addingPictureToModelDoesNotChangeGeneratedCode() {
        var text = Models.text("models/LockService.java").strip();
        var withPicture =
                text.substring(0, text.length() - 1)
                        + """
                            public record HostPicture(At<Host> host) implements Picture {
                                public Shape shape() { return circle(host.id()).colour(Colour.GREEN); }
                            }
                        }
                        """;
        assertEquals(
                GeneratedModels.of("LockService").files().stream()
                        .filter(file -> !file.path().endsWith(".md"))
                        .toList(),
                Generator.generate(Models.of("LockService.java", withPicture)).files().stream()
                        .filter(file -> !file.path().endsWith(".md"))
                        .toList());
    }

    @Test
    void recordedLineRangeOfEachActionCoversItsMethod() {
        var loaded = Models.load("Shapes");
        var project = GeneratedModels.of("Shapes");
        for (var action : loaded.model().actions()) {
            var location = project.actions().get(action.name());
            var lines = project.file(location.path()).orElseThrow().text().lines().toList();
            var first = lines.get(location.firstLine() - 1);
            assertTrue(first.strip().startsWith("///"), () -> action.name() + ": " + first);
            assertEquals("    }", lines.get(location.lastLine() - 1));
            var method =
                    String.join("\n", lines.subList(location.firstLine(), location.lastLine()));
            assertTrue(method.contains("public Step " + location.method() + "("), method);
        }
    }

    @Test
    void actionOnSharedVariablesIsRejectedAndNamedInError() {
        var model =
                """
                import dev.ironwright.protocols.*;

                public final class Board implements Protocol<Board.Bounds> {
                    public record Bounds() {}
                    public record Writer(int written) {}
                    public record Text(int length) {}

                    public Setup setup(Bounds bounds) {
                        return new Setup()
                                .hosts(Writer.class, 1, at -> Outcome.to(new Writer(0)))
                                .shared(new Text(0));
                    }

                    public record Write() implements HostSharedAction<Writer, Text> {
                        public Outcome<Writer> step(Writer self, Text text, Local at) {
                            if (text.length() > 2) return skip("is full");
                            return to(self).write(new Text(text.length() + 1));
                        }
                    }
                }
                """;
        var rejection =
                assertThrows(
                        GenerationException.class,
                        () -> Generator.generate(Models.of("Board.java", model)));
        assertTrue(rejection.getMessage().contains("action Write"), rejection::getMessage);
        assertTrue(rejection.getMessage().contains("uses shared variables"), rejection::getMessage);
    }

    @Test
    void pairActionIsRejectedAndNamedInError() {
        var model =
                """
                import dev.ironwright.protocols.*;

                public final class Gossip implements Protocol<Gossip.Bounds> {
                    public record Bounds() {}
                    public record Node(int seen) {}

                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Node.class, 2, at -> Outcome.to(new Node(at.index())));
                    }

                    public record Merge() implements PairAction<Node, Node> {
                        public Outcome<Node> step(Node self, At<Node> other, Local at) {
                            return to(other.state()).write(other.state());
                        }
                    }
                }
                """;
        var rejection =
                assertThrows(
                        GenerationException.class,
                        () -> Generator.generate(Models.of("Gossip.java", model)));
        assertTrue(rejection.getMessage().contains("action Merge"), rejection::getMessage);
    }

    @Test
    void codeThatOnlyJavacParsesIsRejectedWithItsLineNumber() {
        var model =
                Models.text("models/LockService.java")
                        .replace(
                                "if (!self.held)",
                                "int non = 2, sealed = 1, one = non-sealed;\n"
                                        + "            if (!self.held)");
        var rejection =
                assertThrows(
                        GenerationException.class,
                        () -> Generator.generate(Models.of("LockService.java", model)));
        assertTrue(rejection.getMessage().contains("(line 38,col "), rejection::getMessage);
    }

    @Tag("integration")
    @Test
    void generatedProjectDependsOnlyOnItsBundledRuntime() {
        var project = GeneratedModels.of("States").withRuntime();
        var others = Pattern.compile("dev\\.ironwright\\.(?!runtime\\b)");
        for (var file : project.files()) {
            assertFalse(others.matcher(file.text()).find(), file::path);
        }
        assertTrue(project.file("src/main/runtime/dev/ironwright/runtime/Server.java").isPresent());
    }

    @Test
    void generatedReadmeListsTheCheckedBoundsStateCountAndCheckCommand() {
        var project = GeneratedModels.of("LockService");
        assertTrue(GeneratedModels.readme(project).contains("without checking its model"));
        var checked =
                project.checked(
                        new Evidence(
                                "./ironwright check lock-service --set hosts=2",
                                Map.of("hosts", "2"),
                                "holds",
                                1234,
                                56));
        assertFalse(GeneratedModels.readme(checked).contains("without checking its model"));
        assertTrue(GeneratedModels.readme(checked).contains("`hosts=2`"));
        assertTrue(GeneratedModels.readme(checked).contains("1,234 distinct states"));
        assertTrue(GeneratedModels.readme(checked).contains("all 56 host steps"));
        assertTrue(
                GeneratedModels.readme(checked)
                        .contains("./ironwright check lock-service --set hosts=2"));
        assertTrue(GeneratedModels.readme(checked).contains("## Assumptions and limits"));
    }

    @Test
    void modelWithoutSourceIsRejected() {
        var lock = Models.load("LockService");
        var others = Models.load("Shapes").sources();
        var withoutSource = new Loaded("lock", lock.model(), others, lock.variant(), List.of());
        var rejection =
                assertThrows(GenerationException.class, () -> Generator.generate(withoutSource));
        assertTrue(
                rejection.getMessage().contains("cannot find the source"), rejection::getMessage);
    }

    private static String text(GeneratedProject project, String file) {
        return project.file("src/main/java/" + file).orElseThrow().text();
    }
}
