package dev.ironwright.protocols.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SpacesTest {

    private static String withNoBreakSpaces(String text) {
        return text.replace('_', '\u00A0');
    }

    @Test
    void nonBreakingSpacesAreNormalizedOnlyOutsideQuotedLiterals() {
        assertEquals(
                withNoBreakSpaces("f('\"', '_', \"a\\\"_$1\") it's \"open end"),
                Spaces.normalizeOutsideQuotes(
                        withNoBreakSpaces("f('\"',_'_',_\"a\\\"_$1\")_it's_\"open_end")));
    }

    @Test
    void normalizeMarginsChangesOnlyLeadingAndTrailingWhitespace() {
        var line = withNoBreakSpaces("\u200B_\ta_b_\u2060 ");
        assertEquals(withNoBreakSpaces(" \ta_b"), Spaces.normalizeMargins(line));
        assertEquals(withNoBreakSpaces("a_b"), Spaces.strip(line));
        assertEquals("", Spaces.strip("\u202F\uFEFF"));
    }
}
