package dev.ironwright.protocols.generator.parts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/// Tests the wrapping of long lines in generated code.
class JavaLineWrapperTest {

    @ParameterizedTest
    @ValueSource(strings = {"\"C:\\\\\"", "'\\\\'", "\"a \\\" b\"", "'\"'"})
    void stringLiteralIsNotSplitWhenAnEarlierLiteralContainsEscapes(String literal) {
        var text = '"' + "one, two, ".repeat(9) + '"';
        var lines = JavaLineWrapper.wrapLines("call(%s, %s);".formatted(literal, text)).lines();
        assertEquals(
                List.of("call(", literal + ",", text + ");"), lines.map(String::strip).toList());
    }
}
