package dev.ironwright.reports.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;

class LineWrapperTest {

    @Test
    void shortTextStaysOnOneLine() {
        assertEquals(
                List.of("head: a, b, c"), LineWrapper.wrap("head: ", ", ", List.of("a", "b", "c")));
    }

    @Test
    void longLineBreaksBetweenItemsAndIsIndentedToFirstItem() {
        var part = "x".repeat(40);
        assertEquals(
                List.of("head: " + part + ", " + part + ",", "      " + part),
                LineWrapper.wrap("head: ", ", ", List.of(part, part, part)));
    }

    @Test
    void itemLongerThanOneLineIsWrappedBetweenWords() {
        var words = String.join(" ", Collections.nCopies(60, "word"));
        var lines = LineWrapper.wrap("  - ", "", List.of(words));
        assertTrue(lines.size() > 2);
        assertTrue(lines.stream().allMatch(line -> line.length() <= LineWrapper.MAX_LINE_WIDTH));
        assertEquals(words, String.join(" ", lines).replaceAll("\\s+", " ").substring(3));
    }

    @Test
    void overlongWordIsNotSplit() {
        var word = "y".repeat(150);
        assertEquals(List.of("a", "  " + word), LineWrapper.wrap("a " + word, "  "));
    }

    @Test
    void colourCodesDoNotCountTowardsWidth() {
        assertEquals(4, LineWrapper.visibleLength(AnsiStyle.ANSI.styleSuccess("text")));
        assertEquals("text  ", LineWrapper.padRight("text", 6));
    }
}
