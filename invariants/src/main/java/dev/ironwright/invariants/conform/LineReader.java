package dev.ironwright.invariants.conform;

import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.protocols.loader.UndecodableException;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Predicate;

/// Reads the lines of a file that may still be growing, in UTF-8 or in UTF-16 with a byte-order
/// mark. A `Reader` cannot do this, because it fails on a character that is only partly written.
final class LineReader implements Closeable {

    /// A log may have any length, but each line is parsed in memory.
    private static final int MAX_LINE_MIB = 128;

    private static final char BYTE_ORDER_MARK = 0xFEFF;

    private final Path path;
    private final boolean isGrowing;
    private final InputStream in;
    private final byte[] buffer = new byte[1 << 16];
    private final ByteArrayOutputStream partialLine = new ByteArrayOutputStream();
    private Charset charset = StandardCharsets.UTF_8;

    /// The size of a code unit in bytes, or 0 until the encoding is known.
    private int unitSize;

    private int lowByteOffset;
    private int start;
    private int end;
    private int newlineCount;
    private int lineNumber;
    private int lastTerminator;
    private boolean hasEnded;

    LineReader(Path path, boolean isGrowing) throws IOException {
        this.path = path;
        this.isGrowing = isGrowing;
        in = Files.newInputStream(path);
    }

    int lineNumber() {
        return lineNumber;
    }

    boolean endsWithNewline() {
        return newlineCount == lineNumber;
    }

    /// Returns the next line, or null if there is none yet.
    ///
    /// @param isComplete distinguishes a whole line from one that was only partly written
    @Nullable String next(Predicate<String> isComplete) throws IOException {
        while (!hasEnded) {
            if (unitSize > 0 && scanToNewline()) {
                lineNumber = ++newlineCount;
                return takeLine(isComplete);
            }
            if (!refill()) {
                hasEnded = !isGrowing;
                if (partialLine.size() == 0
                        || (isGrowing && !isComplete.test(partialLine.toString(charset)))) {
                    return null;
                }
                lineNumber = newlineCount + 1;
                lastTerminator = 0;
                return takeLine(isComplete);
            }
        }
        return null;
    }

    private boolean scanToNewline() {
        int index = start;
        for (; index + unitSize <= end; index += unitSize) {
            int low = buffer[index + lowByteOffset];
            if ((low == '\n' || low == '\r')
                    && (unitSize == 1 || buffer[index + 1 - lowByteOffset] == 0)) {
                appendUpTo(index);
                start += unitSize;
                boolean completesCrLf =
                        low == '\n' && lastTerminator == '\r' && partialLine.size() == 0;
                lastTerminator = low;
                if (!completesCrLf) {
                    return true;
                }
            }
        }
        appendUpTo(index);
        return false;
    }

    private boolean refill() throws IOException {
        end -= start;
        System.arraycopy(buffer, start, buffer, 0, end);
        start = 0;
        int count = Math.max(0, in.read(buffer, end, buffer.length - end));
        end += count;
        if (unitSize == 0 && end >= 2) {
            charset = TextFile.encodingOf(Arrays.copyOf(buffer, 2)).orElse(StandardCharsets.UTF_8);
            lowByteOffset = charset.equals(StandardCharsets.UTF_16BE) ? 1 : 0;
            unitSize = charset.equals(StandardCharsets.UTF_8) ? 1 : 2;
        }
        return count > 0;
    }

    private void appendUpTo(int index) {
        if (partialLine.size() + index - start > MAX_LINE_MIB << 20) {
            throw new UnreadableLogException(
                    "%s:%s: the line exceeds the limit of %s MiB; check that the file is a step log"
                            .formatted(path, newlineCount + 1, MAX_LINE_MIB));
        }
        partialLine.write(buffer, start, index - start);
        start = index;
    }

    private String takeLine(Predicate<String> isComplete) {
        var text = partialLine.toString(charset);
        if (!text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK) {
            text = text.substring(1);
        }
        // Replacement characters would make different strings equal. Only a line that a crash
        // has truncated may have invalid bytes, because it is skipped.
        if ((text.indexOf(0xFFFD) >= 0 || text.indexOf(0) >= 0) && isComplete.test(text.trim())) {
            try {
                text = TextFile.decode(partialLine.toByteArray(), charset);
            } catch (UndecodableException e) {
                throw new UnreadableLogException("%s:%s: %s".formatted(path, lineNumber, e.rule()));
            }
        }
        partialLine.reset();
        return text;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
