package dev.ironwright.workbench.files;

import dev.ironwright.protocols.internal.LineEndings;
import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.protocols.loader.UndecodableException;

import java.io.IOException;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// A file's text with the encoding, byte order mark and line endings that saving must preserve.
///
/// @param rawText the text with its original line endings, without the byte order mark
/// @param hasByteOrderMark whether the file starts with a byte order mark
public record FileText(String rawText, Charset charset, boolean hasByteOrderMark) {

    private static final String BYTE_ORDER_MARK = "\uFEFF";
    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");

    /// Wraps a text that has no file yet. It is saved as UTF-8.
    public static FileText of(String text) {
        return new FileText(text, StandardCharsets.UTF_8, false);
    }

    /// Reads a file.
    ///
    /// @throws UndecodableException if it has invalid bytes, which saving could not restore
    public static FileText read(Path file) throws IOException {
        return of(Files.readAllBytes(file));
    }

    static FileText of(byte[] bytes) throws UndecodableException {
        var markedCharset = TextFile.encodingOf(bytes);
        return new FileText(
                TextFile.decode(bytes),
                markedCharset.orElse(StandardCharsets.UTF_8),
                markedCharset.isPresent());
    }

    /// Returns the text with all line endings converted to `\n`.
    public String normalizedText() {
        return LineEndings.normalize(rawText);
    }

    /// Returns the file with new text, whose lines all end like the file's first line. Unchanged
    /// text keeps its bytes.
    public FileText withText(String text) {
        if (text.equals(normalizedText())) {
            return this;
        }
        var firstEnding = LINE_END.matcher(rawText);
        var ending = firstEnding.find() ? firstEnding.group() : "\n";
        return new FileText(text.replace("\n", ending), charset, hasByteOrderMark);
    }

    /// Returns the encoded contents.
    ///
    /// @throws IOException if the encoding cannot represent a character
    public byte[] encodedBytes() throws IOException {
        try {
            var bytes =
                    charset.newEncoder()
                            .encode(
                                    CharBuffer.wrap(
                                            hasByteOrderMark
                                                    ? BYTE_ORDER_MARK + rawText
                                                    : rawText));
            var encodedBytes = new byte[bytes.remaining()];
            bytes.get(encodedBytes);
            return encodedBytes;
        } catch (CharacterCodingException e) {
            throw new IOException(
                    ("The file's encoding, %s, cannot represent this text. Save a"
                                    + " copy, which uses UTF-8.")
                            .formatted(charset),
                    e);
        }
    }
}
