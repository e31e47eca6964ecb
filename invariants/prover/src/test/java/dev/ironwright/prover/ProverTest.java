package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.TOKEN_RING;
import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.prover.ProofOutcome.Undecided;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Tests each outcome and option of a proof, on variations of a token ring.
@Tag("integration")
class ProverTest {
    /// `NotAhead` is inductive only if the counter is known never to fall below its start.
    private static final String COUNTER =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Counter implements Protocol<Counter.Bounds> {
                static final int START = 0;
                record Bounds(@Default("1") int nodes) {}
                record Node(int own, int copy) {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, bounds.nodes(), at -> Outcome.to(new Node(START, START)));
                }
                record Count() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        return self.own > 3 ? stay() : to(new Node(self.own + 1, self.own));
                    }
                }
                record Forget() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) { return to(new Node(self.own, START)); }
                }
                record NotAhead(At<Node> node) implements Invariant {
                    public boolean holds() { return node.state().copy <= node.state().own; }
                }
            }
            """;

    private static String withNodeThatKeepsToken(int index) {
        return edited(
                TOKEN_RING, "to(new Node(false))", "to(new Node(at.index() == " + index + "))");
    }

    @Test
    void inductiveClaimsAreProvedAndTheReportStatesTheirScope() {
        var report = prove(TOKEN_RING);
        assertProved(report);
        assertEquals(List.of("OneHolder", "NotHeldInFlight", "OneToken"), report.provedClaims());
        assertEquals(Map.of("SomeNodeHolds", "a reachability goal"), report.omittedClaims());
        assertEquals(List.of("nodes >= 1"), report.parameters());
        assertTrue(report.generatedInvariants().contains("Token has one copy"), report::toString);
        assertTrue(report.statistics().validatedBounds().contains("nodes=21"), report::toString);
    }

    @Test
    void bugAtALargerSizeGivesATraceWithThoseBounds() {
        var outcome =
                assertInstanceOf(
                        ProofOutcome.Violated.class, prove(withNodeThatKeepsToken(3)).outcome());
        assertEquals(4, outcome.search().instance().hosts().size());
        assertEquals("Pass preserves NotHeldInFlight", outcome.obligation().description());
    }

    @Test
    void initialStateThatIsWrongOnlyWithTwentyHostsGivesATrace() {
        var source = edited(TOKEN_RING, "at.index() == 0", "at.index() % 19 == 0");
        var outcome = assertInstanceOf(ProofOutcome.Violated.class, prove(source).outcome());
        assertEquals(20, outcome.search().instance().hosts().size());
        assertEquals("OneHolder holds initially", outcome.obligation().description());
    }

    @Test
    void bugThatIsTooDeepForTheShortSearchesIsFoundByRandomWalks() {
        var source =
                """
                import dev.ironwright.protocols.*;

                public class Lamps implements Protocol<Lamps.Bounds> {
                    record Bounds(@Default("2") @Range(min = 1) int lamps) {}
                    record Lamp(boolean lit) {}

                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Lamp.class, bounds.lamps(), at -> Outcome.to(new Lamp(false)));
                    }
                    record Light() implements HostAction<Lamp> {
                        public Outcome<Lamp> step(Lamp self, Local at) {
                            return self.lit ? skip("is lit") : to(new Lamp(true));
                        }
                    }
                    record FewAreLit(Hosts<Lamp> lamps) implements Invariant {
                        public boolean holds() { return lamps.states().filter(Lamp::lit).count() < 15; }
                    }
                }
                """;
        var search =
                assertInstanceOf(ProofOutcome.Violated.class, prove(source).outcome()).search();
        assertEquals(20, search.instance().hosts().size());
        assertFalse(search.findsShortest());
    }

    @Test
    void stepThatIsWrongOnlyInADistantHostGivesATrace() {
        var outcome =
                assertInstanceOf(
                        ProofOutcome.Violated.class, prove(withNodeThatKeepsToken(30)).outcome());
        assertEquals(50, outcome.search().instance().hosts().size());
    }

    @Test
    void assumptionsListTheDeclaredFaults() {
        var source =
                edited(
                        TOKEN_RING,
                        "Network.UNORDERED)",
                        "Network.UNORDERED).faults(new Faults().drops(bounds.nodes() - 1)"
                                + ".crashes(Node.class, 1, _ -> new Node(false)))");
        assertEquals(
                List.of(
                        "The network is unordered.",
                        "Each node may crash, and restart in a state that its crash function"
                                + " returns, any number of times.",
                        "Packets may be dropped any number of times, unless the budget is 0.",
                        "The setup is valid, and states and messages hold no mutable collections.",
                        "No integer overflows."),
                prove(source).assumptions().stream()
                        .filter(it -> !it.startsWith("The bounds"))
                        .toList());
    }

    @Test
    void sumIsReportedWithASupportedAlternative() {
        var source =
                edited(
                        TOKEN_RING,
                        "if (!self.holds)",
                        "if (at.role().stream().mapToInt(_ -> 1).reduce(0, Integer::sum) == 0)");
        var outcome = assertInstanceOf(ProofOutcome.Unsupported.class, prove(source).outcome());
        assertTrue(outcome.remedy().orElse("").contains("count()"), outcome::toString);
    }

    @Test
    void missingLemmaGivesACounterexampleToInduction() {
        var outcome =
                assertInstanceOf(
                        ProofOutcome.NotInductive.class,
                        prove(edited(TOKEN_RING, "return !node.state().holds;", "return true;"))
                                .outcome());
        assertEquals("Take preserves OneHolder", outcome.obligation().description());
        assertTrue(outcome.induction().orElseThrow().isRefuted());
    }

    @Test
    void bugBeyondTheRangeIsUndecidedUnlessTheMaximumIsKeptOrTheBoundIsFixed() {
        var source = withNodeThatKeepsToken(1000);
        var outcome = assertInstanceOf(Undecided.class, prove(source).outcome());
        assertEquals(Undecided.Cause.SOLVER, outcome.cause());
        assertTrue(outcome.searchedInstances().size() > 1);

        var limitedReport = prove(source, ProofRequest.DEFAULT.withKeptMaximums(List.of("nodes")));
        assertProved(limitedReport);
        assertEquals(List.of("nodes >= 1 and <= 5"), limitedReport.parameters());
        var fixedReport = prove(source, ProofRequest.DEFAULT.withFixedBounds(Map.of("nodes", "4")));
        assertProved(fixedReport);
        assertEquals(List.of("nodes = 4"), fixedReport.parameters());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if (at.index() == 1000) throw new IllegalStateException();",
                "if (at.index() == 1000) return skip(\"after \" + at.role().get(at.index() + 1));",
                "if (at.index() == 1000) return to(self).send(new HostId(\"node\", -1), new"
                        + " Token());"
            })
    void errorInADistantHostPreventsAProof(String statement) {
        var source =
                edited(
                        TOKEN_RING,
                        "if (!self.holds) return",
                        statement + "\nif (!self.holds) return");
        assertInstanceOf(
                Undecided.class,
                prove(source, ProofRequest.DEFAULT.withCounterexampleSearch(false)).outcome());
    }

    @Test
    void unrequestedLemmasAreUsedOnlyIfTheyAreProved() {
        var smallRingLemma =
                "record FewNodes(At<Node> node) implements Invariant { public boolean holds() {"
                        + " return node.id().index() < 1000; } }";
        var request =
                ProofRequest.DEFAULT
                        .withProperties(List.of("OneHolder"))
                        .withCounterexampleSearch(false);
        var report = prove(withMembers(TOKEN_RING, smallRingLemma), request);
        assertProved(report);
        assertEquals(
                "not proved that FewNodes holds initially", report.omittedClaims().get("FewNodes"));
        assertFalse(
                prove(withMembers(withNodeThatKeepsToken(1000), smallRingLemma), request)
                        .isProved());
    }

    @Test
    void proofOnlyClaimsAreProvedButAreNotPartOfTheModel() {
        var source = edited(TOKEN_RING, "record OneToken", "@ProofOnly record OneToken");
        assertTrue(TestModels.load(source).model().claim("OneToken").isEmpty());
        assertTrue(prove(source).provedClaims().contains("OneToken"));
    }

    @Test
    void anotherNetworkChangesTheResult() {
        assertProved(prove(TOKEN_RING, ProofRequest.DEFAULT.withNetwork(Network.ORDERED_LOSSY)));
        assertInstanceOf(
                ProofOutcome.Violated.class,
                prove(TOKEN_RING, ProofRequest.DEFAULT.withNetwork(Network.UNORDERED_DUPLICATING))
                        .outcome());
    }

    @Test
    void unsupportedCodeIsReportedWithItsLineAndARemedy() {
        var source =
                edited(
                        TOKEN_RING,
                        "if (!self.holds) return",
                        "while (self.holds && at.index() < 0) {}\nif (!self.holds) return");
        var outcome = assertInstanceOf(ProofOutcome.Unsupported.class, prove(source).outcome());
        assertEquals(
                "a while loop that does not count by one up to a limit at Ring.java:16",
                outcome.construct() + " at " + outcome.file() + ":" + outcome.line());
        assertTrue(outcome.remedy().isPresent());
    }

    @Test
    void unreadClocksDoNotAffectAProof() {
        var source = edited(TOKEN_RING, "Network.UNORDERED)", "Network.UNORDERED).clocks(2)");
        assertProved(prove(source));
    }

    @Test
    void sourceThatDiffersFromTheCompiledModelIsAnInternalError() {
        var compiledModel = TestModels.load(withNodeThatKeepsToken(0)).model();
        var correctModel = TestModels.load(TOKEN_RING);
        var mismatchedModel =
                new Loaded(
                        "ring", compiledModel, correctModel.sources(), Optional.empty(), List.of());
        var error =
                assertThrows(
                        IllegalStateException.class,
                        () -> {
                            var _ =
                                    Prover.prove(
                                            mismatchedModel,
                                            ProofRequest.DEFAULT,
                                            new Control(),
                                            _ -> {});
                        });
        assertTrue(
                error.getMessage().contains("disagrees with the compiled model"),
                error::getMessage);
    }

    @Test
    void cancellationEndsTheProof() {
        var control = new Control();
        var report =
                Prover.prove(
                        TestModels.load(TOKEN_RING),
                        ProofRequest.DEFAULT,
                        control,
                        task -> {
                            if (task.matches("trying to prove that .* preserves .*")) {
                                control.stop();
                            }
                        });
        assertEquals(
                Undecided.Cause.CANCELLED,
                assertInstanceOf(Undecided.class, report.outcome()).cause());
        assertEquals(List.of(), report.provedClaims());
    }

    @Test
    void invalidRequestsAreRejected() {
        assertThrows(
                IllegalArgumentException.class,
                () ->
                        prove(
                                TOKEN_RING,
                                ProofRequest.DEFAULT.withProperties(List.of("SomeNodeHolds"))));
        assertThrows(
                IllegalArgumentException.class,
                () -> prove(TOKEN_RING, ProofRequest.DEFAULT.withKeptMaximums(List.of("hosts"))));
    }

    @Test
    void emittedQueriesAreTheSameInEveryRun(@TempDir Path folder) throws IOException {
        var firstQueries = emittedQueries(folder.resolve("first"));
        assertFalse(firstQueries.isEmpty());
        assertTrue(
                firstQueries.entrySet().stream()
                        .allMatch(file ->
                                file.getKey().endsWith("index.json")
                                        || file.getValue().endsWith("(check-sat)\n")));
        assertEquals(firstQueries, emittedQueries(folder.resolve("second")));
    }

    private static Map<Path, String> emittedQueries(Path directory) throws IOException {
        assertProved(prove(TOKEN_RING, ProofRequest.DEFAULT.withEmitDirectory(directory)));
        var queriesByFile = new TreeMap<Path, String>();
        try (var files = Files.list(directory)) {
            for (var file : files.toList()) {
                queriesByFile.put(file.getFileName(), Files.readString(file));
            }
        }
        return queriesByFile;
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 1})
    void lowerBoundOfACounterNeedsNoLemma(int start) {
        var report = prove(edited(COUNTER, "START = 0", "START = " + start));
        assertProved(report);
        assertTrue(
                report.generatedInvariants().contains("Node.own is at least " + start),
                report::toString);
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "new Node(self.own + 1, self.own) | at.index() == 137 ? new Node(-5, -5) : new"
                        + " Node(self.own + 1, self.own) | Forget preserves NotAhead",
                "new Node(START, START) | new Node(START, List.of(START).get(at.index() / 137)) |"
                        + " each host initializer runs without errors"
            })
    void errorAtAnUnsampledHostLeavesItsObligationOpen(
            String code, String wrongCode, String obligation) {
        assertEquals(obligation, TestModels.openObligationOf(edited(COUNTER, code, wrongCode)));
    }

    @Tag("integration")
    @Test
    void upperBoundOfACounterNeedsNoLemma() {
        var source = edited(COUNTER, "self.own > 3", "self.own >= at.role().size()");
        var report = prove(edited(source, "(self.own, START)", "(at.role().size(), self.own)"));
        assertProved(report);
        assertTrue(
                report.generatedInvariants().contains("Node.own is at most nodes"),
                report::toString);
    }

    @Tag("integration")
    @Test
    void boundsWithoutHostsDoNotHideACounterexample() {
        var source = edited(COUNTER, "new Node(START, START)", "new Node(0, at.index())");
        var outcome = assertInstanceOf(ProofOutcome.Violated.class, prove(source).outcome());
        assertInstanceOf(Verdict.Violated.class, outcome.search().verdict());
    }
}
