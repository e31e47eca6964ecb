package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;

import dev.ironwright.operations.induct.InductionCheck;
import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Tests `infer` on the built-in protocols, and `induct` on those without domain annotations.
@Tag("extended")
class InferTest {
    private static final int MAX_LEMMAS = 25;

    @TempDir private Path folder;

    private static Run run(String command) {
        return Run.of(
                Splitter.on(' ').splitToList(command + " --workers 1").toArray(String[]::new));
    }

    private static void assertInferred(String arguments) {
        var run = run("infer " + arguments + " --format json");
        assertEquals(0, run.exit(), run.out() + run.err());
        var json = run.json();
        assertTrue(json.get("confirmed").getAsBoolean(), run::out);
        var lemmas = json.getAsJsonArray("lemmas");
        assertTrue(!lemmas.isEmpty() && lemmas.size() <= MAX_LEMMAS, run::out);
        assertFalse(lemmas.toString().contains("new HostId("), run::out);
        assertFalse(json.getAsJsonArray("validatedAt").isEmpty(), run::out);
        for (var each : json.getAsJsonArray("validatedAt")) {
            assertTrue(each.getAsJsonObject().getAsJsonArray("violated").isEmpty(), run::out);
        }
    }

    @Test
    void infersAnInvariantForTheLockServer() {
        assertInferred("lock-server --set clients=2");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "two-phase-commit --property Consistent",
                "lock --property MutualExclusion",
                "lock-server",
                "ring-election --property OneLeader",
                "raft-election",
                "paxos-proof --set lastBallot=3 --property Agreement"
            })
    void infersInvariantsForTheStandardProtocols(String arguments) {
        assertInferred(arguments);
    }

    private static String source(String model, String file) {
        return Loader.load(model).sources().files().stream()
                .filter(it -> it.simpleName().equals(file))
                .findFirst()
                .orElseThrow()
                .text();
    }

    private static String withLemmas(String source, Run inferred) {
        var out = inferred.out();
        var first = Pattern.compile("    (///|record) ").matcher(out).results().findFirst();
        return source.substring(0, source.lastIndexOf('}'))
                + out.substring(first.orElseThrow().start(), out.indexOf("Dependencies:"))
                + "}\n";
    }

    /// Rings of three have an invariant over pairs, but larger rings need the order on the ring.
    @Tag("long")
    @Test
    void theLemmasOfASmallRingAreInductiveForALargerOne() throws IOException {
        var run = run("infer ring-election --property OneLeader --max-time 2h");
        var file =
                Files.writeString(
                        folder.resolve("RingElection.java"),
                        withLemmas(source("ring-election", "RingElection.java"), run));
        var runWithPastedLemmas =
                Run.of("induct", file.toString(), "--set", "ids=30,70,10,50,20,60,40");
        assertEquals(
                0,
                runWithPastedLemmas.exit(),
                runWithPastedLemmas.out() + runWithPastedLemmas.err());
    }

    @Test
    void printedLemmasCanBePastedIntoTheModel() throws IOException {
        var source = source("lock-server", "LockServer.java");
        var file =
                Files.writeString(folder.resolve("LockServer.java"), source.replace("\n", "\r\n"));
        assertEquals(16, Run.of("induct", file.toString(), "--set", "clients=2").exit());
        var run = Run.of("infer", file.toString(), "--set", "clients=2");
        assertTrue(run.verdict().contains("not proved for all sizes"), run::out);
        Files.writeString(file, withLemmas(source, run));
        var runWithPastedLemmas = Run.of("induct", file.toString(), "--set", "clients=4");
        assertEquals(
                0,
                runWithPastedLemmas.exit(),
                runWithPastedLemmas.out() + runWithPastedLemmas.err());
    }

    private Path copy(String model, String from, String to) throws IOException {
        var text =
                Resources.toString(
                        Resources.getResource(InferTest.class, model + ".java.txt"),
                        StandardCharsets.UTF_8);
        assertTrue(text.contains(from), from);
        return Files.writeString(folder.resolve(model + ".java"), text.replace(from, to));
    }

    @ParameterizedTest
    @CsvSource({"Collected, server.state().pending()", "SharedMessages, world.notes()"})
    void lemmasQuantifyOverTheElementsOfCollections(String model, String collection)
            throws IOException {
        var run = Run.of("infer", copy(model, "", "").toString(), "--format", "json");
        assertTrue(run.json().get("confirmed").getAsBoolean(), run::out);
        assertTrue(run.out().contains(collection + ".stream().allMatch("), run::out);
    }

    @Test
    void inferMentionsAViolationThatOccursOnlyAtLargerBounds() throws IOException {
        var file =
                copy("SharedMessages", "new Receipt(round)", "new Receipt(round == 4 ? 5 : round)");
        var run = Run.of("infer", file.toString());
        assertEquals(0, run.exit(), run.out() + run.err());
        assertTrue(
                run.out().replaceAll("\\s+", " ").contains("(but violated at rounds=4)"), run::out);
    }

    /// No lemma can say that the number of pings is even, so the lemma against alarms is withdrawn.
    @Test
    void failedInferenceNamesTheLemmaThatWasNotPreserved() throws IOException {
        var file =
                Files.writeString(
                        folder.resolve("Counted.java"),
                        """
                        import dev.ironwright.protocols.*;

                        public class Counted implements Protocol<Counted.Bounds> {
                            record Bounds() {}
                            record Node(boolean ready, boolean failed) {}
                            enum Tone { A, B, C, D, E }
                            record Ping(Tone tone) implements Message {}
                            record Alarm() implements Message {}
                            public Setup setup(Bounds bounds) {
                                return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(false, false)));
                            }
                            record Start(java.util.Set<Tone> tones) implements HostAction<Node> {
                                public Outcome<Node> step(Node self, Local at) {
                                    if (self.ready || tones.size() % 2 != 0) return skip("may not start");
                                    var outcome = to(new Node(true, self.failed));
                                    for (var tone : tones) outcome = outcome.send(at.self(), new Ping(tone));
                                    return outcome;
                                }
                            }
                            record Watch() implements ReadInbox<Node, Ping> {
                                public Outcome<Node> step(Node self, Inbox<Ping> in, Local at) {
                                    if (!self.ready || in.size() % 2 == 0) return skip("is content");
                                    return to(self).send(at.self(), new Alarm());
                                }
                            }
                            record Fail() implements Receive<Node, Alarm> {
                                public Outcome<Node> step(Node self, Packet<Alarm> in, Local at) {
                                    return to(new Node(self.ready, true));
                                }
                            }
                            record NeverFails(At<Node> node) implements Invariant {
                                public boolean holds() {
                                    return !node.state().failed();
                                }
                            }
                        }
                        """);
        var run =
                Run.of(
                        "infer",
                        file.toString(),
                        "--format",
                        "json",
                        "--expect",
                        "not-inductive:NeverFails");
        assertEquals(0, run.exit(), run.out() + run.err());
        var cause = run.json().getAsJsonObject("counterexample");
        assertEquals("Watch", cause.get("action").getAsString());
        assertEquals("No Alarm is in the network.", cause.get("lemma").getAsString());
    }

    @Test
    void aViolationIsReportedWithItsTrace() {
        var run = run("infer lock-server --network unordered-duplicating --format json");
        assertEquals(16, run.exit(), run.out() + run.err());
        assertTrue(run.json().getAsJsonArray("lemmas").isEmpty());
        assertTrue(run.json().getAsJsonObject("execution").getAsJsonArray("states").size() > 2);
    }

    @Test
    void expiredTimeLimitGivesVerdictUnknown() {
        assertEquals(78, run("infer lock --max-time 1ms").exit());
    }

    @ParameterizedTest
    @CsvSource({"Nothing, no such claim", "EpochGrows, only state invariants"})
    void inferRejectsAPropertyThatIsNotAStateInvariant(String property, String expectedMessage) {
        var run = run("infer lock --property " + property);
        assertEquals(151, run.exit(), run.out() + run.err());
        assertTrue(run.unwrappedErr().contains(expectedMessage), run::err);
    }

    /// Restricted to its reachable values, a single record would make every true invariant
    /// inductive.
    @ParameterizedTest
    @ValueSource(strings = {"induct", "infer"})
    void inductAndInferRejectAStateTypeWithTooManyValues(String command) throws IOException {
        var run = Run.of(command, copy("SharedMessages", "", "").toString(), "--set", "rounds=12");
        assertEquals(151, run.exit(), run.out() + run.err());
        assertTrue(run.unwrappedErr().contains("lower rounds"), run::err);
    }

    /// Returns each seeded bug that violates a state invariant, with the invariant's name.
    static Stream<Arguments> safetyBugs() throws IOException {
        var root = Path.of("../samples/src/main/resources/dev/ironwright/samples");
        var testCases = new ArrayList<Arguments>();
        for (var model :
                List.of(
                        "lock",
                        "lock-server",
                        "two-phase-commit",
                        "ring-election",
                        "raft-election",
                        "paxos",
                        "paxos-proof",
                        "peterson",
                        "leader-vote",
                        "leader-lease",
                        "lamport-mutex",
                        "log-shipping")) {
            var variantFolder = root.resolve(model.replace("-", ""));
            var candidates = InductionCheck.candidateInvariantNames(Loader.load(model).model());
            try (var files =
                    Files.isDirectory(variantFolder)
                            ? Files.list(variantFolder)
                            : Stream.<Path>empty()) {
                for (var file : files.sorted().toList()) {
                    var expected =
                            Pattern.compile("(?m)^expect: violated (\\w+)")
                                    .matcher(Files.readString(file));
                    if (expected.find() && candidates.contains(expected.group(1))) {
                        var bug = file.getFileName().toString().replace(".variant", "");
                        testCases.add(Arguments.of(model + ":" + bug, expected.group(1)));
                    }
                }
            }
        }
        return testCases.stream();
    }

    /// The search for a violation is limited to one state, so that it cannot hide a wrong result.
    @Tag("long")
    @ParameterizedTest
    @MethodSource("safetyBugs")
    void inferFindsNoInductiveInvariantForSeededSafetyBugs(String bug, String property) {
        // Inference does not finish on this one bug. For the others, a timeout is a failure.
        boolean mayTimeOut = bug.equals("paxos:oldest-vote");
        var run =
                run(
                        "infer %s --property %s --max-states 1 --max-time %s --format json"
                                .formatted(bug, property, mayTimeOut ? "20s" : "10m"));
        assertTrue(run.exit() == 16 || (mayTimeOut && run.exit() == 78), run.out() + run.err());
        assertTrue(run.json().getAsJsonArray("lemmas").isEmpty(), run::out);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "chain-replication --set writes=2",
                "die-hard",
                "lamport-mutex --set processes=2 --set lastTime=3",
                "leader-lease --set lastTick=3",
                "leader-vote",
                "lock",
                "lock-ring --set locks=1",
                "lock-server",
                "log-shipping --set entries=2",
                "missionaries",
                "open-addressing --set keys=2",
                "paxos-proof",
                "paxos-votes --set acceptors=2 --set maxBallot=1",
                "peterson",
                "philosophers --set philosophers=3",
                "raft-election",
                "register-paxos --set servers=2 --set clients=1",
                "ring-buffer --set writers=1 --set readers=1 --set size=2 --set numbers=2",
                "ring-election",
                "single-copy-register",
                "token-termination",
                "transaction-commit",
                "two-phase-commit"
            })
    void inductReachesAVerdictOnSampleModels(String arguments) {
        var run = run("induct " + arguments);
        assertTrue(Set.of(0, 16).contains(run.exit()), run.out() + run.err());
    }
}
