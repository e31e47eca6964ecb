package dev.ironwright.protocols.loader;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Reads text files in the encoding given by their byte-order mark, or in UTF-8 if they have
/// none. No other encoding is guessed, because a wrong guess would silently change the text.
public final class TextFile {

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /// The encodings with a byte-order mark. UTF-32 is first, because its mark starts with
    /// that of UTF-16.
    private static final List<Charset> ENCODINGS_WITH_BOM =
            List.of(
                    StandardCharsets.UTF_32LE,
                    StandardCharsets.UTF_32BE,
                    StandardCharsets.UTF_16LE,
                    StandardCharsets.UTF_16BE,
                    StandardCharsets.UTF_8);

    private TextFile() {}

    /// Returns the file's text without the byte-order mark.
    ///
    /// @throws UndecodableException if the file is not valid in that encoding
    public static String read(Path file) throws IOException {
        return decode(file, Files.readAllBytes(file));
    }

    /// Like `decode(bytes)`, but an error names the file. For internal use; this member is not
    /// public API.
    public static String decode(Path file, byte[] bytes) throws UndecodableException {
        try {
            return decode(bytes);
        } catch (UndecodableException e) {
            throw new UndecodableException(file, e);
        }
    }

    /// Decodes the bytes of a file, without the byte-order mark. For internal use; this member
    /// is not public API.
    public static String decode(byte[] bytes) throws UndecodableException {
        return decode(bytes, encodingOf(bytes).orElse(StandardCharsets.UTF_8));
    }

    /// Decodes a file, or a part of it, whose encoding is known. For internal use; this member is
    /// not public API.
    public static String decode(byte[] bytes, Charset charset) throws UndecodableException {
        var in = ByteBuffer.wrap(bytes);
        var out = CharBuffer.allocate(bytes.length);
        // The decoder stops before the first malformed byte.
        var result = charset.newDecoder().decode(in, out, true);
        var text = withoutMark(out.flip().toString());
        var zeroIndex = text.indexOf('\0');
        if (zeroIndex >= 0) {
            throw new UndecodableException(
                    text.substring(0, zeroIndex),
                    "the file contains a zero byte, so it is binary or UTF-16 without"
                            + " a byte-order mark; save it as UTF-8");
        }
        if (result.isError()) {
            throw new UndecodableException(
                    text,
                    String.format(
                            Locale.ROOT,
                            "the byte 0x%02X cannot be decoded; the file is damaged or uses a"
                                    + " legacy encoding such as Windows-1252; save it as UTF-8",
                            in.get()));
        }
        return text;
    }

    /// Decodes a file that must be used even if parts of it are invalid. These become U+FFFD.
    /// For internal use; this member is not public API.
    public static String decodeWithReplacement(byte[] bytes) {
        return withoutMark(new String(bytes, encodingOf(bytes).orElse(StandardCharsets.UTF_8)));
    }

    /// The encoding that the byte-order mark at the beginning of a file names.
    public static Optional<Charset> encodingOf(byte[] bytes) {
        return ENCODINGS_WITH_BOM.stream()
                .filter(charset -> {
                    var mark = BYTE_ORDER_MARK.getBytes(charset);
                    return bytes.length >= mark.length
                            && Arrays.equals(bytes, 0, mark.length, mark, 0, mark.length);
                })
                .findFirst();
    }

    private static String withoutMark(String text) {
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }
}
