package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.gson.Gson;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.prover.ProofRequest;
import dev.ironwright.invariants.prover.Prover;
import dev.ironwright.invariants.prover.solver.QueryFolder;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Has a second solver, cvc5, confirm the queries on which the samples' proofs rest.
@Tag("long")
class RecheckedProofsTest {

    @TempDir private Path folder;

    private record Index(String verdict, List<QueryFolder.Entry> obligations) {}

    @BeforeAll
    static void requireCvc5() throws InterruptedException {
        try {
            cvc5(List.of("--version"));
        } catch (IOException _) {
            abort("cvc5 is not installed");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lock",
                "lock-server",
                "two-phase-commit",
                "ring-election",
                "raft-election",
                "paxos-proof",
                "paxos-votes"
            })
    void everyQueryInTheIndexIsUnsatisfiable(String sample) throws Exception {
        var model = Loader.load(sample);
        var report =
                Prover.prove(
                        model,
                        ProofRequest.DEFAULT.withEmitDirectory(folder),
                        new Control(),
                        _ -> {});
        var index =
                new Gson()
                        .fromJson(
                                Files.readString(folder.resolve(QueryFolder.INDEX_NAME)),
                                Index.class);
        assertEquals("proved", index.verdict);
        var names = Values.map(index.obligations, QueryFolder.Entry::obligation);
        var invariants = Values.concat(report.provedClaims(), report.generatedInvariants());
        for (var invariant : invariants) {
            var steps =
                    Values.map(
                            model.model().actions(), it -> it.name() + " preserves " + invariant);
            boolean isInductive =
                    names.contains(invariant + " holds initially") && names.containsAll(steps);
            assertTrue(isInductive || names.contains(invariant + " follows"), invariant);
        }
        index.obligations.forEach(
                it -> assertTrue(invariants.containsAll(it.premises()), it::toString));
        var queries = index.obligations.stream().flatMap(it -> it.queries().stream()).toList();
        assertFalse(queries.isEmpty());
        for (var query : queries) {
            var arguments =
                    List.of(
                            "--enum-inst",
                            "--rlimit-per=5000000",
                            folder.resolve(query).toString());
            assertEquals("unsat", cvc5(arguments), query);
        }
        System.out.println(sample + ": " + queries.size() + " queries confirmed");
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
