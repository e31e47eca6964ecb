package dev.ironwright.launcher;

import static dev.ironwright.launcher.ModelVersions.assertContains;
import static dev.ironwright.launcher.ModelVersions.assertRejectedWithoutChanges;
import static dev.ironwright.launcher.ModelVersions.compile;
import static dev.ironwright.launcher.ModelVersions.edited;
import static dev.ironwright.launcher.ModelVersions.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ironwright.protocols.generator.GenerationException;
import dev.ironwright.reports.Version;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.Server;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Tests that servers begin only in states that their model allows.
@Tag("integration")
class StateConditionsTest {

    private static final String SHELF =
            """
            import static dev.ironwright.protocols.Values.*;

            import dev.ironwright.protocols.*;
            import java.util.List;

            public final class Shelf implements Protocol<Shelf.Bounds> {
                record Bounds(@Default("2") int nodes, @Default("2") int most) {}

                record Node(List<Integer> items) {
                    static final int FIRST = 1000;
                    enum Kind { EMPTY, USED }
                    Kind kind() { return items.isEmpty() ? Kind.EMPTY : Kind.USED; }
                    int next() { return FIRST + items.size(); }
                }

                record Ping() implements Message {}

                @Override
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, bounds.nodes(), _ -> Outcome.to(new Node(List.of())));
                }

                record Add(Bounds bounds) implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        if (self.items.size() >= bounds.most()) return skip("full");
                        return to(new Node(append(self.items, 1000 + self.items.size())));
                    }
                }

                record Hear() implements Receive<Node, Ping> {
                    public Outcome<Node> step(Node self, Packet<Ping> in, Local at) { return stay(); }
                }
                // claims
            }
            """;

    private static final String CLAIMS =
            """
            record Range(int low, int high) {}

            static Range rangeOf(At<Node> node) { return new Range(Node.FIRST, node.state().next()); }

            record Dense(At<Node> node, Bounds bounds) implements Conjunction {
                public List<Part> parts() {
                    var state = node.state();
                    return List.of(
                            part("bounded", state.items.size() <= bounds.most()),
                            implies("dense", state.kind() == Node.Kind.USED, this::isDense));
                }

                private boolean isDense() {
                    Integer last = rangeOf(node).high() - 1;
                    return node.state().items.getLast() == last && filter(node.state().items, it -> it < 0).isEmpty();
                }
            }

            record Counted(At<Node> node) implements Invariant {
                public boolean holds() { return node.state().count == node.state().items.size(); }
            }

            record Listed(At<Node> node) implements Invariant {
                public boolean holds() { return new Hosts<>(List.of(node)).size() == 1; }
            }
            """;

    @TempDir private Path folder;

    private HostCode code(String source) throws IOException {
        return compile(project(source), folder);
    }

    private static String counting(String defaultCount, String claims) {
        return edited(
                SHELF,
                "Node(List<Integer> items)",
                "Node(@Default(\"%s\") int count, List<Integer> items)".formatted(defaultCount),
                "new Node(List.of())",
                "new Node(0, List.of())",
                "new Node(append",
                "new Node(self.count + 1, append",
                "// claims",
                claims);
    }

    @Test
    void convertedStateMustSatisfyTheClaimsAboutItsHost() throws IOException {
        var data = folder.resolve("data");
        try (var cluster = new SteppedCluster(data, code(SHELF), 1)) {
            cluster.start(code(SHELF), Map.of());
            cluster.stop();
            var wrong = code(counting("0", CLAIMS));
            assertRejectedWithoutChanges(
                    "would violate the claim Counted", data, () -> cluster.start(wrong, Map.of()));
            var right = code(counting("2", CLAIMS));
            cluster.start(right, Map.of());
            assertEquals(List.of("2"), cluster.field("count"));
            assertEquals(code(counting("2", "")).codeDigest(), right.codeDigest());
        }
        var file =
                project(counting("2", CLAIMS))
                        .file("src/main/java/shelf/ConvertedStateClaims.java");
        assertContains("new String[] {\"Listed\"}", file.orElseThrow().text());
    }

    @Test
    void forcedStartAcceptsAViolation() throws IOException {
        var data = folder.resolve("data");
        var first = code(SHELF);
        try (var cluster = new SteppedCluster(data, first, 1)) {
            cluster.start(first, Map.of());
            cluster.stop();
            Files.createFile(data.resolve("node0/force-recovery"));
            cluster.start(code(counting("7", CLAIMS)), Map.of());
            assertEquals(List.of("7"), cluster.field("count"));
        }
    }

    private static String choosing(String where) {
        return edited(
                SHELF,
                "_ -> Outcome.to(new Node(List.of())))",
                "_ -> Outcome.oneOf(map(List.of(1, 2, 3, 4), it -> Outcome.to(new Node(List.of(it,"
                        + " it)))))) "
                        + where);
    }

    @Test
    void serversChooseTheirInitialStatesTogether() throws IOException {
        var code =
                code(
                        choosing(
                                ".where(Node.class, (a, b) -> a.state().items.getFirst() >"
                                    + " b.state().items.getFirst()).where(Node.class, Node.class,"
                                    + " (a, _) -> a.items.size() == bounds.most())"));
        var expected = List.of("[4, 4]", "[3, 3]", "[2, 2]", "[1, 1]");
        try (var cluster = new SteppedCluster(folder.resolve("data"), code, 4)) {
            cluster.start(code, Map.of());
            assertEquals(expected, cluster.field("items"));
            cluster.kill();
            cluster.start(code, Map.of());
            assertEquals(expected, cluster.field("items"));
        }
        try (var cluster = new SteppedCluster(folder.resolve("larger"), code, 5)) {
            assertContains(
                    "found no initial states",
                    assertThrows(IOException.class, () -> cluster.start(code, Map.of()))
                            .getMessage());
        }
    }

    @Test
    void conditionThatServersCannotEvaluateIsRejected() {
        var source =
                edited(
                        choosing(
                                ".where(Node.class, Node.class, (a, b) -> a.items.getFirst() <"
                                        + " limit)"),
                        "return new Setup()",
                        "int limit = bounds.most(); return new Setup()");
        assertContains(
                "reads the variable limit",
                assertThrows(GenerationException.class, () -> project(source)).getMessage());
    }

    @Test
    void runtimeNamesThisRelease() {
        assertEquals(Version.NUMBER, Server.RELEASE);
    }
}
