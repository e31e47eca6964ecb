package dev.ironwright.launcher;

import static dev.ironwright.launcher.ModelVersions.assertContains;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.LoopOptions;
import dev.ironwright.runtime.internal.host.ActionFailures;
import dev.ironwright.runtime.internal.host.DurableHost;
import dev.ironwright.runtime.internal.host.HostActionRunner;
import dev.ironwright.runtime.internal.host.Snapshots;
import dev.ironwright.runtime.simulation.TrialRun;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Tests that servers reject collections that their codec would change, although no search has
/// seen them.
@Tag("extended")
class ServerCollectionsTest {

    private static final String MODEL =
            """
            import com.google.common.collect.*;
            import dev.ironwright.protocols.*;
            import java.util.*;
            import org.pcollections.*;

            public final class Shelves implements Protocol<Shelves.Bounds> {
                record Parameters(@Default("0") int kind) {}
                record Bounds(Parameters parameters) {}
                record Box<T>(T value) {}
                sealed interface Shelf {}
                record Sorted(SortedSet<Integer> values) implements Shelf {}
                record Index(Map<Integer, Integer> values) implements Shelf {}
                record Any(Optional<Collection<Integer>> values) implements Shelf {}
                record Boxed(Box<PSet<Integer>> values) implements Shelf {}
                record Groups(Multimap<Integer, PMap<Integer, Integer>> values) implements Shelf {}
                record Bag(Multiset<Integer> values) implements Shelf {}
                record Node(List<Shelf> shelves, boolean isOpen) {}
                record Note(List<Shelf> shelves) implements Message {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, 2, _ -> Outcome.to(new Node(List.of(), false))).mayStop();
                }

                static Shelf shelf(int kind) {
                    return switch (kind) {
                        case 0 -> new Sorted(ImmutableSortedSet.of(1, 2));
                        case 1 -> new Sorted(ImmutableSortedSet.<Integer>reverseOrder().add(1).build());
                        case 2 -> new Sorted(ImmutableSortedSet.<Integer>orderedBy(Integer::compare).add(1, 2).build());
                        case 3 -> new Sorted(ImmutableSortedSet.<Integer>orderedBy((a, b) -> b - a).add(1, 2).build());
                        case 4 -> new Index(ImmutableSortedMap.<Integer, Integer>reverseOrder().put(1, 2).build());
                        case 5 -> new Any(Optional.of(List.of(1)));
                        case 6 -> new Any(Optional.of(Set.of(1)));
                        case 7 -> new Boxed(new Box<>(HashTreePSet.singleton(1)));
                        case 8 -> new Boxed(new Box<>(TreePSet.singleton(1)));
                        case 9 -> new Groups(ImmutableListMultimap.of(1, HashTreePMap.singleton(1, 2)));
                        case 10 -> new Groups(ImmutableSetMultimap.of(1, HashTreePMap.singleton(1, 2)));
                        case 11 -> new Groups(ImmutableListMultimap.of(1, OrderedPMap.singleton(1, 2)));
                        default -> new Bag(ImmutableSortedMultiset.<Integer>reverseOrder().add(1).build());
                    };
                }

                record Fill(Parameters parameters) implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        if (!self.shelves.isEmpty()) return skip("is full");
                        var shelves = List.of(shelf(parameters.kind));
                        return to(new Node(shelves, self.isOpen)).send(at.next(), new Note(shelves));
                    }
                }

                record Open() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) {
                        return self.isOpen ? skip("is open") : to(new Node(self.shelves, true));
                    }
                }

                record Read() implements Receive<Node, Note> {
                    public Outcome<Node> step(Node self, Packet<Note> in, Local at) { return stay(); }
                }
            }
            """;

    private static final List<HostName> NODES =
            List.of(new HostName("node", 0), new HostName("node", 1));

    @TempDir private static Path classes;
    private static HostCode code;

    @BeforeAll
    static void export() throws IOException {
        code = ModelVersions.compile(ModelVersions.project(MODEL), classes);
    }

    @ParameterizedTest
    @CsvSource({
        "0,",
        "2,",
        "5,",
        "7,",
        "9,",
        "1, Sorted.values holds a sorted collection with a custom comparator",
        "3, Sorted.values holds a sorted collection with a custom comparator",
        "4, Index.values holds a sorted collection with a custom comparator",
        "6, its type Collection as java.util.List",
        "8, Box.value holds an instance of TreePSet",
        "10, Groups.values holds an instance of ImmutableSetMultimap",
        "11, Groups.values holds an instance of OrderedPMap",
        "12, Bag.values holds a sorted collection with a custom comparator"
    })
    void collectionIsSentAndStoredOnlyIfItIsDecodedAsItIs(String kind, String problem)
            throws IOException {
        var parameters = Map.of("kind", kind);
        var failure = TrialRun.run(code, NODES, parameters, List.of()).failure();
        var host = new DurableHost(new HostSetup(code, NODES.getFirst(), NODES, parameters));
        var _ = host.host.act(0);
        var snapshot = Snapshots.captureVerified(host);

        if (problem == null) {
            assertEquals("", failure.orElse(""));
            var _ = snapshot.encode();
        } else {
            assertContains(problem, failure.orElseThrow());
            assertContains(problem, assertThrows(IOException.class, snapshot::encode).getMessage());
        }
    }

    /// A host without a supervisor takes the step, as the servers of 0.5.0 did.
    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void replayRejectsAStepOnlyIfTheServerDid(boolean isSupervised, long sentCount)
            throws IOException {
        var setup = new HostSetup(code, NODES.getFirst(), NODES, Map.of("kind", "1"));
        var host = new DurableHost(setup);
        var counters = new Counters();
        if (isSupervised) {
            host.host.supervise(new ActionFailures(host, counters, _ -> {}));
        }
        var _ =
                new HostActionRunner(host, code, LoopOptions.defaults(_ -> {}), counters)
                        .runUntilIdle(true);
        var recovered = new DurableHost(setup);

        recovered.journalReplayer().changes(host.journalBuffer().takeFrame(host.sentMessageCount));

        assertEquals(sentCount, recovered.sentMessageCount);
        assertArrayEquals(host.host.state().get(), recovered.host.state().get());
    }
}
