package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.edited;
import static dev.ironwright.prover.TestModels.prove;
import static dev.ironwright.prover.TestModels.withMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Tests that recursion, nested quantifiers and sealed types of one variant get a verdict.
@Tag("integration")
class TranslationLimitsTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            import java.util.stream.*;
            public class Post implements Protocol<Post.Bounds> {
                record Bounds(@Default("2") @Range(min = 1) int nodes) {}
                record Node(List<Integer> log, int sum) {}
                record Card(int value) implements Message {}
                public Setup setup(Bounds bounds) {
                    return new Setup()
                        .hosts(Node.class, bounds.nodes, at -> Outcome.to(new Node(List.of(), 1)).send(at.next(), new Card(1)))
                        .over(Network.UNORDERED).fairDelivery();
                }
                record Read() implements Receive<Node, Card> {
                    public Outcome<Node> step(Node self, Packet<Card> in, Local at) {
                        var log = Values.append(self.log, 1);
                        return to(new Node(log, self.sum));
                    }
                }
                record Trivial() implements Invariant { public boolean holds() { return true; } }
            }
            """;

    @Test
    void proofsInTestsHaveOnlyWorkLimits() {
        assertTrue(ProofRequest.DEFAULT.timeLimit().compareTo(Duration.ofDays(1)) > 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    return n < 2 ? 1 : f(log, n - 1) + f(log, n - 2); ~ ''
                    return n < 2 ? 1 : g(log, n - 1) + g(log, n - 2); ~ static int g(List<Integer> log, int n) { return f(log, n) + f(log, n - 1); }
                    return g(log, n).size(); ~ static List<Integer> g(List<Integer> log, int n) { if (n == 0) return log; var all = new ArrayList<Integer>(); for (int i = 0; i < log.size(); i++) { for (var x : g(log.subList(i, log.size()), n - 1)) all.add(x); } return all; }
                    return g(log, n).anyMatch(x -> x > 0) ? 1 : 0; ~ static Stream<Integer> g(List<Integer> log, int n) { return n == 0 ? log.stream() : log.stream().flatMap(x -> g(log, n - 1)); }
                    """)
    void recursionIsListedWithTheOtherRejections(String body, String helper) {
        var source =
                withMembers(
                        edited(
                                MODEL,
                                "self.sum)",
                                "f(log, self.sum) + Integer.bitCount(self.sum))"),
                        "static int f(List<Integer> log, int n) { " + body + " }" + helper);
        var rejections = prove(source).findings().unsupported();
        assertEquals("recursion", rejections.getFirst().construct());
        assertTrue(rejections.getLast().construct().contains("bitCount"), rejections::toString);
    }

    /// Each line of the method is rejected, and all but the first are inside or after another.
    @Test
    void allRejectionsAreListedWithTheirLinesAndRemedies() {
        var method =
                """
                static int f(List<Integer> log, int n) { var kept = new LinkedList<>(log)
                    .stream().takeWhile(x ->
                        Integer.bitCount(x) > 0)
                    .map(x -> Integer.reverse(x)).toList(); int k = 0;
                    do {
                        if (k > 3) break; k += Integer.highestOneBit(k) + 1; } while (k < 2);
                    if (k > 0) k = Integer.lowestOneBit(k);
                    try {
                        k = Integer.rotateLeft(k, 1);
                    } finally { k *= 1; }
                    if (k > 99 && log.removeIf(x ->
                        Math.negateExact(x) > 0)) return 0;
                    return List.copyOf(Set.copyOf(Values.append(kept, 1))).getFirst(); }
                record Ends(At<Node> node) implements Eventually { public boolean holds() { return Integer.signum(node.state().sum) > 0; } }
                """;
        var source = withMembers(edited(MODEL, "self.sum)", "f(log, self.sum))"), method);
        int firstLine = (int) source.substring(0, source.indexOf("static int f")).lines().count();
        var request = ProofRequest.DEFAULT.withLiveness(true);
        var rejections = prove(source, request).findings().unsupported();
        var lines = rejections.stream().map(it -> it.line()).sorted().toList();
        assertTrue(lines.getFirst() >= firstLine, rejections::toString);
        assertEquals(
                IntStream.range(0, (int) method.lines().count())
                        .mapToObj(i -> lines.getFirst() + i)
                        .toList(),
                lines,
                rejections::toString);
        rejections.forEach(it -> assertTrue(it.remedy().isPresent(), it::toString));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    Text; new Word(7, 8); record Word(int a, int b) implements Text {}
                    Optional<Text>; Optional.of(new Blank()); record Blank() implements Text {}
                    Text; Sign.DOT; enum Sign implements Text { DOT, DASH }
                    """)
    void messageMayHoldASealedTypeOfOneVariant(String type, String value, String variant) {
        var source =
                edited(edited(MODEL, "Card(int", "Card(" + type), "Card(1)", "Card(" + value + ")");
        assertProved(prove(withMembers(source, "sealed interface Text {} " + variant)));
    }

    @Test
    void plannedClaimMayPassAListToOpaqueCode() {
        var source =
                withMembers(
                        edited(MODEL, "self.sum)", "sumOf(log))"),
                        """
                        @Opaque static int sumOf(List<Integer> log) { return log.stream().mapToInt(it -> it).sum(); }
                        @Proof record Summed(At<Node> node) implements Invariant {
                            public boolean holds() { return node.state().log.isEmpty() || node.state().sum == sumOf(node.state().log); }
                        }
                        """);
        var request =
                ProofRequest.DEFAULT
                        .withProperties(List.of("Summed"))
                        .withCounterexampleSearch(false);
        assertEquals(
                "Read preserves Summed",
                prove(source, request).findings().failures().getFirst().obligation().description());
    }

    @Test
    void smallRangeIsExpandedInsideAnotherQuantifier() {
        var source =
                withMembers(
                        MODEL,
                        """
                        record Small(Packet<Card> card, At<Node> node) implements Invariant {
                            public boolean holds() { return card.message().value <= node.state().sum; }
                        }
                        record Arrives(At<Node> node) implements Eventually {
                            public boolean holds() { return !node.state().log.isEmpty(); }
                        }
                        """);
        var request =
                ProofRequest.DEFAULT
                        .withLiveness(true)
                        .withFixedBounds(Map.of("nodes", "3"))
                        .withCounterexampleSearch(false);
        assertEquals(
                "Arrives", prove(source, request).findings().livenessProofs().getFirst().claim());
    }
}
