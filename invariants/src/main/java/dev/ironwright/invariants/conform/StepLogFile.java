package dev.ironwright.invariants.conform;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;

import dev.ironwright.invariants.internal.input.InputText;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads one host's step log, which has one JSON object per line. A truncated line is skipped
/// only at the end of the file or before a restart.
final class StepLogFile implements Closeable {

    private static final int BUFFER_BYTES = 1 << 16;

    /// A log may have any length, but each line is parsed in memory.
    private static final int MAX_LINE_MIB = 128;

    private final Path path;
    private final boolean hostIsRunning;
    private final InputStream in;
    private final byte[] readBuffer = new byte[BUFFER_BYTES];
    private final ByteArrayOutputStream partialLine = new ByteArrayOutputStream();
    private int bufferStart;
    private int bufferEnd;
    private int lineNumber;
    private boolean endsWithNewline;
    private String pendingErrorMessage = "";
    private @Nullable JsonObject currentLine;

    /// @param hostIsRunning whether the host is still running, so that the last line may be
    ///   incomplete
    /// @throws IOException when the file cannot be read
    StepLogFile(Path path, boolean hostIsRunning) throws IOException {
        this.path = path;
        this.hostIsRunning = hostIsRunning;
        in = Files.newInputStream(path);
        advanceToNextLine();
    }

    /// Returns the current line, or null if all lines written so far have been read.
    @Nullable JsonObject currentLine() {
        return currentLine;
    }

    /// Returns the location of the current line, such as `steps/replica0.steps.jsonl:17`.
    String currentLocation() {
        return path + ":" + lineNumber;
    }

    /// Advances to the next line.
    ///
    /// @throws UnreadableLogException if the line is malformed
    void advanceToNextLine() throws IOException {
        currentLine = null;
        for (var text = readLine();
                currentLine == null && text != null;
                text = currentLine == null ? readLine() : null) {
            lineNumber++;
            if (text.isBlank()) {
                continue;
            }
            var line = parse(text);
            // A host that was killed while writing logs its restart on a new line.
            if (!pendingErrorMessage.isEmpty() && (line == null || !line.has("state"))) {
                throw new UnreadableLogException(pendingErrorMessage);
            }
            if (line == null) {
                pendingErrorMessage =
                        currentLocation()
                                + ": malformed log entry; expected a JSON object, but found "
                                + InputText.excerpt(text);
                if (!isTruncated(text)) {
                    throw new UnreadableLogException(pendingErrorMessage);
                }
            } else {
                pendingErrorMessage = "";
                currentLine = line;
            }
        }
        if (!pendingErrorMessage.isEmpty() && endsWithNewline && !hostIsRunning) {
            throw new UnreadableLogException(pendingErrorMessage);
        }
    }

    /// Returns true if a log line looks cut off by a crash: it is an unclosed JSON object, or
    /// consists of the NUL bytes that a power failure can leave.
    private static boolean isTruncated(String text) {
        int braceDepth = 0;
        boolean insideString = false;
        boolean afterBackslash = false;
        for (int index = 0; index < text.length(); index++) {
            char c = text.charAt(index);
            if (c == '"' && !afterBackslash) {
                insideString = !insideString;
            } else if (!insideString && (c == '{' || c == '}')) {
                braceDepth += c == '{' ? 1 : -1;
            }
            afterBackslash = c == '\\' && !afterBackslash;
            if (braceDepth <= 0 && c != 0) {
                return false;
            }
        }
        return true;
    }

    private @Nullable JsonObject parse(String text) {
        try {
            return InputText.parseJson(text).getAsJsonObject();
        } catch (InputText.NestingTooDeepException e) {
            throw new UnreadableLogException(currentLocation() + ": " + e.getMessage());
        } catch (JsonParseException | IllegalStateException _) {
            return null;
        }
    }

    private @Nullable String readLine() throws IOException {
        while (true) {
            for (int index = bufferStart; index < bufferEnd; index++) {
                if (readBuffer[index] == '\n') {
                    appendToPartialLine(index);
                    bufferStart = index + 1;
                    endsWithNewline = true;
                    return takeCompletedLine();
                }
            }
            appendToPartialLine(bufferEnd);
            bufferStart = 0;
            bufferEnd = Math.max(0, in.read(readBuffer));
            if (bufferEnd == 0) {
                endsWithNewline &= partialLine.size() == 0;
                return hostIsRunning || partialLine.size() == 0 ? null : takeCompletedLine();
            }
        }
    }

    private void appendToPartialLine(int endOffset) {
        if (partialLine.size() + endOffset - bufferStart > MAX_LINE_MIB << 20) {
            throw new UnreadableLogException(
                    "%s:%d: the line exceeds the limit of %d MiB; check that the file is a step log"
                            .formatted(path, lineNumber + 1, MAX_LINE_MIB));
        }
        partialLine.write(readBuffer, bufferStart, endOffset - bufferStart);
    }

    private String takeCompletedLine() {
        var text = partialLine.toString(StandardCharsets.UTF_8);
        partialLine.reset();
        return text;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
