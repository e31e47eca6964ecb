package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.Gson;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.Prover;
import dev.ironwright.prover.liveness.LivenessResult;
import dev.ironwright.prover.solver.QueryFolder;

import org.junit.jupiter.api.BeforeAll;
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

/// Has a second solver, cvc5, confirm the queries on which the samples' proofs rest.
/// Without cvc5, the tests are skipped, unless `-Dtests.cvc5=required` makes them fail.
class RecheckedProofsTest {
    /// The options that are tried in turn. With cvc5 1.0.3, none of them decides every query.
    private static final List<List<String>> STRATEGIES =
            List.of(
                    List.of("--enum-inst", "--rlimit-per=100000"),
                    List.of("--enum-inst", "--no-e-matching", "--rlimit-per=100000"),
                    List.of(
                            "--enum-inst",
                            "--prenex-quant=none",
                            "--miniscope-quant=off",
                            "--rlimit-per=100000"),
                    List.of("--enum-inst", "--user-pat=ignore", "--rlimit-per=5000000"));

    @TempDir private Path folder;

    private record Index(String verdict, List<QueryFolder.Entry> obligations) {}

    @BeforeAll
    static void requireCvc5() throws InterruptedException {
        try {
            cvc5(List.of("--version"));
        } catch (IOException _) {
            assertNotEquals("required", System.getProperty("tests.cvc5"), "cvc5 is not installed");
            abort("cvc5 is not installed");
        }
    }

    @Tag("integration")
    @Test
    void safetyProofOfTheLockIsConfirmed() throws Exception {
        recheck("lock", ProofRequest.DEFAULT);
    }

    @Tag("extended")
    @Test
    void safetyProofOfPaxosIsConfirmed() throws Exception {
        recheck("paxos", ProofRequest.DEFAULT);
    }

    @Tag("extended")
    @Test
    void livenessProofIsConfirmed() throws Exception {
        var names = recheck("peterson", ProofRequest.DEFAULT.withLiveness(true));
        assertTrue(
                names.contains("NobodyStarves: the facts contradict the invariants"),
                names::toString);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "lock-server",
                "two-phase-commit",
                "ring-election",
                "raft-election",
                "paxos-proof",
                "paxos-votes"
            })
    void furtherSafetyProofIsConfirmed(String sample) throws Exception {
        recheck(sample, ProofRequest.DEFAULT);
    }

    /// Confirms every query in the index of a proof, and returns the names of its obligations.
    private List<String> recheck(String sample, ProofRequest request) throws Exception {
        var model = Loader.load(sample);
        var report = Prover.prove(model, request.withEmitDirectory(folder), new Control(), _ -> {});
        var index =
                new Gson()
                        .fromJson(
                                Files.readString(folder.resolve(QueryFolder.INDEX_NAME)),
                                Index.class);
        assertEquals("proved", index.verdict);
        var names = Values.map(index.obligations, QueryFolder.Entry::obligation);
        var livenessClaims =
                Values.map(report.findings().livenessProofs(), LivenessResult.Proved::claim);
        var invariants =
                Values.concat(
                        Values.filter(report.provedClaims(), it -> !livenessClaims.contains(it)),
                        report.generatedInvariants());
        for (var invariant : invariants) {
            var steps =
                    Values.map(
                            model.model().actions(), it -> it.name() + " preserves " + invariant);
            boolean isInductive =
                    names.contains(invariant + " holds initially") && names.containsAll(steps);
            boolean isImplied =
                    names.contains(invariant + " follows")
                            || names.contains(invariant + " follows from its lemmas");
            assertTrue(isInductive || isImplied, invariant);
        }
        // The premises of a liveness argument also include the facts that it has derived.
        index.obligations.stream()
                .filter(it ->
                        livenessClaims.stream()
                                .noneMatch(claim -> it.obligation().startsWith(claim + ": ")))
                .forEach(it -> assertTrue(invariants.containsAll(it.premises()), it::toString));
        var queries = index.obligations.stream().flatMap(it -> it.queries().stream()).toList();
        assertFalse(queries.isEmpty());
        for (var query : queries) {
            assertEquals("unsat", answerTo(folder.resolve(query)), query);
        }
        System.out.println(sample + ": " + queries.size() + " queries confirmed");
        return names;
    }

    private static String answerTo(Path query) throws IOException, InterruptedException {
        for (var options : STRATEGIES) {
            var answer = cvc5(Values.concat(options, List.of("--quiet", query.toString())));
            if (!answer.equals("unknown")) {
                return answer;
            }
        }
        return "unknown";
    }

    private static String cvc5(List<String> arguments) throws IOException, InterruptedException {
        var process =
                new ProcessBuilder(Values.prepend("cvc5", arguments))
                        .redirectErrorStream(true)
                        .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output.strip();
    }
}
