package dev.ironwright.launcher.cli.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.launcher.cli.common.CommandFailure;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.OptionalInt;

class StartStateTest {

    @Test
    void numericSuffixSelectsAStateOfTheTraceFile() {
        assertEquals(
                new StartState("x.itf.json", OptionalInt.of(3)), StartState.parse("x.itf.json:3"));
        assertEquals(
                new StartState("x.itf.json", OptionalInt.empty()), StartState.parse("x.itf.json"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x.itf.json:-1", "x.itf.json:99999999999"})
    void invalidStateNumberIsRejected(String text) {
        var thrown = assertThrows(CommandFailure.class, () -> StartState.parse(text));
        assertTrue(thrown.getMessage().contains("numbered from 1"), thrown.getMessage());
    }
}
