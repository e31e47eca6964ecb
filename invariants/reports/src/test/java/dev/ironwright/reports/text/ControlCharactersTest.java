package dev.ironwright.reports.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;

import org.junit.jupiter.api.Test;

class ControlCharactersTest {

    private static final String UNSAFE_TEXT = "a\u202eb\u009bc\u007f";

    @Test
    void terminalControlCharactersAreEscaped() {
        assertEquals(
                "\\u001b[2Jx\\u0007",
                ControlCharacters.escapeInText("\033[2Jx\007", AnsiStyle.ANSI));
        assertEquals(
                "a\\u202eb\\u009bc\\u007f",
                ControlCharacters.escapeInText(UNSAFE_TEXT, AnsiStyle.ANSI));
        assertEquals("\\u000dover", ControlCharacters.escapeInText("\rover", AnsiStyle.NONE));
    }

    @Test
    void loneSurrogateIsEscapedButSurrogatePairIsKept() {
        assertEquals("\\ud83d", ControlCharacters.escapeInText("\ud83d", AnsiStyle.NONE));
        assertEquals(
                "\\ude00 \ud83d\ude00",
                ControlCharacters.escapeInText("\ude00 \ud83d\ude00", AnsiStyle.ANSI));
    }

    @Test
    void colourCodesAreKeptOnlyInAnsiStyle() {
        assertEquals(
                "\033[1mx\033[0m",
                ControlCharacters.escapeInText("\033[1mx\033[0m", AnsiStyle.ANSI));
        assertEquals("\\u001b[1mx", ControlCharacters.escapeInText("\033[1mx", AnsiStyle.NONE));
    }

    @Test
    void lineBreaksTabsAndLettersAreNotEscaped() {
        var text = "äö → ∀\tשלום\r\n  next\n";
        assertEquals(text, ControlCharacters.escapeInText(text, AnsiStyle.NONE));
    }

    @Test
    void escapedJsonParsesToTheSameValue() {
        var json =
                ControlCharacters.escapeInText(
                        new JsonPrimitive(UNSAFE_TEXT).toString(), AnsiStyle.NONE);
        assertEquals(UNSAFE_TEXT, JsonParser.parseString(json).getAsString());
    }
}
