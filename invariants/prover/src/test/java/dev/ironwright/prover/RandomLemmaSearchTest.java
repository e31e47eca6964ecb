package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Checks the claims that are proved with found lemmas, at a bound that the search never samples.
class RandomLemmaSearchTest {

    private static final int BATCH_SIZE = 12;

    /// A node is answered only after it has asked, unless `isOdd()` enables a fault.
    private static final String MODEL =
            """
            import static dev.ironwright.protocols.Values.*;
            import dev.ironwright.protocols.*;
            import java.util.*;
            public class Generated implements Protocol<Generated.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int nodes, @Default("0") int key) {
                    boolean isOdd() { return key / 100 == 77; }
                }
                record Node(long asked, Map<Integer, Long> answers) {}
                record Ask(long round) implements Message {}
                record Answer(long round) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, bounds.nodes, _ -> Outcome.to(new Node(0, Map.of())))
                            .over(Network.«UNORDERED¦UNORDERED_LOSSY¦UNORDERED_DUPLICATING»).mayStop();
                }
                record Send(Bounds bounds) implements HostAction<Node> {
                    public Outcome<Node> step(Node n, Local at) {
                        if (n.asked >= 2) return skip("is done");
                        return to(new Node(n.asked + 1, n.answers)).send(at.«next¦self»(), new Ask(n.asked«¦ + 1¦ + 1¦ + (bounds.isOdd() ? 2 : 1)»));
                    }
                }
                record Reply(Bounds bounds) implements Receive<Node, Ask> {
                    public Outcome<Node> step(Node n, Packet<Ask> in, Local at) {
                        return to(n).send(«in.source()¦in.source()¦in.source()¦bounds.isOdd() ? at.self() : in.source()», new Answer(in.message().round));
                    }
                }
                record Hear() implements Receive<Node, Answer> {
                    public Outcome<Node> step(Node n, Packet<Answer> in, Local at) {
                        return to(new Node(n.asked, put(n.answers, 0, in.message().round)));
                    }
                }
                record WasAsked(At<Node> a) implements Invariant {
                    public boolean holds() { return a.state().answers.getOrDefault(0, 0L) <= a.state().asked; }
                }
            }
            """;

    record Appending(String source) implements LemmaCompiler {
        @Override
        public boolean importsType(Class<?> type) {
            return true;
        }

        @Override
        public Loaded compile(List<InferenceOutcome.InferredLemma> lemmas) {
            var records =
                    String.join(
                            "\n", Values.map(lemmas, InferenceOutcome.InferredLemma::javaSource));
            return TestModels.load(
                    TestModels.withMembers(
                            source, "@ProofOnly interface InferredLemmas {\n" + records + "}"));
        }
    }

    @Tag("integration")
    @Test
    void noFalseClaimOfAModelIsProved() {
        assertEquals(1, compare(0, 1).size());
    }

    static IntStream batches() {
        return Seeds.share(0, 4);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("batches")
    void noFalseClaimOfManyModelsIsProved(int batch) {
        var counts = compare(batch * BATCH_SIZE, BATCH_SIZE);
        System.out.println("batch " + batch + ": " + counts);
        assertTrue(counts.containsAll(List.of("false", "proved with lemmas")), counts::toString);
    }

    private static Multiset<String> compare(int first, int count) {
        var counts = TreeMultiset.<String>create();
        for (int i = first; i < first + count; i++) {
            var source = RandomClockSource.fill(MODEL, Seeds.of(i));
            var model = TestModels.load(source);
            var proof =
                    Prover.proveWithSearch(
                            model,
                            ProofRequest.DEFAULT,
                            new Appending(source),
                            new Control(),
                            _ -> {});
            var instance = model.model().within(Map.of("key", "7750"), Optional.empty());
            var verdict =
                    Checker.check(instance, Plan.DEFAULT.withWorkers(1), new Control(), _ -> {})
                            .verdict();
            boolean isFalse = verdict instanceof Verdict.Violated;
            boolean isProved = proof.report().isProved();
            assertFalse(isFalse && isProved, "seed " + Seeds.of(i) + "\n" + source);
            counts.add(
                    isFalse
                            ? "false"
                            : isProved && proof.search().isPresent()
                                    ? "proved with lemmas"
                                    : "other");
        }
        return counts;
    }
}
