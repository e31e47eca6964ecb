package dev.ironwright.workbench.files;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

class FileTextTest {

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "a\n", "\n", "a\r\nb", "a\r\nb\nc\rd\r\n", "\uFEFFa\r\n", "é"})
    void uneditedTextIsWrittenBackByteForByte(String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        var read = FileText.of(bytes);
        assertArrayEquals(bytes, read.withText(read.normalizedText()).encodedBytes());
    }

    @Test
    void uneditedLinesKeepTheirLineEndings() {
        var mixed = FileText.of("one\r\ntwo\nthree\r\nfour\nfive\r\n");
        assertEquals("one\ntwo\nthree\nfour\nfive\n", mixed.normalizedText());
        assertEquals(
                "one\r\ntwo\nTHREE\r\nand\r\nfour\nfive\r\n",
                mixed.withText("one\ntwo\nTHREE\nand\nfour\nfive\n").rawText());
        assertEquals("one\r\nfive\r\nsix", mixed.withText("one\nfive\nsix").rawText());
        assertEquals("", mixed.withText("").rawText());
    }

    @Test
    void latin1AndUtf16FilesKeepTheirEncoding() throws IOException {
        var latin = FileText.of("caf\u00e9\n".getBytes(StandardCharsets.ISO_8859_1));
        assertEquals("caf\u00e9\n", latin.normalizedText());
        assertArrayEquals(
                "th\u00e9\n".getBytes(StandardCharsets.ISO_8859_1),
                latin.withText("th\u00e9\n").encodedBytes());
        assertThrows(IOException.class, () -> latin.withText("a \u2192 b").encodedBytes());
        var wide = ("\uFEFF" + "a\r\n").getBytes(StandardCharsets.UTF_16LE);
        assertEquals("a\n", FileText.of(wide).normalizedText());
        assertArrayEquals(wide, FileText.of(wide).withText("a\n").encodedBytes());
    }
}
