package dev.ironwright.runtime.internal.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

class MachineTest {

    interface Ledger {
        String save();

        static Ledger restored(String saved) {
            return new Sum(Integer.parseInt(saved), "");
        }
    }

    record Sum(int total, String unsaved) implements Ledger {
        @Override
        public String save() {
            return total < 0 ? "negative" : "" + total;
        }
    }

    record Box<T>(T value) {}

    sealed interface Slot {}

    record Filled(Box<Ledger> box) implements Slot {}

    record Shards(Map<String, List<Slot>> slots, Optional<Ledger> spare) {}

    record Table(Map<String, Sum> sums) {}

    static final class Cell {
        int value;
        transient int cache;

        Cell(int value, int cache) {
            this.value = value;
            this.cache = cache;
        }
    }

    record Global() {
        static final List<String> ENTRIES = new ArrayList<>();
    }

    private static Machine machineOf(Ledger ledger) {
        return MachineFinder.findIn(new Box<>(ledger)).getFirst();
    }

    private static boolean differ(Object original, Object copy) {
        return new FieldComparison(true)
                .findDifference(new Box<>(original), new Box<>(copy))
                .isPresent();
    }

    @Test
    void machinesOfAnyInterfaceAreFoundAtAnyDepth() {
        var first = new Sum(1, "");
        var second = new Sum(2, "");
        var state =
                new Shards(Map.of("a", List.of(new Filled(new Box<>(second)))), Optional.of(first));
        assertEquals(
                List.of(first, second),
                MachineFinder.findIn(state).stream().map(Machine::value).toList());
        assertEquals(List.of(), MachineFinder.findIn(new Table(Map.of("a", first))));
    }

    @Test
    void finalFieldsAndImmutableCollectionsAreProvablyImmutable() {
        for (var value :
                List.of(
                        "a",
                        Instant.EPOCH,
                        Optional.of(List.of(Set.of(1))),
                        new Table(Map.of("a", new Sum(1, ""))))) {
            assertTrue(Immutability.isProvable(new Box<>(value)), value::toString);
        }
    }

    @Test
    void anyMutablePartPreventsTheProof() {
        for (var value :
                List.of(
                        new Cell(1, 1),
                        new int[1],
                        new AtomicLong(),
                        new ArrayList<String>(),
                        new Table(new HashMap<>()),
                        new Table(Collections.unmodifiableMap(new HashMap<>())),
                        Map.of("a", List.of(Optional.of(new Cell(1, 1)))))) {
            assertFalse(Immutability.isProvable(new Box<>(value)), value::toString);
        }
        assertFalse(Immutability.isProvable(new Global()));
    }

    @Test
    void equivalentCopiesAreAccepted() {
        assertFalse(
                differ(Map.of("a", new Cell(1, 1)), new TreeMap<>(Map.of("a", new Cell(1, 0)))));
        assertFalse(differ(new int[] {1}, new int[] {1}));
        assertFalse(differ(new AtomicLong(1), new AtomicLong(1)));
        assertFalse(differ(new ReentrantLock(), new ReentrantLock()));
        assertFalse(differ(new ArrayDeque<>(List.of(1, 2)), new ArrayDeque<>(List.of(1, 2))));
        assertFalse(differ(Set.of(new Cell(1, 1)), Set.of(new Cell(1, 1))));
    }

    @Test
    void lostOrReorderedDataIsFound() {
        assertTrue(differ(List.of(1, 2), List.of(2, 1)));
        assertTrue(differ(Map.of("a", "b"), Map.of("b", "a")));
        assertTrue(differ(Map.of("a", new Cell(1, 1)), Map.of("a", new Cell(0, 1))));
        assertTrue(differ(new int[] {1}, new int[1]));
        assertTrue(differ(new AtomicLong(1), new AtomicLong()));
        assertTrue(differ(Optional.of(1), Optional.empty()));
        assertTrue(differ(Instant.MAX, Instant.EPOCH));
    }

    sealed interface Rope {}

    record Leaf(String text) implements Rope {}

    record Join(Rope left, Rope right) implements Rope {}

    @Test
    void recursiveStructureMayChangeItsShapeButNotItsText() {
        var original = new Join(new Leaf("ab"), new Leaf("c"));
        var copy = new Join(new Leaf("a"), new Leaf("bc"));
        assertFalse(differ(original, copy));
        assertTrue(new FieldComparison(false).findDifference(original, copy).isPresent());
    }

    @Test
    void failedRoundTripNamesItsCause() throws IOException {
        machineOf(new Sum(1, "")).verifyRoundTrip();
        var lost = assertThrows(IOException.class, machineOf(new Sum(1, "x"))::verifyRoundTrip);
        assertTrue(lost.getMessage().contains("the field Sum.unsaved differs"), lost::getMessage);
        var threw = assertThrows(IOException.class, machineOf(new Sum(-1, ""))::verifyRoundTrip);
        assertTrue(threw.getMessage().contains("restore() threw"), threw::getMessage);
    }

    @Test
    void trustedRestoreMayDifferButMustNotThrow() throws IOException {
        System.setProperty("ironwright.trustRestore", "true");
        try {
            machineOf(new Sum(1, "x")).verifyRoundTrip();
            assertThrows(IOException.class, machineOf(new Sum(-1, ""))::verifyRoundTrip);
        } finally {
            System.clearProperty("ironwright.trustRestore");
        }
    }
}
