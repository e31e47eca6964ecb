package dev.ironwright.workbench.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ironwright.protocols.loader.UndecodableException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

class FileTextTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "a\n", "\n", "a\r\nb", "a\r\nb\nc\rd\r\n", "\uFEFFa\r\n", "é"})
    void uneditedTextIsWrittenBackByteForByte(String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        var read = FileText.of(bytes);
        assertArrayEquals(bytes, read.withText(read.normalizedText()).encodedBytes());
    }

    @Test
    void editedTextGetsTheEndingOfTheFirstLine() {
        var mixed = FileText.of("one\r\ntwo\nthree\r");
        assertEquals("one\ntwo\nthree\n", mixed.normalizedText());
        assertEquals("one\r\nTWO\r\nthree", mixed.withText("one\nTWO\nthree").rawText());
        assertEquals("a\nb", FileText.of("a").withText("a\nb").rawText());
    }

    @Test
    void invalidBytesAreRejectedWithOrWithoutByteOrderMark() {
        for (var mark : List.of("", "\357\273\277")) {
            var bytes = (mark + "café\n").getBytes(StandardCharsets.ISO_8859_1);
            assertThrows(UndecodableException.class, () -> FileText.of(bytes));
        }
    }

    @Test
    void halfOfACharacterIsNotSaved() {
        assertThrows(IOException.class, () -> FileText.of("a").withText("\uD83D").encodedBytes());
    }

    @Test
    void utf16FileKeepsItsEncoding() throws IOException {
        var wide = ("\uFEFF" + "a\r\n").getBytes(StandardCharsets.UTF_16LE);
        assertEquals("a\n", FileText.of(wide).normalizedText());
        assertArrayEquals(
                "\uFEFFé\r\n".getBytes(StandardCharsets.UTF_16LE),
                FileText.of(wide).withText("é\n").encodedBytes());
    }
}
