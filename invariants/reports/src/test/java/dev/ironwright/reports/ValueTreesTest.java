package dev.ironwright.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Packets;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

class ValueTreesTest {

    enum Colour {
        RED
    }

    record Point(int x, long y) {}

    sealed interface Shape {}

    record Circle(int radius) implements Shape {}

    record Nothing() implements Shape {}

    record Ballot(int round, int proposer) {
        @Override
        public String toString() {
            return "b" + round + "." + proposer;
        }
    }

    record Ack(int number) implements Message {}

    private static final HostId A = new HostId("a", 0);
    private static final HostId B = new HostId("b", 1);

    @Test
    void hostAndPacketArgumentsOfAClaimAreFormattedAsTheyAreInStates() {
        var hostState = new At<>(A, Optional.of(new Point(1, 2)));
        var packets = List.of(new Packet<>(A, B, new Ack(3)));
        assertEquals("[a0 (x=1, y=2)]", ValueText.of(new Hosts<>(List.of(hostState))));
        assertEquals("[a0→b1 Ack[number=3]]", ValueText.of(new Packets<>(packets)));
        assertEquals("[a0→b1 Ack[number=3]]", ValueText.of(new PacketCopies<>(packets)));
        assertEquals(
                "a0 (x=1, y=2) → (x=3, y=2)",
                ValueText.of(new Change<>(A, new Point(1, 2), new Point(3, 2))));
    }

    record Row(Object value, String shown) {}

    static Stream<Row> rows() {
        return Stream.of(
                new Row(true, "true"),
                new Row(42, "42"),
                new Row('x', "x"),
                new Row("", "\"\""),
                new Row("two\nlines", "two⏎lines"),
                new Row(Colour.RED, "RED"),
                new Row(B, "b1"),
                new Row(new Point(1, 2), "(x=1, y=2)"),
                new Row(new Circle(3), "Circle[radius=3]"),
                new Row(new Nothing(), "Nothing"),
                new Row(new Ballot(2, 1), "b2.1"),
                new Row(Optional.of(5), "5"),
                new Row(Optional.empty(), "None"),
                new Row(List.of(3, 1), "[3, 1]"),
                new Row(Set.of(10, 9), "{9, 10}"),
                new Row(Map.of("k", 1), "{k: 1}"),
                new Row(new Packet<>(A, B, new Ack(7)), "a0→b1 Ack[number=7]"));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void formatsEachKindOfValueReadably(Row row) {
        assertEquals(row.shown(), ValueText.of(row.value()));
    }

    @Test
    void messageIsFormattedLikeMethodCallAndHostIsShownWithItsState() {
        assertEquals("Ack(number=7)", ValueText.formatAsCall(new Ack(7)));
        assertEquals("b2.1", ValueText.formatAsCall(new Ballot(2, 1)));
        assertEquals("b1 (x=1, y=2)", ValueText.of(new At<>(B, new Point(1, 2))));
    }

    @Test
    void theOrderOfEntriesInAMapDoesNotMatter() {
        var one = new LinkedHashMap<String, Integer>();
        one.put("a", 1);
        one.put("b", 2);
        var other = new LinkedHashMap<String, Integer>();
        other.put("b", 2);
        other.put("a", 1);
        assertEquals(ValueTrees.of(one), ValueTrees.of(other));
    }

    @Test
    void recordsOfSealedInterfaceAreTaggedWithTheirClassName() {
        assertNotEquals(ValueTrees.of(new Circle(1)), ValueTrees.of(new Point(1, 1)));
        assertEquals(
                "Circle",
                ValueTrees.of(new Circle(1)) instanceof ValueTree.Variant(var tag, var _)
                        ? tag
                        : "none");
    }

    @Test
    void consecutiveHostsAreAbbreviatedAsRange() {
        assertEquals(
                "a0…2, a4, b0, b1",
                HostNames.abbreviate(List.of("a0", "a1", "a2", "a4", "b0", "b1")));
        assertEquals("nobody", HostNames.abbreviate(List.of("nobody")));
    }

    @Test
    void packetsDifferingOnlyInDestinationAreGrouped() {
        var packets =
                Stream.of(0, 1, 2)
                        .map(i -> new Packet<>(A, new HostId("b", i), new Ack(7)))
                        .map(ValueTrees::of)
                        .toList();
        var letters = PacketEnvelope.groupBySourceAndMessage(packets);
        assertEquals("[a0→b0…2 Ack[number=7]]", letters.toString());
        assertEquals("Ack[number=7] to b0…2", letters.getFirst().describeWithoutSource());
    }

    @Test
    void copiesOfAPacketAreCounted() {
        var packet = ValueTrees.of(new Packet<>(A, new HostId("b", 0), new Ack(7)));
        var other = ValueTrees.of(new Packet<>(A, new HostId("b", 1), new Ack(7)));
        var letters = PacketEnvelope.groupBySourceAndMessage(List.of(packet, other, packet));
        assertEquals("[a0→b0 Ack[number=7] (2 copies), a0→b1 Ack[number=7]]", letters.toString());
    }
}
