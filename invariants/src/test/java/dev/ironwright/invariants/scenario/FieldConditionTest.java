package dev.ironwright.invariants.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;

class FieldConditionTest {
    sealed interface Role {}

    record Follower() implements Role {}

    record Leader(int next) implements Role {}

    record Node(int term, Role role, List<Integer> log, Optional<Leader> known) {}

    @ParameterizedTest
    @CsvSource({
        "node0.term == 7, false",
        "node0.term > node0.log.size, false",
        "node0.role == Leader, false",
        "node0.role.next == 1, false",
        "node0.log[3] == 1, false",
        "node0.log.last == 1, false",
        "node0.known.next == 1, false",
        "node1.term == 7, true",
        "node0.trem == 7, true",
        "node0.term > node0.trem, true",
        "node0.role == LEADER, true",
        "node0.log.length == 1, true"
    })
    void nameIsUnknownOnlyIfNoStateCanHaveIt(String text, boolean isUnknown) {
        var node = new Node(0, new Follower(), List.of(), Optional.empty());
        var state =
                new GlobalState(
                        List.of(new At<>(new HostId("node", 0), node)),
                        List.of(),
                        Optional.empty(),
                        Optional.empty());
        var line =
                assertInstanceOf(
                        ScenarioLine.CheckLine.class, ScenarioLine.parse("check: " + text));
        var problem =
                assertInstanceOf(Assertion.FieldComparison.class, line.assertion())
                        .condition()
                        .unknownName(state);
        assertEquals(isUnknown, problem.isPresent(), problem::toString);
    }
}
