package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Tests that lemmas and further claims do not delay the search for lemmas.
@Tag("integration")
class SearchStartTest {
    /// `third` is at most `limit` only because `first` and `second` are.
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Generated implements Protocol<Generated.Bounds> {
                record Bounds(@Default("1") @Range(min = 1) int nodes) {}
                record Node(int limit, int first, int second, int third) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, bounds.nodes, _ -> Outcome.to(new Node(0, 0, 0, 0))).mayStop();
                }
                record Shift() implements HostAction<Node> {
                    public Outcome<Node> step(Node n, Local at) {
                        if (n.limit >= 5) return skip("is done");
                        return to(new Node(n.limit + 1, n.limit, n.first, n.second));
                    }
                }
            }
            """;

    private static final String THIRD = claim("ThirdIsBehind", "third <= a.state().limit");
    private static final String HINT =
            "@ProofOnly " + claim("SecondIsBehind", "second <= a.state().limit");

    private static final LemmaCompiler UNUSED =
            new LemmaCompiler() {
                @Override
                public boolean importsType(Class<?> type) {
                    return true;
                }

                @Override
                public Loaded compile(List<InferredLemma> lemmas) {
                    throw new AssertionError("the search is cancelled at its start");
                }
            };

    private static String claim(String name, String condition) {
        return "record %s(At<Node> a) implements Invariant { public boolean holds() { return a.state().%s; } }\n"
                .formatted(name, condition);
    }

    private record Attempt(LemmaProof proof, List<String> obligationsBeforeSearch) {}

    private static Attempt proveUntilSearch(String claims, List<String> requested) {
        var control = new Control();
        var progress = new CopyOnWriteArrayList<String>();
        var obligations = new ArrayList<String>();
        var proof =
                Prover.proveWithSearch(
                        TestModels.load(TestModels.withMembers(MODEL, claims)),
                        ProofRequest.DEFAULT.withProperties(requested),
                        UNUSED,
                        control,
                        progress::add,
                        _ -> {
                            obligations.addAll(
                                    Values.filter(
                                            progress, it -> it.startsWith("trying to prove")));
                            control.stop();
                        });
        return new Attempt(proof, obligations);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a hint", "a plan that names a hint", "many claims"})
    void searchStartsBeforeAnyGuessIsProved(String addition) {
        var claims =
                switch (addition) {
                    case "a hint" -> THIRD + HINT;
                    case "a plan that names a hint" ->
                            "@Proof(uses = SecondIsBehind.class) " + THIRD + HINT;
                    default ->
                            String.join(
                                            "",
                                            Values.map(
                                                    Values.range(1, 4),
                                                    i ->
                                                            claim(
                                                                    "LimitIsBehind" + i,
                                                                    "limit < 6 + " + i)))
                                    + THIRD;
                };

        var obligations =
                proveUntilSearch(claims, List.of("ThirdIsBehind")).obligationsBeforeSearch;

        assertTrue(obligations.getLast().contains("Shift preserves"), obligations::toString);
        assertTrue(
                obligations.stream().allMatch(it -> it.contains("IsBehind")),
                obligations::toString);
    }

    /// The claim reads no position, so only the search needs the order of the copied set.
    @Test
    void searchNamesTheLineThatStoresAListOfUnknownOrder() {
        var source =
                """
                import dev.ironwright.protocols.*;
                import java.util.*;
                public class Generated implements Protocol<Generated.Bounds> {
                    record Bounds() {}
                    record Node(List<Integer> log, int acked, int previous) {}
                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(List.of(1, 2, 3), 0, 0))).mayStop();
                    }
                    record Trim() implements HostAction<Node> {
                        public Outcome<Node> step(Node n, Local at) {
                            if (n.log.isEmpty()) return skip("is empty");
                            int first = Collections.min(n.log);
                            return to(new Node(List.copyOf(Values.minus(Set.copyOf(n.log), first)), first, n.acked));
                        }
                    }
                    record Grows(At<Node> a) implements Invariant { public boolean holds() { return a.state().previous <= a.state().acked; } }
                }
                """;

        var proof =
                Prover.proveWithSearch(
                        TestModels.load(source),
                        ProofRequest.DEFAULT,
                        UNUSED,
                        new Control(),
                        _ -> {});

        var reason = proof.search().orElseThrow().failureReason().orElseThrow();
        assertTrue(reason.contains("(Generated.java:13). Sort the elements"), reason);
    }

    @Test
    void failingHintStartsNoSearchUnlessAClaimNeedsIt() {
        var attempt =
                proveUntilSearch(
                        claim("FirstIsBehind", "first <= a.state().limit") + "@ProofOnly " + THIRD,
                        List.of("FirstIsBehind"));

        assertTrue(attempt.proof.report().isProved(), attempt.proof.report()::toString);
        assertTrue(attempt.proof.search().isEmpty());
    }
}
