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
import java.util.Optional;

/// Reads text files in the encoding given by their byte-order mark, or in UTF-8 if they have
/// none.
public final class TextFile {

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /// The encodings with a byte-order mark. UTF-32 is first, because its mark starts with
    /// that of UTF-16.
    private static final List<Charset> MARKED_ENCODINGS =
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
        return decode(Files.readAllBytes(file));
    }

    /// Decodes the bytes of a file, without the byte-order mark. For internal use; this member
    /// is not public API.
    public static String decode(byte[] bytes) throws UndecodableException {
        var byteOrderMarkEncoding = encodingOf(bytes);
        var mark = byteOrderMarkEncoding.map(charset -> markOf(charset).length).orElse(0);
        return decode(bytes, mark, byteOrderMarkEncoding.orElse(StandardCharsets.UTF_8));
    }

    /// The encoding that the byte-order mark at the beginning of a file names.
    public static Optional<Charset> encodingOf(byte[] bytes) {
        return MARKED_ENCODINGS.stream()
                .filter(charset -> {
                    var mark = markOf(charset);
                    return bytes.length >= mark.length
                            && Arrays.equals(bytes, 0, mark.length, mark, 0, mark.length);
                })
                .findFirst();
    }

    private static byte[] markOf(Charset charset) {
        return BYTE_ORDER_MARK.getBytes(charset);
    }

    private static String decode(byte[] bytes, int begin, Charset charset)
            throws UndecodableException {
        var in = ByteBuffer.wrap(bytes, begin, bytes.length - begin);
        var out = CharBuffer.allocate(bytes.length);
        // The decoder stops before the first malformed byte.
        var result = charset.newDecoder().decode(in, out, true);
        var text = out.flip().toString();
        var zero = text.indexOf('\0');
        if (zero >= 0) {
            throw new UndecodableException(
                    text.substring(0, zero),
                    "the file contains a zero byte, so it is binary or UTF-16 without"
                            + " a byte-order mark; save it as UTF-8");
        }
        if (result.isError()) {
            throw new UndecodableException(
                    text,
                    "the byte 0x%02X cannot be decoded;"
                                    .formatted(Byte.toUnsignedInt(bytes[in.position()]))
                            + " the file is damaged or uses a legacy encoding such as"
                            + " Windows-1252; save it as UTF-8");
        }
        return text;
    }
}
