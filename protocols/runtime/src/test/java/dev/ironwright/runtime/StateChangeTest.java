package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

final class StateChangeTest {

    record Vote(long slot, Optional<String> value) {}

    /// A record with a custom `equals` that compares only parity.
    record Parity(int number) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Parity parity && parity.number % 2 == number % 2;
        }

        @Override
        public int hashCode() {
            return number % 2;
        }
    }

    record State(int slot, Vote vote, Map<Integer, String> values, List<Integer> log, Parity own) {
        State with(int next) {
            return new State(next, vote, values, log, own);
        }

        State with(Vote next) {
            return new State(slot, next, values, log, own);
        }

        State with(Map<Integer, String> next) {
            return new State(slot, vote, next, log, own);
        }

        State with(Parity next) {
            return new State(slot, vote, values, log, next);
        }
    }

    private static final State STATE =
            new State(
                    1,
                    new Vote(1, Optional.of("a")),
                    Map.of(1, "a", 2, "b"),
                    List.of(1, 2),
                    new Parity(1));

    @Test
    void equalCopyOfStateIsNotReportedAsChange() {
        var vote = new Vote(1, Optional.of("a"));
        var values = new TreeMap<>(STATE.values());
        var copy = new State(1, vote, values, new ArrayList<>(STATE.log()), new Parity(3));
        assertFalse(StateChange.isBetween(STATE, copy));
        assertFalse(StateChange.isBetween(STATE, STATE));
    }

    @Test
    void differenceInAnyComponentIsReportedAsChange() {
        assertTrue(StateChange.isBetween(STATE, STATE.with(2)));
        assertTrue(StateChange.isBetween(STATE, STATE.with(new Vote(1, Optional.empty()))));
        assertTrue(StateChange.isBetween(STATE, STATE.with(new Vote(1, Optional.of("b")))));
        assertTrue(StateChange.isBetween(STATE, STATE.with(Map.of(1, "a"))));
        assertTrue(StateChange.isBetween(STATE, STATE.with(Map.of(1, "a", 2, "c"))));
        assertTrue(StateChange.isBetween(STATE, STATE.with(new Parity(2))));
    }
}
