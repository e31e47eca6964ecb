package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.SimulatedCluster;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/// Equal values are separate states where the model may behave differently.
class EqualValuesTest {

    /// A model template that stores one of two equal values and evaluates a claim on it.
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import com.google.common.collect.*;
            import java.util.*;

            class Ids { static final Twins.Id TWO = new Twins.Id(2); }
            public class Twins implements Protocol<Twins.Bounds> {
                record Bounds() {}
                record Id(int n) { static final Id ONE = new Id(1); }
                record Entry(int key, long extra) {
                    public boolean equals(Object o) { return o instanceof Entry e && e.key == key; }
                    public int hashCode() { return key; }
                }
                record Box($TYPE value) implements Message {}
                record Node(Optional<Box> box) {}
                static <T> T first(Iterable<T> all) { return all.iterator().next(); }
                static boolean ascends(Set<Integer> all, int[] last) {
                    return all.stream().allMatch(n -> last[0] < (last[0] = n));
                }
                public Setup setup(Bounds b) {
                    return new Setup().hosts(Node.class, 1, at -> Outcome.to(new Node(Optional.empty())));
                }
                record Send(boolean b) implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        var list = b ? List.of(2, 1) : List.of(1, 2);
                        return to(self).send(at.self(), new Box($VALUE));
                    }
                }
                record Store() implements Receive<Node, Box> {
                    public Outcome<Node> step(Node self, Packet<Box> in, Local at) {
                        return to(new Node(Optional.of(in.message())));
                    }
                }
                record Holds(At<Node> node) implements Invariant {
                    public boolean holds() {
                        if (node.state().box.isEmpty()) return true;
                        var v = node.state().box.get().value();
                        return $CLAIM;
                    }
                }
            }
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Set<Integer> | ImmutableSet.copyOf(list) | first(v) == 1
                    Set<Integer> | ImmutableSet.copyOf(list) | ("" + v).startsWith("[1")
                    Set<Integer> | Collections.unmodifiableSet(new LinkedHashSet<>(list)) | v.stream().map(n -> n).findFirst().get() == 1
                    Map<Integer, Integer> | Maps.toMap(list, n -> n) | first(new LinkedHashMap<>(v).values()) == 1
                    List<Set<Integer>> | List.of(ImmutableSet.copyOf(list)) | v.stream().allMatch(s -> first(s) == 1)
                    Optional<Set<Integer>> | Optional.of(ImmutableSet.copyOf(list)) | first(v.get()) == 1
                    SortedSet<Integer> | b ? ImmutableSortedSet.of(1).descendingSet() : ImmutableSortedSet.of(1) | v.headSet(0).isEmpty()
                    Set<Entry> | Set.of(new Entry(1, list.get(0))) | first(v).extra() + 1 == 2
                    Id | b ? new Id(1) : Id.ONE | v == Id.ONE
                    Id | b ? new Id(2) : Ids.TWO | v == Ids.TWO
                    Set<Integer> | ImmutableSet.copyOf(list) | ascends(v, new int[1])
                    Entry | new Entry(1, list.get(0)) | node.state().toString().contains("extra=1")
                    Set<Integer> | ImmutableSet.copyOf(list) | node.state().box.stream().allMatch(x -> ("" + x).contains("1, 2"))
                    Set<Integer> | ImmutableSet.copyOf(list) | node.state().box.get().toString().contains("1, 2")
                    """)
    void equalValuesThatModelDistinguishesAreSeparateStates(
            String type, String value, String claim) {
        assertEquals("violated:Holds", label(check(type, value, claim).verdict()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Set<Integer> | ImmutableSet.copyOf(list) | v.contains(1) && v.stream().allMatch(n -> n > 0)
                    Set<Integer> | ImmutableSet.copyOf(list) | first(new TreeSet<>(v)) == 1
                    Set<Integer> | Collections.unmodifiableSet(new HashSet<>(list)) | first(v) == 1
                    List<Set<Integer>> | List.of(ImmutableSet.copyOf(list)) | v.get(0).size() == 2
                    Entry | new Entry(1, list.get(0)) | new Entry(v.key, v.extra + 1).key == 1
                    Id | b ? new Id(1) : Id.ONE | v.equals(Id.ONE)
                    SortedSet<Integer> | b ? ImmutableSortedSet.copyOf(Integer::compare, list) : ImmutableSortedSet.copyOf(list) | v.headSet(2).contains(1)
                    """)
    void equalValuesThatModelCannotDistinguishAreOneState(String type, String value, String claim) {
        var report = check(type, value, claim);
        assertEquals("holds", label(report.verdict()));
        assertEquals(3, report.census().distinct());
    }

    @ParameterizedTest
    @CsvSource({
        "Reply, holds",
        "Pick, holds",
        "Waiters, violated:SecondNeverOwns",
        "Entries, violated:LogsAgree"
    })
    void exampleModelsWithEqualValuesGetExpectedVerdicts(String name, String verdict)
            throws IOException {
        var file = Path.of("src/test/resources/models/values", name + ".java");
        assertEquals(verdict, label(check(name, Files.readString(file)).verdict()));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void referenceComparisonWithAConstantFindsTheViolationOnACluster(int seed) {
        var report = checkOnCluster(source("Id", "b ? Id.ONE : Ids.TWO", "v != Ids.TWO"), seed);
        assertEquals("violated:Holds", label(report.verdict()));
    }

    /// The second order appears only in states whose fingerprints are already known.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void clusterReportsErrorWhenIterationOrderOfEqualSetsMatters(int seed) {
        var value = "ImmutableSet.copyOf(self.box.isEmpty() ? List.of(1, 2) : List.of(2, 1))";
        var report = checkOnCluster(source("Set<Integer>", value, "first(v) == 1"), seed);
        var failed = assertInstanceOf(Verdict.Failed.class, report.verdict());
        assertTrue(
                failed.mistake().what().contains("cannot distinguish equal values"),
                failed::toString);
    }

    private static Report checkOnCluster(String source, int seed) {
        var instance = instance("Twins", source);
        try (var cluster = new SimulatedCluster(instance, new SplittableRandom(Seeds.of(seed)))) {
            return Checker.checkOn(
                    cluster, instance, Plan.DEFAULT, new Control(), Progress.Listener.SILENT);
        }
    }

    private static String source(String type, String value, String claim) {
        return MODEL.replace("$TYPE", type).replace("$VALUE", value).replace("$CLAIM", claim);
    }

    private static Instance instance(String name, String source) {
        return Loader.compile(List.of(new SourceFile(name + ".java", source)))
                .model()
                .within(Map.of(), Optional.empty());
    }

    private static Report check(String type, String value, String claim) {
        return check("Twins", source(type, value, claim));
    }

    private static Report check(String name, String source) {
        return Agreement.check(instance(name, source), Plan.DEFAULT.withWorkers(1));
    }

    private static String label(Verdict verdict) {
        return verdict instanceof Verdict.Violated violated
                ? "violated:" + violated.property()
                : verdict.label();
    }
}
