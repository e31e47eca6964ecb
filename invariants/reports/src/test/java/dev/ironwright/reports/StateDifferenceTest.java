package dev.ironwright.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;

import static java.util.stream.Collectors.joining;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

class StateDifferenceTest {

    record Inner(int x, int y) {}

    record Outer(boolean held, Inner inner, Set<Integer> seen) {}

    record Row(Object before, Object after, String changes) {}

    static Stream<Row> rows() {
        var inner = new Inner(1, 2);
        return Stream.of(
                new Row(1, 1, ""),
                new Row(1, 2, "v: 1 → 2"),
                new Row(inner, new Inner(1, 3), "v.y: 2 → 3"),
                new Row(
                        new Outer(false, inner, Set.of(1)),
                        new Outer(true, new Inner(5, 2), Set.of(1, 2)),
                        "v.held: false → true; v.inner.x: 1 → 5; v.seen: + 2"),
                new Row(Set.of(1, 2), Set.of(2, 3), "v: - 1; v: + 3"),
                new Row(List.of(1), List.of(1, 2, 3), "v: + 2; v: + 3"),
                new Row(List.of(1, 2, 3), List.of(3), "v: - 1; v: - 2"),
                new Row(List.of(1, 2, 3), List.of(1, 5, 3), "v[1]: 2 → 5"),
                new Row(List.of(1, 2, 3), List.of(3, 2), "v: [1, 2, 3] → [3, 2]"),
                new Row(Map.of("a", 1), Map.of("a", 2), "v[a]: 1 → 2"),
                new Row(Map.of("a", 1), Map.of("b", 1), "v[a]: - 1; v[b]: + 1"),
                new Row(Optional.empty(), Optional.of(1), "v: None → 1"));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void differenceListsOnlyTheChangedPartsOfTheState(Row row) {
        assertEquals(row.changes(), changes(row.before(), row.after()));
    }

    @Test
    void losingOneOfTwoPacketCopiesIsReportedAsRemoval() {
        var before = List.of(ValueTrees.of(7), ValueTrees.of(7));
        var network = new StateSnapshot(Map.of(), bag(before), Optional.empty(), Optional.empty());
        var after =
                new StateSnapshot(
                        Map.of(),
                        bag(List.of(ValueTrees.of(7))),
                        Optional.empty(),
                        Optional.empty());
        assertEquals(
                List.of(new StateDifference.Removed("network", ValueTrees.of(7))),
                StateDifference.between(network, after));
    }

    private static ValueTree bag(List<ValueTree> packets) {
        return ValueTrees.mapOf(
                List.of(new ValueTree.MapEntry(packets.getFirst(), ValueTrees.of(packets.size()))));
    }

    private static String changes(Object before, Object after) {
        return StateDifference.between("v", ValueTrees.of(before), ValueTrees.of(after)).stream()
                .map(StateDifferenceTest::words)
                .collect(joining("; "));
    }

    private static String words(StateDifference change) {
        return change.valuePath()
                + ": "
                + switch (change) {
                    case StateDifference.Added(var _, var element) ->
                            "+ " + ValueText.format(element);
                    case StateDifference.Removed(var _, var element) ->
                            "- " + ValueText.format(element);
                    case StateDifference.Replaced(var _, var before, var after) ->
                            ValueText.format(before) + " → " + ValueText.format(after);
                };
    }
}
