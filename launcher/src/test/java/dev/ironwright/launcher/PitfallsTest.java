package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Resources;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.operations.check.CheckDocument;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.PortableInstance;
import dev.ironwright.workbench.run.Banner;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Ordinary Java that compiles but could give a misleading verdict.
@Tag("extended")
class PitfallsTest {

    private static final String ASSERT = "assert self.n < 2 : \"never more than 1\";";
    private static final String LAST = "record MayStop";

    @TempDir Path folder;

    /// Copies an example model to the temporary folder with edits, and returns its path.
    ///
    /// @param edits pairs of a text to find and its replacement
    private String model(String name, String... edits) throws IOException {
        var resource = Resources.getResource(getClass(), "pitfalls/" + name + ".java.txt");
        var text = Resources.toString(resource, StandardCharsets.UTF_8);
        for (int i = 0; i < edits.length; i += 2) {
            assertTrue(text.contains(edits[i]), edits[i]);
            text = text.replace(edits[i], edits[i + 1]);
        }
        return Files.writeString(folder.resolve(name + ".java"), text).toString();
    }

    private static String check(String model, String verdict, String... expected) {
        var run = Run.of("check", model, "--workers", "1");
        var text = (run.out() + run.err()).replaceAll("\\s+", " ");
        var actual =
                switch (run.exit()) {
                    case 0 -> "holds";
                    case 12 -> "violated";
                    case 153 -> "crashed";
                    default -> "error";
                };
        assertEquals(verdict, actual, text);
        for (var each : expected) {
            assertTrue(text.contains(each), () -> each + " is missing in: " + text);
        }
        return text;
    }

    /// Checks a model after reloading it as a Spark executor would, and returns the result
    /// summary that the GUI would show.
    private static Banner summary(String model) {
        var loaded = Loader.load(model);
        var local = loaded.model().within(Map.of(), Optional.empty());
        var remote = PortableInstance.of(local).instance();
        var report =
                LivenessChecker.check(
                        remote, Plan.DEFAULT, new Control(), Progress.Listener.SILENT);
        return Banner.of("model", new CheckDocument(report, loaded, false).summaryReport());
    }

    @Test
    void reportsAFailedAssertionWithItsTrace() throws IOException {
        check(model("Asserts"), "error", "never more than 1", "Asserts.java:11", "3 states");
        assertTrue(summary(model("Asserts")).headline().contains("never more than 1"));
        check(model("Asserts", "n < 2", "n < 4"), "holds");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    return new Setup() | assert false : "boom"; return new Setup()
                    Outcome.to(new Node(0)) | { assert false : "boom"; return null; }
                    Node(int n) {} | Node(int n) { Node { assert n < 2 : "boom"; } }
                    Bounds() {} | Bounds() { Bounds { assert false : "boom"; } }
                    return a.state() | assert a.state().n < 2 : "boom"; return a.state()
                    record Bounds | static { assert false : "boom"; } record Bounds
                    Node(0))) | Node(0))).faults(new Faults().crashes(Node.class, 1, n -> { assert false : "boom"; return n; }))
                    Node(0))) | Node(0))).shared(b).where(Node.class, Bounds.class, (n, m) -> { assert false : "boom"; return true; })
                    """)
    void failingAssertStatementInASetupCallbackIsAModelError(String before, String after)
            throws IOException {
        check(model("Asserts", ASSERT, "", before, after), "error", "boom");
    }

    @Test
    void assertStatementsCanKillMutantsButAreNotMutatedThemselves() throws IOException {
        var out = Run.of("mutate", model("Asserts", "n < 2", "n < 4")).out();
        assertTrue(out.contains("AssertionError"), out);
        assertFalse(out.contains("Asserts.java:11"), out);
    }

    @Test
    void checkRejectsAModelThatIgnoresTheResultOfASetupMethod() throws IOException {
        check(model("Builder"), "error", "Builder.java:15", "faults(…) is discarded");
        check(model("Builder", "setup.faults", "setup = setup.faults"), "violated");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "move.send(at.self(), new Ping());",
                "at.hosts().forEach(host -> move.send(host, new Ping()));",
                "Map.of(at.self(), new Ping()).forEach(move::send);",
                "if (self.n == 1) skip(\"no return\");",
                "ping(move, at);",
                "new Faults().drops(1);",
                "Values.plus(Set.of(1), self.n);",
                "Map.of(List.of(1), 2).forEach(Values::append);",
                "dev.ironwright.protocols.history.History.of(1).invoked(0, 1);"
            })
    void checkRejectsAModelThatDiscardsAReturnValueThatMustBeUsed(String statement)
            throws IOException {
        check(withStatement(statement), "error", "Asserts.java:11", "is discarded");
    }

    @Test
    void checkAcceptsAModelThatIgnoresAHarmlessReturnValue() throws IOException {
        var validated = "Objects.requireNonNull(move); valid(move); at.next();";
        assertFalse(check(withStatement(validated), "holds").contains("discarded"));
        check(withStatement("new Setup().symmetric(Node.class);"), "holds", "is discarded");
        check(withStatement("new Ping().copy();"), "holds", "is discarded");
    }

    private String withStatement(String statement) throws IOException {
        var helpers =
                """
                record Ping() implements Message { Ping copy() { return new Ping(); } }
                static Outcome<Node> ping(Outcome.Move<Node> move, Local at) {
                    return move.send(at.self(), new Ping());
                }
                static Outcome<Node> valid(Outcome<Node> it) { assert it != null; return it; }
                static void neverCalled() { new Faults().drops(1); }
                """;
        return model("Asserts", ASSERT, "var move = to(self); " + statement, LAST, helpers + LAST);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "static final Invariant NO = () -> false;",
                "static Invariant no() { return List.of(1)::isEmpty; }",
                "Invariant no = new Invariant() { public boolean holds() { return false; } };",
                "void m() { record No() implements Invariant { public boolean holds() { return"
                        + " false; } } }",
                "HostAction<Node> jump = (self, at) -> Outcome.to(new Node(9));"
            })
    void checkRejectsClaimsAndActionsDeclaredAsLambdasOrLocalClasses(String member)
            throws IOException {
        check(
                model("Asserts", ASSERT, "", LAST, member + LAST),
                "error",
                "Asserts.java:16",
                "is never");
    }

    @Test
    void lambdaUsedAsAHelperInsideAClaimIsAccepted() throws IOException {
        var helper = "Invariant small = () -> a.state().n < 2; return small.holds();";
        check(
                model("Asserts", ASSERT, "", "return a.state().n < 9;", helper),
                "violated",
                "a lambda");
    }

    @Test
    void repeatedFaultDeclarationsAreCombinedWithAWarning() throws IOException {
        check(model("Twice"), "violated", "Twice.java:16: a second .faults");
        assertTrue(summary(model("Twice")).warnings().contains("a second .faults"));
        var second = ".faults(new Faults().drops";
        var replaced = check(model("Twice", second, ".withoutFaults()" + second), "holds");
        assertFalse(replaced.contains("a second"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    .partitions(1).partitions(1, Faults.Partition.ONE_WAY)) | [COMPLETE, ONE_WAY] share
                    .drops(2).drops(1)) | a second .drops
                    ).over(Network.ORDERED) | a second .over
                    ).clocks(2).clocks(1) | a second .clocks
                    """)
    void configuringTheSameSettingTwiceInSetupCausesAWarning(String calls, String warning)
            throws IOException {
        check(model("Twice", ".drops(1))", calls), "violated", warning);
    }

    @Test
    void checkWarnsOnlyIfAClaimReadsDuplicatePacketsAsOne() throws IOException {
        check(model("Window"), "holds", "OneUnderWay saw equal packets");
        assertTrue(summary(model("Window")).warnings().contains("equal packets"));
        assertFalse(check(model("Window", "== 3", "== 1"), "holds").contains("saw equal"));
    }

    @ParameterizedTest
    @CsvSource({
        "ORDERED, 2, violated",
        "ORDERED, 3, holds",
        "UNORDERED, 2, violated",
        "UNORDERED_DUPLICATING, 1, holds"
    })
    void invariantCanCountPacketCopies(String network, int limit, String verdict)
            throws IOException {
        var model =
                model(
                        "Window",
                        "Packets<",
                        "PacketCopies<",
                        "ORDERED",
                        network,
                        "<= 1",
                        "<= " + limit);
        assertFalse(check(model, verdict).contains("saw equal"));
    }

    @ParameterizedTest
    @CsvSource({"on, off", "off, on"})
    void reductionsPreserveViolationsThatCountPacketCopies(
            String symmetry, String partialOrderOption) throws IOException {
        for (int limit = 5; limit <= 6; limit++) {
            var model =
                    model(
                            "Window",
                            "Packets<",
                            "PacketCopies<",
                            "<= 1",
                            "<= " + limit,
                            "Sender.class, 1",
                            "Sender.class, 2",
                            ".over(",
                            ".symmetric(Sender.class).over(");
            var run = Run.of("check", model, "--symmetry", symmetry, "--por", partialOrderOption);
            assertEquals(limit == 6 ? 0 : 12, run.exit(), run::toString);
        }
    }

    @Test
    void linearizabilityIsStillCheckedWhenAClientAbandonsAnOperation() throws IOException {
        check(model("GivesUp"), "holds");
        check(model("GivesUp", "n : s.value", "n : 0"), "violated", "No sequential order explains");
    }
}
