package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.internal.ClosestName;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Optional;

class ClosestNameTest {

    @ParameterizedTest(name = "from {0} to {1}: {2}")
    @CsvSource(
            textBlock =
                    """
                    paxos,   paxos, 0
                    Paxos,   paxos, 0
                    pasox,   paxos, 2
                    paxo,    paxos, 1
                    ppaxos,  paxos, 1
                    kitten, sitting, 3
                    '',      abc,   3
                    """)
    void distanceIsCaseInsensitiveEditDistance(String one, String other, int distance) {
        assertEquals(distance, ClosestName.editDistance(one, other));
        assertEquals(distance, ClosestName.editDistance(other, one));
    }

    @Test
    void onlySimilarNamesAreSuggested() {
        var names = List.of("die-hard", "lock", "paxos", "two-phase-commit");
        assertEquals(
                Optional.of("two-phase-commit"), ClosestName.findClosest("two-face-comit", names));
        assertEquals(Optional.of("lock"), ClosestName.findClosest("lok", names));
        assertEquals(Optional.empty(), ClosestName.findClosest("raft", names));
        assertEquals(
                "; choose one of [a, b]; did you mean a?",
                ClosestName.suggestionText("a1", List.of("b", "a")));
    }
}
