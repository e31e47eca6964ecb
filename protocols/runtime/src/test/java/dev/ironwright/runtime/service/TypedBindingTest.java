package dev.ironwright.runtime.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.pcollections.OrderedPMap;
import org.pcollections.OrderedPSet;
import org.pcollections.PMap;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;
import org.pcollections.TreePVector;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

class TypedBindingTest {

    enum Colour implements Figure {
        RED,
        GREEN {
            @Override
            public String toString() {
                return "other";
            }
        }
    }

    sealed interface Figure {}

    record Dot() implements Figure {}

    record Group(PVector<Figure> parts, Optional<String> name) implements Figure {}

    record Scalars(
            long count,
            double size,
            char mark,
            boolean isSet,
            BigDecimal price,
            Instant time,
            String text) {}

    record Drawing(
            OrderedPMap<Figure, OrderedPSet<Long>> figures,
            TreePMap<String, Scalars> notes,
            PVector<Colour> colours)
            implements TypedMachine<Drawing, Figure, Map<Figure, Set<Long>>> {
        @Override
        public Applied<Drawing, Map<Figure, Set<Long>>> apply(Figure command) {
            return new Applied<>(this, Map.copyOf(figures));
        }

        @Override
        public String migrate(String saved) {
            return saved.replaceFirst("^\\{\"colors\"", "{\"colours\"");
        }
    }

    private static final Drawing EMPTY =
            new Drawing(OrderedPMap.empty(), TreePMap.empty(), TreePVector.empty());

    private final TypedBinding<Drawing, Figure, Map<Figure, Set<Long>>> binding =
            new TypedBinding<>(EMPTY);

    private static String randomText(Random random) {
        var pieces = List.of("a", "\"", "\\", "$1", "\n", "\0", "é", "\uD83D", "\uDE00", "null");
        return random.ints(random.nextInt(6), 0, pieces.size())
                .mapToObj(pieces::get)
                .collect(Collectors.joining());
    }

    private static Figure randomFigure(Random random) {
        return switch (random.nextInt(3)) {
            case 0 -> new Dot();
            case 1 -> random.nextBoolean() ? Colour.RED : Colour.GREEN;
            default ->
                    new Group(
                            TreePVector.from(
                                    Stream.generate(() -> randomFigure(random))
                                            .limit(random.nextInt(4))
                                            .toList()),
                            Optional.of(randomText(random)).filter(_ -> random.nextBoolean()));
        };
    }

    private static Drawing randomDrawing(Random random) {
        var figures = new LinkedHashMap<Figure, OrderedPSet<Long>>();
        var notes = EMPTY.notes;
        for (double size :
                List.of(Double.NaN, -0.0, Double.NEGATIVE_INFINITY, random.nextGaussian())) {
            figures.put(
                    randomFigure(random),
                    OrderedPSet.from(random.longs(random.nextInt(5)).boxed().toList()));
            var price = BigDecimal.valueOf(random.nextLong(), random.nextInt(-5, 5));
            var time = Instant.ofEpochMilli(random.nextLong());
            notes =
                    notes.plus(
                            randomText(random),
                            new Scalars(
                                    random.nextLong(),
                                    size,
                                    (char) random.nextInt(),
                                    random.nextBoolean(),
                                    price,
                                    time,
                                    randomText(random)));
        }
        return new Drawing(OrderedPMap.from(figures), notes, TreePVector.singleton(Colour.GREEN));
    }

    @Test
    void randomStatesAreRestoredWithTheirOrder() {
        for (int seed = 0; seed < 300; seed++) {
            var drawing = randomDrawing(new Random(seed));
            var stored = binding.save(drawing).getBytes(UTF_8);

            var restored = binding.restore(new String(stored, UTF_8));

            assertEquals(drawing, restored);
            assertEquals(drawing.toString(), restored.toString());
        }
    }

    /// Journals hold the digests of replies, so these texts must never change.
    @Test
    void formatIsStableAndRepliesAreSorted() {
        var figures = new LinkedHashMap<Figure, OrderedPSet<Long>>();
        figures.put(new Dot(), OrderedPSet.from(List.of(10L, 9L)));
        figures.put(Colour.GREEN, OrderedPSet.empty());
        var note = new Scalars(1, 0.5, '<', true, new BigDecimal("1.50"), Instant.EPOCH, null);
        var drawing =
                new Drawing(
                        OrderedPMap.from(figures), TreePMap.singleton("a", note), EMPTY.colours);
        var command = binding.encodeCommand(new Group(TreePVector.empty(), Optional.empty()));

        assertEquals("{'Group':{'parts':[],'name':null}}", command.replace('"', '\''));
        assertEquals(
                "[[{'Colour':'GREEN'},[]],[{'Dot':{}},[9,10]]]",
                binding.apply(drawing, command).reply().replace('"', '\''));
        assertEquals(
                "{'figures':[[{'Dot':{}},[10,9]],[{'Colour':'GREEN'},[]]],'notes':{'a':{'count':1,"
                        + "'size':0.5,'mark':'<','isSet':true,'price':'1.50',"
                        + "'time':'1970-01-01T00:00:00Z','text':null}},'colours':[]}",
                binding.save(drawing).replace('"', '\''));
    }

    @Test
    void newCollectionsAreEmptyAndOtherChangesAreMigrated() {
        assertEquals(EMPTY, binding.restore("{}"));
        assertEquals(List.of(Colour.RED), binding.restore("{\"colors\":[\"RED\"]}").colours);
    }

    private static void assertRejected(String expected, Executable task) {
        var message = assertThrows(IllegalArgumentException.class, task).getMessage();
        assertTrue(message.contains(expected), message);
    }

    @Test
    void storedDataIsNeverDroppedOrInvented() {
        Map.of(
                        "{'title':'a'}",
                        "Drawing has no component title",
                        "{'colours':['BLUE']}",
                        "Colour has no constant BLUE",
                        "{'figures':[[{'Line':{}},[]]]}",
                        "Figure has no case Line",
                        "{'figures':[[{'Dot':{}},[1,1]]]}",
                        "Drawing.figures has a duplicate",
                        "{'notes':{'a':{}}}",
                        "Scalars.count has no value",
                        "{'notes':{'a':{'count':9223372036854775808}}}",
                        "Scalars.count does not fit",
                        "{'notes':{'a':{'count':1.5}}}",
                        "Scalars.count does not fit",
                        "{'notes':1}",
                        "Drawing.notes does not fit",
                        "{} {}",
                        "malformed")
                .forEach((json, error) ->
                        assertRejected(error, () -> binding.restore(json.replace('\'', '"'))));
    }

    @Test
    void commandsWithNullOrDeepNestingFail() {
        var withNull = binding.encodeCommand(new Group(null, Optional.empty()));

        assertRejected("Group.parts is null", () -> binding.apply(EMPTY, withNull));
        assertRejected(
                "nested too deeply",
                () -> binding.apply(EMPTY, "{\"Group\":{\"parts\":[".repeat(10_000)));
    }

    record Unsupported(
            PMap<String, String> ofUnknownOrder,
            HashMap<String, String> mutable,
            Map<String, String> possiblyMutable,
            TreePMap<String, Optional<List<String>>> mutableInside,
            SortedSet<String> possiblyATreeSet,
            Object untyped,
            PVector<?> wildcard,
            Runnable unsealed,
            TreePSet<Dot> unsortable,
            Optional<Optional<String>> nested,
            OrderedPSet<byte[]> byIdentity) {}

    @Test
    void typesThatCannotBeRestoredAreRejected() {
        for (var component : Unsupported.class.getRecordComponents()) {
            assertRejected(
                    "the state has the type",
                    () -> new ValueTypes(component.getGenericType(), String.class, Void.class));
        }
        var reversed =
                new Drawing(
                        EMPTY.figures,
                        TreePMap.empty(Comparator.<String>reverseOrder()),
                        EMPTY.colours);
        assertRejected("comparator", () -> new TypedBinding<>(reversed));
    }

    @Test
    void initialStateCountsAsCode() {
        var other = new TypedBinding<>(randomDrawing(new Random(1)));

        assertNotEquals(binding.fingerprint(), other.fingerprint());
    }

    @Test
    void failureHasTheExceptionsNameAndMessage() {
        var failure =
                assertThrows(
                        CommandFailedException.class,
                        () ->
                                CommandFailedException.throwIfReportedBy(
                                        "failed: a.Bank$Überzogen: by: 5\nEUR"));

        assertEquals("a.Bank$Überzogen", failure.exceptionName());
        assertEquals("by: 5\nEUR", failure.getMessage());
    }
}
