package dev.ironwright.operations.bound;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.estimate.UnboundedFieldDetector;
import dev.ironwright.operations.induct.LemmaInserter;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

class SuggestedBoundTest {
    private static final String HOSTS =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;

            public class Grow implements Protocol<Grow.Bounds> {
                record Bounds() {}
                record BoundedNodeX() {}
                sealed interface Ballot {}
                record Round(int n, int port) implements Ballot {}
                record Ping() implements Message {}
                private record Node(%s x) {}

                public Setup setup(Bounds bounds) {
                    return new Setup()
                            .hosts(Node.class, 2, _ -> Outcome.to(new Node(%s)))
                            .over(Network.UNORDERED);
                }

                record Act() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        var x = self.x;
                        return to(new Node(%s))%s;
                    }
                }
            }
            """;

    private static Loaded compile(String source) {
        return Loader.compile(List.of(new SourceFile("Grow.java", source)));
    }

    private static Instance instanceOf(Loaded model) {
        return model.model().within(Map.of(), Optional.empty());
    }

    private static Optional<SuggestedBound> suggest(Loaded model) {
        var quantities = UnboundedFieldDetector.find(instanceOf(model));
        assertEquals(1, UnboundedFieldDetector.partNamesOf(quantities).size());
        return SuggestedBound.of(model, instanceOf(model), quantities);
    }

    private static void assertIsBoundedBy(String condition, String source) {
        var model = compile(source);
        var bound = suggest(model).orElseThrow();
        var lines = bound.edited().lines();
        assertTrue(lines.get(bound.firstLine() - 1).contains("/// Keeps"), lines::toString);
        assertTrue(bound.edited().text().contains("return " + condition + ";"), lines::toString);
        var report =
                Checker.check(
                        instanceOf(LemmaInserter.compileWith(model, bound.edited())),
                        Plan.DEFAULT.withMaxStates(10_000),
                        new Control(),
                        Progress.Listener.SILENT);
        assertInstanceOf(Verdict.Holds.class, report.verdict());
        assertTrue(report.census().distinct() > 2);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    long          | 100                | x + 10                   | x() <= 120
                    int           | 0                  | x - 1                    | x() >= -2
                    Round         | new Round(0, 8080) | new Round(x.n + 1, 8080) | x().n() <= 2
                    List<Boolean> | List.of()          | Values.append(x, true)   | x().size() <= 2
                    Map<Integer, Integer> | Map.of(7, 0) | Map.of(7, x.get(7) + 1) | x().values().stream().allMatch(it -> it <= 2)
                    Optional<Integer> | Optional.of(0) | x.map(n -> n + 1)        | x().stream().allMatch(it -> it <= 2)
                    """)
    void boundLimitsOnlyTheQuantityThatGrows(
            String type, String initial, String next, String condition) {
        assertIsBoundedBy("host.state()." + condition, HOSTS.formatted(type, initial, next, ""));
    }

    @Test
    void packetsAreBoundedIfNoFieldGrows() {
        assertIsBoundedBy(
                "packets.size() <= 4",
                HOSTS.formatted("int", 0, 0, ".send(at.next(), new Ping())"));
    }

    @Test
    void sharedVariablesAreBoundedInAFileWithoutImports() {
        assertIsBoundedBy(
                "shared.n() <= 2",
                """
                package example;
                record Total(int n) {}
                public class Grow implements #Protocol<Grow.Bounds> {
                    record Bounds(@#Default("3") int unused) {}
                    public #Setup setup(Bounds bounds) { return new #Setup().shared(new Total(0)); }
                    record Add() implements #SharedAction<Total> {
                        public #Outcome<Total> step(Total it) { return to(new Total(it.n() + 1)); }
                    } }
                """
                        .replace("#", "dev.ironwright.protocols."));
    }

    @Test
    void boundThatDoesNotCompileIsNotSuggested() {
        var source =
                HOSTS.formatted("Ballot", "new Round(0, 0)", "new Round(((Round) x).n + 1, 0)", "");
        assertEquals(Optional.empty(), suggest(compile(source)));
    }
}
