package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;

/// Tests the `induct` command, which checks whether invariants are inductive.
@Tag("integration")
class InductTest {

    private static final String[] PROOF = {
        "--invariant", "TransferIsHistory",
        "--invariant", "HolderIsLast",
        "--invariant", "PastIsPast"
    };

    @TempDir private Path folder;

    private static Run induct(String... arguments) {
        var all =
                new ArrayList<>(
                        List.of("induct", "lock", "--set", "hosts=2", "--set", "lastEpoch=2"));
        all.addAll(List.of("--workers", "1"));
        all.addAll(List.of(arguments));
        return Run.of(all.toArray(String[]::new));
    }

    private static String[] proof(String... extraArguments) {
        var all = new ArrayList<>(List.of(PROOF));
        all.addAll(List.of(extraArguments));
        return all.toArray(String[]::new);
    }

    @Test
    void claimThatTheModelOmitsPutsTheVerdictInDoubt() throws IOException {
        var source =
                """
                import dev.ironwright.protocols.*;

                public final class Lamp implements Protocol<Lamp.Bounds> {
                    record Bounds() {}
                    record Bulb(boolean isOn) {}

                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Bulb.class, 1, _ -> Outcome.to(new Bulb(true)));
                    }

                    record Wait() implements HostAction<Bulb> {
                        public Outcome<Bulb> step(Bulb self, Local at) { return stay(); }
                    }

                    record Shines(At<Bulb> bulb) implements Invariant {
                        public boolean holds() { return bulb.state().isOn(); }
                    }
                }

                record Shines(At<Lamp.Bulb> bulb) implements Invariant {
                    public boolean holds() { return !bulb.state().isOn(); }
                }
                """;
        var file = Files.writeString(folder.resolve("Lamp.java"), source).toString();

        var run = Run.of("induct", file, "--format", "json");
        assertEquals(78, run.exit(), run.out() + run.err());
        assertEquals("in-doubt", run.json().get("verdict").getAsString());
        assertEquals(0, Run.of("induct", file, "--accept", "unchecked-claim").exit());
    }

    private static JsonObject failedObligation(Run run) {
        return StreamSupport.stream(run.json().getAsJsonArray("matrix").spliterator(), false)
                .map(each -> (JsonObject) each)
                .filter(each -> each.get("answer").getAsString().equals("broken"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void inductiveModelPreservesEveryClaimUnderEveryAction() {
        var run = induct(proof("--property", "MutualExclusion"));
        assertEquals(0, run.exit(), run.out() + run.err());
        assertTrue(run.out().contains("HolderIsLast"), run.out());
        assertTrue(run.out().contains("implies MutualExclusion: holds"), run.out());
        assertTrue(run.out().lines().anyMatch(line -> line.endsWith("  time")), run.out());
        assertTrue(run.verdict().startsWith("inductive within the bounds"), run.out());
    }

    @Test
    void inductReportsARefinementAsHoldingBrokenOrNotChecked() {
        var json = induct(proof("--format", "json")).json();
        assertEquals(
                "[{\"refinement\":\"HistoryOfHolders\",\"answer\":\"holds\"}]",
                json.get("refinements").toString());
        assertEquals(
                "[\"HolderIsLast\"]",
                json.getAsJsonObject("needs").get("TransferIsHistory").toString());
        var runWithoutLemmas = induct("--invariant", "MutualExclusion");
        assertTrue(
                runWithoutLemmas.out().contains("refinement HistoryOfHolders was not checked"),
                runWithoutLemmas.out());
        var weak =
                Run.of(
                        "induct",
                        "two-phase-commit",
                        "--property",
                        "RefinesTransactionCommit",
                        "--format",
                        "json");
        assertEquals(
                "broken",
                weak.json()
                        .getAsJsonArray("implications")
                        .get(0)
                        .getAsJsonObject()
                        .get("answer")
                        .getAsString());
    }

    @Test
    void counterexampleHasTwoStatesItsReachabilityAndALemmaTemplate() {
        var run = induct("--invariant", "MutualExclusion", "--format", "json");
        assertEquals(16, run.exit(), run.out() + run.err());
        assertEquals("not-inductive", run.json().get("verdict").getAsString());
        var obligation = failedObligation(run);
        assertEquals("Accept", obligation.get("action").getAsString());
        var counterexample = obligation.getAsJsonObject("counterexample");
        assertEquals("unreachable", counterexample.get("reach").getAsString());
        assertEquals(2, counterexample.getAsJsonObject("trace").getAsJsonArray("states").size());
        assertEquals("host0", counterexample.getAsJsonObject("tuple").get("one").getAsString());
        assertTrue(counterexample.get("skeleton").getAsString().contains("implements Invariant"));
        assertTrue(counterexample.get("execution").isJsonNull());
    }

    @Test
    void textReportDescribesTheCounterexampleToInduction() {
        var run = induct("--invariant", "MutualExclusion");
        assertEquals(16, run.exit(), run.err());
        assertTrue(
                run.out().contains("Accept breaks MutualExclusion, from an unreachable"),
                run.out());
        assertTrue(run.out().contains("Relevant parts of the state:"), run.out());
        assertTrue(run.verdict().startsWith("not inductive"), run.out());
        assertFalse(run.out().contains("bug"), run.out());
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    not-inductive, 0
                    not-inductive:MutualExclusion, 0
                    not-inductive:HolderIsLast, 19
                    inductive, 19
                    surely, 151
                    """)
    void expectOptionDeterminesTheExitCode(String expected, int exit) {
        var run = induct("--invariant", "MutualExclusion", "--expect", expected);
        assertEquals(exit, run.exit(), run.out() + run.err());
    }

    @Tag("extended")
    @Test
    void expiredTimeLimitGivesVerdictUnknown() {
        var run = induct(proof("--max-time", "1ms", "--format", "json"));
        assertEquals(78, run.exit(), run.out() + run.err());
        assertEquals("unknown", run.json().get("verdict").getAsString());
        var text = induct(proof("--max-time", "1ms", "--expect", "unknown"));
        assertEquals(0, text.exit(), text.out() + text.err());
        assertTrue(text.out().contains("Warning: the time limit was reached"), text.out());
        assertEquals(19, induct(proof("--max-time", "1ms", "--expect", "inductive")).exit());
    }

    /// Runs the `induct` command with the given invariants on the voting example in
    /// `docs/language.md`, after replacing `line` with `replacement` in its source.
    private Run ballot(String line, String replacement, String... invariants) throws IOException {
        var guide = Files.readString(Path.of("../docs/language.md"));
        int end = guide.indexOf("```", guide.indexOf("public class Ballot "));
        var source = guide.substring(guide.lastIndexOf("```java", end - 1) + 7, end);
        assertTrue(source.contains(line), line);
        var file =
                Files.writeString(folder.resolve("Ballot.java"), source.replace(line, replacement));
        var arguments = new ArrayList<>(List.of("induct", file.toString(), "--workers", "1"));
        for (var invariant : invariants) {
            arguments.addAll(List.of("--invariant", invariant));
        }
        // The model has the step invariant LastWord.
        arguments.addAll(List.of("--accept", "unchecked-claim", "--format", "json"));
        return Run.of(arguments.toArray(String[]::new));
    }

    @Test
    void votingModelThatReadsSetsOfReceivedPacketsIsProvedInductive() throws IOException {
        var run = ballot("has voted", "has voted");
        assertEquals(0, run.exit(), run.out() + run.err());
        // Three claims and the types, after each of two actions.
        assertEquals(8, run.json().getAsJsonArray("matrix").size());
    }

    @Test
    void tooSmallQuorumGivesAReachableCounterexample() throws IOException {
        var run = ballot("2 * in.size() <= bounds.voters()", "in.isEmpty()");
        assertEquals(16, run.exit(), run.out() + run.err());
        var obligation = failedObligation(run);
        assertEquals("MajorityRules", obligation.get("invariant").getAsString());
        assertEquals("Announce", obligation.get("action").getAsString());
        var counterexample = obligation.getAsJsonObject("counterexample");
        assertEquals("reachable", counterexample.get("reach").getAsString());
        assertEquals(
                3, counterexample.getAsJsonObject("execution").getAsJsonArray("states").size());
    }

    @Test
    void votingProofWithAMissingLemmaFailsAtTheCastVoteAction() throws IOException {
        var run = ballot("has voted", "has voted", "OneVoteEach");
        var obligation = failedObligation(run);
        assertEquals("Cast", obligation.get("action").getAsString());
        var counterexample = obligation.getAsJsonObject("counterexample");
        assertEquals("unreachable", counterexample.get("reach").getAsString());
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    paxos-votes --set acceptors=7 --set maxBallot=4, Agreement, Choose smaller bounds
                    lock, Nothing, no such claim
                    lock, EpochGrows, only state invariants
                    """)
    void inductRejectsUnsupportedArguments(String model, String invariant, String expectedMessage) {
        var run = Run.of(("induct " + model + " --invariant " + invariant).split(" "));
        assertEquals(151, run.exit(), run.out() + run.err());
        assertTrue(run.unwrappedErr().contains(expectedMessage), run.err());
    }

    /// A token ring on a non-duplicating network.
    private static final String TOKEN =
            """
            import dev.ironwright.protocols.*;

            public class Token implements Protocol<Token.Bounds> {
                record Bounds(@Default("2") int hosts) {}
                enum Mood { IDLE, BUSY }
                record Host(boolean has, Mood mood) {}
                record Pass(Mood mood) implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Host.class, bounds.hosts(),
                                    at -> Outcome.to(new Host(at.index() == 0, Mood.IDLE)))
                            .over(Network.UNORDERED);
                }
                record Give() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) {
                        if (!self.has) return skip("does not have it");
                        return to(new Host(false, Mood.IDLE)).send(at.next(), new Pass(Mood.BUSY));
                    }
                }
                record Take() implements Receive<Host, Pass> {
                    public Outcome<Host> step(Host self, Packet<Pass> in, Local at) {
                        return to(new Host(true, in.message().mood()));
                    }
                }
                record OneHas(At<Host> one, At<Host> other) implements Invariant {
                    public boolean holds() {
                        return one.id().equals(other.id())
                                || !(one.state().has && other.state().has);
                    }
                }
                record Stop() implements Final { public boolean holds() { return true; } }
            }
            """;

    @ParameterizedTest
    @CsvSource({"at.index() == 0, true", "new Host(false, new Host(true"})
    void verdictReportsAReachableViolationAsABug(String correct, String wrong) throws IOException {
        var file = Files.writeString(folder.resolve("Token.java"), TOKEN.replace(correct, wrong));
        var run = Run.of("induct", file.toString(), "--workers", "1");
        assertEquals(16, run.exit(), run.out() + run.err());
        assertTrue(
                run.out()
                        .replaceAll("\\s+", " ")
                        .contains(
                                "not inductive: the model has a bug, since an execution violates"
                                        + " OneHas;"),
                run::out);
    }

    @Tag("extended")
    @Test
    void proposedLemmaCompilesInTheModelAndHolds() throws IOException {
        var file = Files.writeString(folder.resolve("Token.java"), TOKEN);
        var first = Run.of("induct", file.toString(), "--format", "json");
        assertEquals(16, first.exit(), first.out() + first.err());
        var skeleton =
                failedObligation(first)
                        .getAsJsonObject("counterexample")
                        .get("skeleton")
                        .getAsString();
        assertTrue(
                skeleton.contains("record PassImpliesHostNotHas(Packet<Pass> pass, At<Host> host)"),
                skeleton);
        Files.writeString(file, TOKEN.replace("record Stop()", skeleton + "\nrecord Stop()"));
        var check = Run.of("check", file.toString(), "--workers", "1");
        assertEquals(0, check.exit(), skeleton + check.out() + check.err());
        var second = Run.of("induct", file.toString(), "--format", "json");
        var matrix = second.json().getAsJsonArray("matrix").toString();
        assertTrue(
                matrix.contains(
                        "{\"invariant\":\"OneHas\",\"action\":\"Take\",\"answer\":\"holds\""),
                matrix);
    }
}
