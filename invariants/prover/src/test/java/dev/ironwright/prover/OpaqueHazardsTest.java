package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the reports of null and of ordered collections that only an unsampled step stores.
@Tag("integration")
class OpaqueHazardsTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            import java.util.*;
            import java.util.stream.*;
            public class Hall implements Specification<Hall.Bounds> {
                record Bounds() {}
                record Row(Map<Integer, Set<Integer>> seats) {}
                record Copied(Set<Integer> all) { Copied { if (all == null) throw new IllegalArgumentException(); all = Set.copyOf(all); } }
                @Opaque record Room(String owner, Set<Integer> guests, List<Row> rows) implements Copyable<Room> {
                    Room late(int n) { BODY }
                    Room at(int n) { return n == 77_777 ? late(n) : this; }
                    Room owned(String name) { return new Room(name, guests, rows); }
                    Room having(Set<Integer> all) { return new Room(owner, all, rows); }
                    boolean isOwned() { return true; }
                }
                record State(int n, Room room) {}
                public Setup setup(Bounds bounds) { return new Setup().shared(new State(0, new Room("a", Set.of(), List.of()))); }
                record Count() implements SharedAction<State> {
                    public Outcome<State> step(State s) { return to(new State(s.n + 1, s.room.at(s.n))); }
                }
                record Counts(State s) implements Invariant {
                    public boolean holds() { return s.n >= 0; }
                }
            }
            """;

    private static ProofReport prove(String source) {
        return TestModels.prove(source, ProofRequest.DEFAULT.withCounterexampleSearch(false));
    }

    /// The columns are the last word of the finding, if there is one, and opaque code.
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    null ~ return new Room(null, guests, rows);
                    null ~ return null;
                    null ~ String name = null; if (n < 0) name = "b"; return owned(name);
                    null ~ return with(Room::owner, Optional.of(owner).filter(String::isEmpty).orElse(null));
                    null ~ return owned(Map.of(1, "b").get(n));
                    null ~ return owned(switch (n) { case 1 -> "b"; default -> null; });
                    null ~ var all = new HashSet<Integer>(); all.add(null); return having(all);
                    null ~ String[] names = new String[2]; names[0] = "a"; return owned(names[n % 2]);
                    null ~ var rooms = Arrays.copyOf(new Room[] {this}, 2); return rooms[n % 2];
                    null ~ return owned(com.google.common.base.Strings.emptyToNull(owner));
                    null ~ return owned(new HashMap<Integer, String>().computeIfPresent(n, (k, v) -> v));
                    '' ~ return owned(owner.split(",")[0]);
                    '' ~ return owned(List.of(owner).toArray(new String[0])[0]);
                    '' ~ return owned(com.google.common.base.Strings.nullToEmpty(owner));
                    null ~ return Objects.isNull(owner()) ? owned("b") : this;
                    order ~ return having(new LinkedHashSet<>(guests));
                    order ~ var all = new LinkedHashSet<>(guests); all.add(n); return having(Collections.unmodifiableSet(all));
                    order ~ return having(guests.stream().collect(Collectors.toCollection(LinkedHashSet::new)));
                    order ~ return having(com.google.common.collect.ImmutableSet.of(n, 1));
                    order ~ return having(new TreeSet<>(Comparator.<Integer>reverseOrder()));
                    order ~ return new Room(owner, guests, List.of(new Row(new LinkedHashMap<>())));
                    order ~ var seats = new HashMap<Integer, Set<Integer>>(); seats.put(n, new LinkedHashSet<>()); return with(Room::rows, List.of(new Row(Map.copyOf(seats))));
                    '' ~ return having(Set.copyOf(new LinkedHashSet<>(guests)));
                    '' ~ return having(new Copied(new LinkedHashSet<>(guests)).all());
                    '' ~ return having(new TreeSet<>(guests));
                    '' ~ var name = Map.of(1, "b").get(n); return name == null ? this : owned(name);
                    '' ~ var names = Map.of(1, "b"); return names.containsKey(n) ? owned(names.get(n)) : this;
                    '' ~ String name = null; if (n < 0) name = owner; return name != null ? owned(name) : this;
                    """)
    void hazardIsReportedWithItsLine(String finding, String body) {
        var report = prove(TestModels.edited(MODEL, "BODY", body));

        TestModels.assertProved(report);
        var doubts = report.findings().objections();
        assertEquals(finding.isEmpty() ? 0 : 1, doubts.size(), doubts::toString);
        doubts.forEach(it -> assertTrue(it.contains(finding + " (Hall.java:9)"), it));
    }

    /// The translation decides this test without the call, so only the comparison meets the null.
    @Test
    void nullThatContradictsTheTranslationIsBlamedOnTheModel() {
        var source =
                TestModels.withMembers(
                        TestModels.edited(MODEL, "BODY", "return this;"),
                        """
                        @Opaque static String find(int n) { return Map.of(1, "a").get(n); }
                        record Found(State s) implements Invariant { public boolean holds() { return String.class.isInstance(find(s.n)); } }
                        """);
        var outcome = prove(source).outcome();

        assertEquals("unsupported", outcome.label(), outcome::toString);
        assertTrue(outcome.toString().contains("may contain null"), outcome::toString);
    }

    /// The columns are the owner after many steps, the code of `isOwned`, and the verdict.
    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    "b" ~ owner.equals(owner) ~ proved
                    null ~ owner.equals(owner) ~ proved-assuming-contracts
                    null ~ owner != null ~ proved-assuming-contracts
                    unreported() ~ owner instanceof String ~ proved-assuming-contracts
                    unreported() ~ Optional.ofNullable(owner).isPresent() ~ proved-assuming-contracts
                    """)
    void contractIsNotProvedFromCodeThatMayMeetNull(String owner, String test, String verdict) {
        var source =
                TestModels.withMembers(
                        MODEL.replace("BODY", "return n == 77_777 ? owned(" + owner + ") : this;")
                                .replace("return true", "return " + test)
                                .replace("s.n >= 0", "s.room.isOwned()")
                                // The audit would find a threshold that is a literal.
                                .replace("n == 77_777", "n / 1000 == 77"),
                        "record Owned(Room room) implements Contract { public boolean holds() {"
                                + " return room.isOwned(); } } static String unreported() {"
                                + " String none = null; return none == null ? none : none; }");

        var outcome = prove(source).outcome();

        assertEquals(verdict, outcome.label(), outcome::toString);
    }
}
