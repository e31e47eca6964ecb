package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.reading.ReadTracker;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.GenerationException;
import dev.ironwright.protocols.internal.shape.ValueShape;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.internal.instrument.ObjectCopier;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Runs each accepted container through everything that copies, renames or encodes values.
@Tag("integration")
class ValueShapesTest {
    private static final String MODEL =
            """
            import com.google.common.collect.*;
            import dev.ironwright.protocols.*;
            import java.util.*;
            import org.pcollections.*;
            public final class Boxes implements Protocol<Boxes.Bounds> {
                record Bounds() {}
                record Item(int rank, HostId owner) implements Comparable<Item> {
                    public int compareTo(Item other) { return Integer.compare(rank, other.rank); }
                }
                record Box(%s value) implements Message {}
                record Host(Box box) {}
                static Box box(HostId owner) {
                    var a = new Item(2, owner);
                    var b = new Item(1, owner);
                    return new Box(%s);
                }
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, 2, at -> Outcome.to(new Host(box(at.self())))
                            .broadcast(at.peers(), box(at.self()))).symmetric(Host.class).mayStop();
                }
                record Store() implements Receive<Host, Box> {
                    public Outcome<Host> step(Host self, Packet<Box> in, Local at) {
                        return to(new Host(in.message()));
                    }
                }
                record Intact(Packet<Box> packet) implements Invariant {
                    public boolean holds() { return packet.message().equals(box(packet.source())); }
                }
            }
            """;

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Optional<Item> | Optional.of(a) |
                    List<Item> | List.of(a, b) |
                    Set<Item> | Set.of(a, b) |
                    Map<Item, Item> | Map.of(a, b, b, a) |
                    SequencedSet<Item> | ImmutableSortedSet.of(a, b) | declare it as a List
                    PMap<Item, Item> | HashTreePMap.singleton(a, b) |
                    SortedSet<Item> | ImmutableSortedSet.<Item>reverseOrder().add(a, b).build() | comparator
                    """)
    void everyConsumerKeepsTheValueOrRejectsIt(String type, String expression, String rejection)
            throws Exception {
        var file =
                Files.writeString(folder.resolve("Boxes.java"), MODEL.formatted(type, expression))
                        .toString();
        assertCopiesAreFaithful(file);

        // Of the four states, two are mirror images. Tables are hashed whole, which hides that.
        var search = Run.of("check", file, "--symmetry", "on", "--por", "off", "--format", "json");
        assertEquals(0, search.exit(), search::toString);
        assertEquals(
                type.startsWith("Table") ? 4 : 3, search.json().get("distinctStates").getAsInt());

        // This compares translated values with the generated code, and encodes every message.
        var export = Run.of("generate", file, "--out", folder + "/out", "--accept", "tested-code");
        assertEquals(rejection == null ? 0 : 151, export.exit(), export::toString);
        if (rejection != null) {
            assertTrue(export.err().replaceAll("\\s+", " ").contains(rejection), export::toString);
        }
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    SortedSet<Item> | ImmutableSortedSet.orderedBy(Item::compareTo).add(a, b).build() |
                    SortedMap<Item, Item> | ImmutableSortedMap.of(a, b, b, a) |
                    Collection<Item> | List.of(a, b) |
                    NavigableSet<Item> | ImmutableSortedSet.of(a, b) |
                    NavigableMap<Item, Item> | ImmutableSortedMap.of(a, b) |
                    SequencedMap<Item, Item> | ImmutableSortedMap.of(a, b) | declare it as a List
                    ImmutableCollection<Item> | ImmutableList.of(a, b) | declare it as a List
                    ImmutableList<Item> | ImmutableList.of(a, b) |
                    ImmutableSet<Item> | ImmutableSet.of(a, b) |
                    ImmutableMap<Item, Item> | ImmutableMap.of(a, b, b, a) |
                    ImmutableBiMap<Item, Item> | ImmutableBiMap.of(a, b, b, a) |
                    ImmutableSortedSet<Item> | ImmutableSortedSet.of(a, b) |
                    ImmutableMultiset<Item> | ImmutableMultiset.of(a, b, a) |
                    ImmutableSortedMultiset<Item> | ImmutableSortedMultiset.of(a, b, a) |
                    ListMultimap<Item, Item> | ImmutableListMultimap.of(a, b, a, b) |
                    SetMultimap<Item, Item> | ImmutableSetMultimap.of(a, a, a, b) |
                    Table<Item, Item, Item> | ImmutableTable.of(a, b, a) |
                    PVector<Item> | TreePVector.from(List.of(a, b)) |
                    PStack<Item> | ConsPStack.from(List.of(a, b)) |
                    PSet<Item> | HashTreePSet.singleton(a) |
                    PBag<Item> | HashTreePBag.from(List.of(a, a)) |
                    OrderedPSet<Item> | OrderedPSet.from(List.of(a, b)) |
                    TreePSet<Item> | TreePSet.of(a, b) |
                    OrderedPMap<Item, Item> | OrderedPMap.singleton(a, b).plus(b, a) |
                    TreePMap<Item, Item> | TreePMap.singleton(a, b).plus(b, a) |
                    SortedMap<Item, Item> | ImmutableSortedMap.<Item, Item>reverseOrder().put(a, b).build() | comparator
                    TreePSet<Item> | TreePSet.of(Comparator.<Item>reverseOrder(), a, b) | comparator
                    """)
    void everyConsumerKeepsARarerValueOrRejectsIt(String type, String expression, String rejection)
            throws Exception {
        everyConsumerKeepsTheValueOrRejectsIt(type, expression, rejection);
    }

    @Test
    void serversWithACustomOrderDoNotStart() throws IOException {
        var source =
                MODEL.formatted(
                        "SortedSet<Item>", "ImmutableSortedSet.<Item>reverseOrder().build()");
        var model = Loader.load(Files.writeString(folder.resolve("Boxes.java"), source).toString());
        var rejection =
                assertThrows(
                        GenerationException.class, () -> GeneratedServers.cached(model, folder));
        assertTrue(rejection.getMessage().contains("custom comparator"), rejection::toString);
    }

    @Test
    void customOrderAfterTheInitialStateIsRejected() throws IOException {
        var source =
                MODEL.formatted("SortedSet<Item>", "ImmutableSortedSet.of(a, b)")
                        .replace("in.message()", "new Box(in.message().value().reversed())");
        var file = Files.writeString(folder.resolve("Boxes.java"), source).toString();
        var export = Run.of("generate", file, "--out", folder.resolve("out").toString());
        assertEquals(151, export.exit(), export::toString);
        assertTrue(export.err().contains("comparator"), export::toString);
    }

    private static void assertCopiesAreFaithful(String file) throws ReflectiveOperationException {
        var model = Loader.load(file).model();
        var state =
                new SuccessorGenerator(model.within(Map.of(), Optional.empty()))
                        .initialStates()
                        .getFirst();
        var box = state.network().getFirst().message();
        var value = ValueShape.RECORD.children(box).getFirst();
        var shape = ValueShape.of(value);
        for (var order : ValueShape.Order.values()) {
            var rebuilt =
                    shape.rebuild(
                            value, shape.children(value), ValueShape.comparatorOf(value), order);
            assertEquals(value, rebuilt);
            assertEquals(value.toString(), rebuilt.toString());
            assertEquals(StableHash.of(value), StableHash.of(rebuilt));
        }

        var otherLoader = Loader.load(file).model().type().getClassLoader();
        var copy = new ObjectCopier(model.type().getClassLoader(), otherLoader).copyNonNull(box);
        assertEquals(box.toString(), copy.toString());
        var copiedItems = shape.children(ValueShape.RECORD.children(copy).getFirst());
        copiedItems.forEach(item -> assertEquals(otherLoader, item.getClass().getClassLoader()));

        var tracker = new ReadTracker(model.type());
        if (ValueShape.hasCustomOrder(value)
                || Set.of(ValueShape.BAG, ValueShape.MULTIMAP, ValueShape.TABLE).contains(shape)) {
            var rejection = assertThrows(RuntimeException.class, () -> tracker.untrackedCopy(box));
            assertTrue(rejection.getMessage().contains("read tracking does not support"));
        } else {
            assertEquals(box.toString(), tracker.untrackedCopy(box).toString());
        }
    }
}
