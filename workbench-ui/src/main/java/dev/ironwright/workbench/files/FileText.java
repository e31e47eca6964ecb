package dev.ironwright.workbench.files;

import dev.ironwright.protocols.loader.TextFile;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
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

    /// Reads a file. Invalid UTF-8 is read as Latin-1, which preserves every byte.
    public static FileText read(Path file) throws IOException {
        return of(Files.readAllBytes(file));
    }

    static FileText of(byte[] bytes) {
        var charset = charsetOf(bytes);
        var text = new String(bytes, charset);
        var hasByteOrderMark = text.startsWith(BYTE_ORDER_MARK);
        return new FileText(hasByteOrderMark ? text.substring(1) : text, charset, hasByteOrderMark);
    }

    private static Charset charsetOf(byte[] bytes) {
        var detectedCharset = TextFile.encodingOf(bytes);
        if (detectedCharset.isPresent()) {
            return detectedCharset.get();
        }
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return StandardCharsets.UTF_8;
        } catch (CharacterCodingException _) {
            return StandardCharsets.ISO_8859_1;
        }
    }

    /// Returns the text with all line endings converted to `\n`.
    public String normalizedText() {
        return LINE_END.matcher(rawText).replaceAll("\n");
    }

    /// Returns the file with new text. Lines before and after the changed region keep their
    /// endings, and the others get the file's most common ending.
    public FileText withText(String text) {
        var lineEndings = LINE_END.matcher(rawText).results().map(MatchResult::group).toList();
        if (lineEndings.stream().allMatch("\n"::equals)) {
            return new FileText(text, charset, hasByteOrderMark);
        }
        return new FileText(restoreLineEndings(text, lineEndings), charset, hasByteOrderMark);
    }

    private String restoreLineEndings(String text, List<String> lineEndings) {
        var oldLines = List.of(normalizedText().split("\n", -1));
        var newLines = List.of(text.split("\n", -1));
        int maxCommonLineCount = Math.min(oldLines.size(), newLines.size());
        int commonPrefixLineCount = 0;
        while (commonPrefixLineCount < maxCommonLineCount
                && oldLines.get(commonPrefixLineCount)
                        .equals(newLines.get(commonPrefixLineCount))) {
            commonPrefixLineCount++;
        }
        int commonSuffixLineCount = 0;
        while (commonSuffixLineCount < maxCommonLineCount - commonPrefixLineCount
                && oldLines.get(oldLines.size() - 1 - commonSuffixLineCount)
                        .equals(newLines.get(newLines.size() - 1 - commonSuffixLineCount))) {
            commonSuffixLineCount++;
        }
        var mostCommonEnding = mostCommonEnding(lineEndings);
        var restoredText = new StringBuilder(newLines.getFirst());
        for (int i = 1; i < newLines.size(); i++) {
            // Find the original ending of the previous line.
            int oldLineIndex =
                    i - 1 < commonPrefixLineCount
                            ? i - 1
                            : i - 1 + oldLines.size() - newLines.size();
            boolean lineUnchanged =
                    i - 1 < commonPrefixLineCount
                            || i - 1 >= newLines.size() - commonSuffixLineCount;
            restoredText
                    .append(
                            lineUnchanged && oldLineIndex < lineEndings.size()
                                    ? lineEndings.get(oldLineIndex)
                                    : mostCommonEnding)
                    .append(newLines.get(i));
        }
        return restoredText.toString();
    }

    private static String mostCommonEnding(List<String> lineEndings) {
        long crlfCount = lineEndings.stream().filter("\r\n"::equals).count();
        long crCount = lineEndings.stream().filter("\r"::equals).count();
        long lfCount = lineEndings.size() - crlfCount - crCount;
        return crlfCount >= lfCount && crlfCount >= crCount
                ? "\r\n"
                : lfCount >= crCount ? "\n" : "\r";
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
