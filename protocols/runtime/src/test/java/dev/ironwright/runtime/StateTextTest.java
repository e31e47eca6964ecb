package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

final class StateTextTest {

    record Ballot(int view) {
        @Override
        public String toString() {
            return "view" + view;
        }
    }

    record Vote(Ballot ballot, Optional<String> value) {}

    record State(int slot, Map<Integer, Vote> votes, List<String> texts) {}

    @Test
    void smallStateIsFormattedLikeToString() {
        var votes = Map.of(3, new Vote(new Ballot(1), Optional.of("a")));
        var state = new State(7, votes, List.of("x", "y"));
        var expected = Map.of("slot", "7", "votes", votes.toString(), "texts", "[x, y]");
        assertEquals(expected, StateText.fields(state));
    }

    @Test
    void largeCollectionsAndStringsAreTruncated() {
        var votes = new TreeMap<Integer, Vote>();
        for (int slot = 0; slot < 10_000; slot++) {
            votes.put(slot, new Vote(new Ballot(slot), Optional.empty()));
        }
        var state = new State(1, votes, Collections.nCopies(3, "x".repeat(1_000)));
        var fields = StateText.fields(state);
        assertTrue(fields.get("votes").endsWith("… 9980 more}"), fields.get("votes"));
        assertTrue(fields.get("texts").length() < 1_000, fields.get("texts"));
    }
}
