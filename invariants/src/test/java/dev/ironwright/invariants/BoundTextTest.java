package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.BoundsType.Bound;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Arrays;

/// Tests the text syntax of list-valued bounds.
class BoundTextTest {

    private static final Bound NAMES = new Bound("names", String.class, true, "", 0, 0);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a,b          | a;b     | a,b
                    a\\, b,c     | a, b;c  | a\\, b,c
                    a\\\\,b      | a\\;b   | a\\\\,b
                    C:\\dir,b    | C:\\dir;b | C:\\\\dir,b
                    ' a , ,b,'   | a;b     | a,b
                    """)
    void commaInListElementIsEscapedWhenParsedAndFormatted(
            String text, String elements, String formatted) {
        var expected = Arrays.stream(elements.split(";", -1)).toList();
        assertEquals(expected, NAMES.parse(text));
        assertEquals(formatted, BoundsType.setting(expected));
        assertEquals(expected, NAMES.parse(formatted));
    }
}
