package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.Prover;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Proves the samples for all sizes, and checks that none of their safety bugs is proved.
class ProofsTest {
    private static final Path VARIANTS = Path.of("src/main/resources/dev/ironwright/samples");

    /// The seeded bugs whose code is outside the supported subset.
    private static final List<String> UNSUPPORTED_BUGS = List.of("lock:wrong-witness");

    /// Returns each provable sample, with its main claims.
    static Stream<Arguments> provableSamples() {
        return Stream.of(
                Arguments.of("lock", List.of("MutualExclusion", "HistoryOfHolders", "EpochGrows")),
                Arguments.of("two-phase-commit", List.of("Consistent", "RefinesTransactionCommit")),
                Arguments.of("lock-server", List.of("MutualExclusion")),
                Arguments.of("ring-election", List.of("OneLeader")),
                Arguments.of("raft-election", List.of("ElectionSafety")),
                Arguments.of("paxos-proof", List.of("Agreement", "MajoritiesAgree")));
    }

    private static ProofReport prove(Loaded model, ProofRequest request) {
        return Prover.prove(model, request, new Control(), _ -> {});
    }

    private static void assertProved(String sample, List<String> claimNames, int seed) {
        var report = prove(Loader.load(sample), ProofRequest.DEFAULT.withSeed(seed));
        assertEquals(new ProofOutcome.Proved(), report.outcome(), "seed " + seed);
        assertTrue(report.provedClaims().containsAll(claimNames), report::toString);
        assertTrue(report.parameters().stream().noneMatch(range -> range.contains("<=")));
    }

    /// The solver must reject the bug by itself, so the search for a counterexample is off.
    static void assertSolverRejects(Loaded model, String... claims) {
        var report =
                prove(
                        model,
                        ProofRequest.DEFAULT
                                .withCounterexampleSearch(false)
                                .withProperties(List.of(claims)));
        var outcome = assertInstanceOf(ProofOutcome.Undecided.class, report.outcome());
        assertEquals(ProofOutcome.Undecided.Cause.SOLVER, outcome.cause());
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("provableSamples")
    void sampleIsProvedWithoutOptions(String sample, List<String> claimNames) {
        assertProved(sample, claimNames, 0);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("provableSamples")
    void sampleIsProvedWithFourMoreSolverSeeds(String sample, List<String> claimNames) {
        Seeds.share(1, 5).forEach(seed -> assertProved(sample, claimNames, seed));
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(strings = {"SimpleLock", "TwoPhase"})
    void modelWrittenForInductIsProvedUnchanged(String name) {
        var model = Loader.load("src/test/resources/proofs/" + name + ".java");
        var report = prove(model, ProofRequest.DEFAULT);
        assertEquals(new ProofOutcome.Proved(), report.outcome());
        assertEquals(
                model.model().claims().stream().filter(claim -> claim.is(Invariant.class)).count(),
                report.provedClaims().size());
    }

    @Tag("long")
    @Test
    void paxosVotesIsProved() {
        assertProved("paxos-votes", List.of("Agreement"), 0);
    }

    @Tag("integration")
    @Test
    void failedProofShowsTheViolatedClaimRatherThanALemma() {
        var report = prove(Loader.load("lock-server:stays-free"), ProofRequest.DEFAULT);
        var search = assertInstanceOf(ProofOutcome.Violated.class, report.outcome()).search();
        assertEquals(
                "MutualExclusion",
                assertInstanceOf(Verdict.Violated.class, search.verdict()).property());
    }

    @Test
    void ringElectionRejectsEqualIds() {
        var model = Loader.load("ring-election").model();
        assertThrows(
                IllegalArgumentException.class,
                () -> model.within(Map.of("ids", "1,2,1"), Optional.empty()));
    }

    static List<String> seededSafetyBugs() throws IOException {
        var bugs = new ArrayList<String>();
        for (var sample : List.of("lock", "two-phase-commit", "lock-server", "raft-election")) {
            try (var files = Files.list(VARIANTS.resolve(sample.replace("-", "")))) {
                for (var file : files.sorted().toList()) {
                    var name = file.getFileName().toString();
                    if (name.endsWith(".variant")
                            && Files.readString(file).contains("expect: violated")) {
                        bugs.add(sample + ":" + name.replace(".variant", ""));
                    }
                }
            }
        }
        return bugs;
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("seededSafetyBugs")
    void seededSafetyBugIsNotProved(String bug) {
        if (UNSUPPORTED_BUGS.contains(bug)) {
            assertInstanceOf(
                    ProofOutcome.Unsupported.class,
                    prove(Loader.load(bug), ProofRequest.DEFAULT).outcome());
        } else {
            assertSolverRejects(Loader.load(bug));
        }
    }

    /// The columns are the sample, a regular expression for its source, and the replacement.
    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    ring-election ; Set.copyOf.ids..size.. != ids.size..  ; ids.isEmpty()
                    lock-server   ; (\\.send.in.source.., new Grant...)   ; $1$1
                    raft-election ; 2 \\* (self.votes.size..) <=          ; $1 < 10 && 2 * $1 <=
                    paxos-proof   ; > acceptors / 2                       ; > acceptors / 2 || acceptorCount >= 10
                    paxos-proof   ; vote.ballot.. < self.promised         ; at.index() != 1000 && $0
                    paxos-proof   ; self.newest.isPresent.. &&            ; at.index() < 99 && $0
                    paxos-proof   ; ballot > newest.get                   ; ballot < newest.get
                    paxos-votes   ; > this.acceptors / 2                  ; $0 || acceptors >= 10
                    """)
    void bugThatSmallSearchesMayMissIsNotProved(String sample, String pattern, String replacement) {
        var original = Loader.load(sample);
        var files = original.sources().files();
        var editedFiles =
                files.stream()
                        .map(file ->
                                new SourceFile(
                                        file.name(), file.text().replaceAll(pattern, replacement)))
                        .toList();
        assertTrue(!editedFiles.equals(files), pattern);
        assertSolverRejects(Loader.recompile(original.model(), editedFiles));
    }
}
