package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.Checker;
import dev.ironwright.launcher.json.Schemas;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.reports.suspects.Suspect;
import dev.ironwright.reports.suspects.Suspects;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.OverviewText;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/// Tests when commands search for suspects, and how they show them.
class SuspectsReportTest {

    private static final String BUG = "lock:keeps-the-lock";
    private static final Pattern MARKED_ROW = Pattern.compile("(?m)^ \\*[|!] *(\\d+)  ");

    private static final String COUNTER =
            """
            import dev.ironwright.protocols.*;

            public class Counter implements Protocol<Counter.Bounds> {
                record Bounds() {}

                record Node(int count) {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(0))).mayStop();
                }

                record Count() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        if (self.count >= 31) return skip("is done");
                        return to(new Node(self.count + 1));
                    }
                }

                record Small(At<Node> node) implements Invariant {
                    public boolean holds() {
                        return node.state().count < 30;
                    }
                }
            }
            """;

    @TempDir private Path folder;

    private static List<String> markedSteps(String output) {
        return MARKED_ROW.matcher(output).results().map(it -> it.group(1)).toList();
    }

    /// Runs a command as a user would, without `IRONWRIGHT_NO_EXPLAIN`.
    private static String outputOf(String... arguments) {
        return ExplainedViolationTest.run(Map.of(), arguments).getLast();
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "simulate"})
    void suspectsFollowTheFlushedVerdict(String command) {
        var snapshots =
                ExplainedViolationTest.run(Map.of(), command, BUG, "--property", "MutualExclusion");
        var output = snapshots.getLast();
        int start = output.indexOf("\nSuspects for MutualExclusion");
        assertTrue(start > output.indexOf("Violated: "), output);
        assertTrue(snapshots.contains(output.substring(0, start)), output);

        var suspects = output.substring(start);
        assertEquals(markedSteps(output), markedSteps(suspects));
        assertTrue(
                markedSteps(suspects).contains("2") && markedSteps(suspects).size() <= 3, output);
        assertTrue(
                Pattern.compile("└ Lock.java:\\d+: No violation remains if Grant ")
                        .matcher(suspects)
                        .find(),
                output);
        assertTrue(suspects.contains("ran on the complete graph"), output);
        assertFalse(Pattern.compile("cause|fix").matcher(suspects).find(), output);
    }

    @Test
    void scriptsPayNothingUnlessTheyAsk() {
        assertFalse(Run.of("check", BUG).out().contains("uspect"));
        assertFalse(outputOf("check", BUG, "--suspects", "off").contains("uspect"));
        assertFalse(outputOf("check", BUG, "--format", "json").contains("\"suspects\""));
        var expecting =
                ExplainedViolationTest.run(0, Map.of(), "check", BUG, "--expect", "violated");
        assertFalse(expecting.getLast().contains("uspect"));

        var asking = Run.of("check", BUG, "--expect", "violated", "--suspects", "on");
        assertEquals(0, asking.exit());
        assertFalse(markedSteps(asking.out()).isEmpty(), asking::out);
    }

    @Test
    void optionIsValidatedBeforeTheSearch() {
        for (var run :
                List.of(
                        Run.of("check", BUG, "--suspects", "yes"),
                        Run.of("check", BUG, "--suspects", "on", "--format", "sarif"))) {
            assertEquals(151, run.exit());
            assertTrue(run.err().contains("--suspects"), run::err);
            assertFalse((run.out() + run.err()).contains("Violated"), run::out);
        }
    }

    @Test
    void otherVerdictsHaveNoSuspects() {
        for (var model : List.of("lock", "alternating-bit:unlucky")) {
            var run = Run.of("check", model, "--suspects", "on");
            assertFalse(run.out().contains("uspects"), run::out);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "simulate"})
    void jsonHasTheSuspectsOfTheText(String command) {
        var text = Run.of(command, BUG, "--seed", "1", "--workers", "1", "--suspects", "on");
        var json =
                Run.of(
                        command,
                        BUG,
                        "--seed",
                        "1",
                        "--workers",
                        "1",
                        "--suspects",
                        "on",
                        "--format",
                        "json");
        Schemas.assertConforms(command, json.out());
        var suspects = json.json().getAsJsonObject("suspects");
        assertEquals("complete", suspects.get("basis").getAsString());
        var ranked =
                suspects.getAsJsonArray("ranked").asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .toList();
        assertFalse(ranked.isEmpty());
        assertEquals(
                markedSteps(text.out()),
                ranked.stream().map(it -> it.get("state").getAsString()).toList());
        for (var suspect : ranked) {
            var note =
                    "└ %s:%s: %s."
                            .formatted(
                                    suspect.get("file").getAsString(),
                                    suspect.get("line"),
                                    suspect.get("experiment").getAsString());
            assertTrue(text.out().replaceAll("\\R  \\| {9}", " ").contains(note), text::out);
        }
    }

    @Test
    void labTurnsSuspectsOffEvenIfTheyAreRequested() throws IOException {
        var handout = Files.createDirectory(folder.resolve("handout"));
        var model = Files.writeString(handout.resolve("Counter.java"), COUNTER).toString();
        var definition = folder.resolve("lab.json");
        Files.writeString(definition, "{\"title\": \"Counting\"}");
        assertFalse(markedSteps(Run.of("check", model, "--suspects", "on").out()).isEmpty());

        // An invalid definition reveals nothing either.
        for (var value : List.of("false", "\"no\"")) {
            Files.writeString(definition, "{\"suspects\": " + value + "}");
            var run = Run.of("check", model, "--suspects", "on");
            assertEquals(12, run.exit());
            assertFalse(run.out().contains("uspects"), run::out);
        }
    }

    @Test
    void suspectIsNeverFolded() {
        var instance =
                Loader.compile(List.of(new SourceFile("Counter.java", COUNTER)))
                        .model()
                        .within(Map.of(), Optional.empty());
        var trace =
                Checker.check(
                                instance,
                                Plan.DEFAULT.withWorkers(1),
                                new Control(),
                                Progress.Listener.SILENT)
                        .verdict()
                        .counterexample()
                        .orElseThrow();
        var subject =
                new TraceOverview.Subject(
                        instance, trace, Optional.of("Small"), OptionalInt.empty());
        assertFalse(TraceOverview.of(subject).rows().get(7).isKey());

        var best = Suspects.find(instance, trace, "Small", new Control()).ranked().getFirst();
        var folded = new Suspect(7, best.line(), best.experiment());
        var marked =
                subject.withSuspects(new Suspects(List.of(folded), Suspects.Basis.PARTIAL, 20));
        assertEquals(Optional.of(folded), TraceOverview.of(marked).keyRows().getFirst().suspect());
        var text = String.join("\n", new OverviewText(AnsiStyle.NONE).formatSuspects(marked));
        assertEquals(List.of("8"), markedSteps(text));
        assertTrue(text.contains("a partial graph of 20 states"), text);
    }

    /// The search for this model's suspects takes seconds, and the signal only milliseconds.
    @Tag("long")
    @Test
    void interruptKeepsTheReportAndItsExitStatus() throws Exception {
        var scenario = folder.resolve("bug.scenario");
        var process =
                CommandProcess.of(
                                List.of(
                                        "check",
                                        "raft:truncates-always",
                                        "--suspects",
                                        "on",
                                        "--scenario",
                                        scenario.toString()))
                        .process();
        try (var reader = process.inputReader(StandardCharsets.UTF_8)) {
            assertTrue(reader.lines().anyMatch(it -> it.startsWith("Violated: ")));
            // Unlike the process, its handle leaves the streams open.
            process.toHandle().destroy();
            var rest = reader.readAllAsString();
            assertEquals(12, process.waitFor(), rest);
            assertTrue(rest.strip().endsWith("No suspects: the experiments were stopped."), rest);
            assertTrue(Files.exists(scenario));
        } finally {
            process.destroyForcibly();
        }
    }

    @Tag("extended")
    @Test
    void storedTraceAndItsPageHaveTheSuspectsOfTheCheck() throws Exception {
        var browser = Browser.find();
        var trace = folder.resolve("bug.itf.json").toString();
        var page = folder.resolve("bug.html");
        var check = Run.of("check", BUG, "--trace", trace, "--suspects", "on");
        var saved =
                ExplainedViolationTest.run(
                        0, Map.of(), "trace", trace, "--save-as", page.toString());
        assertEquals(markedSteps(check.out()), markedSteps(saved.getLast()));

        var seen =
                browser.evaluate(
                        page,
                        """
                        const listed = all("#suspects a").map(it => it.hash.slice(1));
                        const marked = all("#overview > .step:has(.suspect)").map(it => parseInt(it.textContent));
                        return {
                          listed: listed.join(" "), marked: marked.join(" "),
                          text: byId("suspects").innerText, isVisible: byId("suspects").offsetHeight > 0,
                        };
                        """);
        var steps = markedSteps(check.out());
        assertEquals(String.join(" ", steps), seen.get("listed").getAsString());
        assertEquals(
                String.join(" ", steps.stream().sorted().toList()),
                seen.get("marked").getAsString());
        assertTrue(seen.get("isVisible").getAsBoolean());
        assertTrue(seen.get("text").getAsString().contains("No violation remains if Grant"));
        assertTrue(seen.get("text").getAsString().contains("complete graph"));

        var image = folder.resolve("bug.mmd").toString();
        var drawn = ExplainedViolationTest.run(0, Map.of(), "trace", trace, "--save-as", image);
        assertEquals(List.of(), markedSteps(drawn.getLast()));
    }

    /// The faulty proposal adopts the oldest reported vote. This bug is deep, so it may have no suspects.
    @Tag("long")
    @Test
    void paxosLabHasNoListWithoutItsFaultyProposal() throws IOException {
        for (var name : List.of("PaxosLab.java", "GradedClaims.java")) {
            Files.copy(Path.of("../course/paxos/handout", name), folder.resolve(name));
        }
        var solution = Files.readString(Path.of("src/test/resources/course/paxos/Rules.java"));
        Files.writeString(folder.resolve("Rules.java"), solution.replace(".max(", ".min("));
        var run =
                Run.of(
                        "check",
                        folder.toString(),
                        "--set",
                        "ballots=3",
                        "--set",
                        "learns=false",
                        "--workers",
                        "1",
                        "--suspects",
                        "on");
        assertEquals(12, run.exit(), run::out);
        var suspects = run.out().substring(run.out().indexOf("\nViolated: "));
        assertTrue(
                suspects.contains("No suspects: ") || suspects.contains("proposer2 MakeProposal"),
                suspects);
    }
}
