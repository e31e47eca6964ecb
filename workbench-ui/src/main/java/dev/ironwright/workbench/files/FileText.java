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
/// @param raw the text with its original line endings, without the byte order mark
/// @param marked whether the file starts with a byte order mark
public record FileText(String raw, Charset charset, boolean marked) {

    private static final String MARK = "\uFEFF";
    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");

    /// A text that was never in a file: UTF-8 and `\n`.
    public static FileText of(String text) {
        return new FileText(text, StandardCharsets.UTF_8, false);
    }

    /// Reads a file. What is not UTF-8 is taken for Latin-1, in which every file can be read and
    /// written back as it was.
    public static FileText read(Path file) throws IOException {
        return of(Files.readAllBytes(file));
    }

    static FileText of(byte[] bytes) {
        var charset = charsetOf(bytes);
        var text = new String(bytes, charset);
        var marked = text.startsWith(MARK);
        return new FileText(marked ? text.substring(1) : text, charset, marked);
    }

    private static Charset charsetOf(byte[] bytes) {
        var marked = TextFile.encodingOf(bytes);
        if (marked.isPresent()) {
            return marked.get();
        }
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return StandardCharsets.UTF_8;
        } catch (CharacterCodingException _) {
            return StandardCharsets.ISO_8859_1;
        }
    }

    /// The text as an editor has it: every line ends with `\n`.
    public String text() {
        return LINE_END.matcher(raw).replaceAll("\n");
    }

    /// Another text in the same file. Lines before and after what differs keep their ends; new ones
    /// get the end that most lines have.
    public FileText with(String text) {
        var ends = LINE_END.matcher(raw).results().map(MatchResult::group).toList();
        if (ends.stream().allMatch("\n"::equals)) {
            return new FileText(text, charset, marked);
        }
        return new FileText(ended(text, ends), charset, marked);
    }

    private String ended(String text, List<String> ends) {
        var before = List.of(text().split("\n", -1));
        var now = List.of(text.split("\n", -1));
        int most = Math.min(before.size(), now.size());
        int head = 0;
        while (head < most && before.get(head).equals(now.get(head))) {
            head++;
        }
        int tail = 0;
        while (tail < most - head
                && before.get(before.size() - 1 - tail).equals(now.get(now.size() - 1 - tail))) {
            tail++;
        }
        var usual = usual(ends);
        var ended = new StringBuilder(now.getFirst());
        for (int i = 1; i < now.size(); i++) {
            // The end of the line before this one.
            int place = i - 1 < head ? i - 1 : i - 1 + before.size() - now.size();
            boolean kept = i - 1 < head || i - 1 >= now.size() - tail;
            ended.append(kept && place < ends.size() ? ends.get(place) : usual).append(now.get(i));
        }
        return ended.toString();
    }

    private static String usual(List<String> ends) {
        long windows = ends.stream().filter("\r\n"::equals).count();
        long old = ends.stream().filter("\r"::equals).count();
        long unix = ends.size() - windows - old;
        return windows >= unix && windows >= old ? "\r\n" : unix >= old ? "\n" : "\r";
    }

    /// What the file is to hold.
    ///
    /// @throws IOException when its encoding lacks one of the characters
    public byte[] bytes() throws IOException {
        try {
            var bytes = charset.newEncoder().encode(CharBuffer.wrap(marked ? MARK + raw : raw));
            var exact = new byte[bytes.remaining()];
            bytes.get(exact);
            return exact;
        } catch (CharacterCodingException e) {
            throw new IOException(
                    ("The file's encoding, %s, cannot represent this text. Save a"
                                    + " copy, which uses UTF-8.")
                            .formatted(charset),
                    e);
        }
    }
}
