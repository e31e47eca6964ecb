package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.report.Expectation;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Equal values are separate states where the model may behave differently.
class EqualValuesTest {

    /// Stores one of two equal values, and evaluates an expression on it.
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import com.google.common.collect.*;
            import java.util.*;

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
                    """)
    void anObservedDifferenceIsExplored(String type, String value, String claim) {
        assertEquals("violated:Holds", Expectation.found(check(type, value, claim).verdict()));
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
                    """)
    void anUnobservedDifferenceAddsNoStates(String type, String value, String claim) {
        var report = check(type, value, claim);
        assertEquals("holds", Expectation.found(report.verdict()));
        assertEquals(3, report.census().distinct());
    }

    @ParameterizedTest
    @CsvSource({
        "Reply, holds",
        "Pick, holds",
        "Waiters, violated:SecondNeverOwns",
        "Entries, violated:LogsAgree"
    })
    void examplesHaveTheirVerdicts(String name, String verdict) throws IOException {
        var file = Path.of("src/test/resources/models/values", name + ".java");
        assertEquals(verdict, Expectation.found(check(name, Files.readString(file)).verdict()));
    }

    private static Report check(String type, String value, String claim) {
        return check(
                "Twins",
                MODEL.replace("$TYPE", type).replace("$VALUE", value).replace("$CLAIM", claim));
    }

    private static Report check(String name, String source) {
        var model = Loader.compile(List.of(new SourceFile(name + ".java", source))).model();
        return Checker.check(
                model.within(Map.of(), Optional.empty()),
                Plan.DEFAULT.withWorkers(1),
                new Control(),
                Progress.Listener.SILENT);
    }
}
