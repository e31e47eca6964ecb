package dev.ironwright.invariants.conform;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;

import dev.ironwright.invariants.internal.input.InputText;
import dev.ironwright.protocols.HostId;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Reads one host's step log, which has one JSON object per line. A truncated line is skipped
/// only at the end of the file or before a restart.
final class StepLogFile implements Closeable {

    private final Path path;
    private final boolean hostIsRunning;
    private final LineReader lines;
    private final List<String> truncatedLines = new ArrayList<>();
    private JsonObject header = new JsonObject();
    private String pendingErrorMessage = "";
    private @Nullable JsonObject currentLine;

    /// @param hostIsRunning whether the host is still running, so that the last line may be
    ///   incomplete
    /// @throws IOException when the file cannot be read
    StepLogFile(Path path, boolean hostIsRunning) throws IOException {
        this.path = path;
        this.hostIsRunning = hostIsRunning;
        lines = new LineReader(path, hostIsRunning);
        try {
            advanceToNextLine();
        } catch (IOException | RuntimeException e) {
            lines.close();
            throw e;
        }
    }

    /// Returns the current line, or null if all lines written so far have been read.
    @Nullable JsonObject currentLine() {
        return currentLine;
    }

    /// Returns the location of the current line, such as `steps/replica0.steps.jsonl:17`.
    String currentLocation() {
        return path + ":" + lines.lineNumber();
    }

    /// Advances to the next line.
    ///
    /// @throws UnreadableLogException if the line is malformed
    void advanceToNextLine() throws IOException {
        currentLine = null;
        for (var text = lines.next(StepLogFile::isComplete);
                currentLine == null && text != null;
                text = currentLine == null ? lines.next(StepLogFile::isComplete) : null) {
            if (text.isBlank()) {
                continue;
            }
            var line = parse(text);
            // A host that was killed while writing logs its restart on a new line.
            if (!pendingErrorMessage.isEmpty()
                    && (line == null || !line.has("state") || line.has("action"))) {
                throw new UnreadableLogException(pendingErrorMessage);
            }
            if (line == null) {
                pendingErrorMessage =
                        currentLocation()
                                + ": malformed log entry; expected one JSON object on each line,"
                                + " but found "
                                + InputText.excerpt(text);
                truncatedLines.add(currentLocation());
                if (!isTruncated(text)) {
                    throw new UnreadableLogException(pendingErrorMessage);
                }
            } else {
                pendingErrorMessage = "";
                LogKeys.checkSpelling(line.keySet(), header.isEmpty(), currentLocation());
                currentLine = line;
            }
        }
        if (!pendingErrorMessage.isEmpty() && lines.endsWithNewline() && !hostIsRunning) {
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

    private static boolean isComplete(String text) {
        return text.strip().endsWith("}") && !isTruncated(text.strip());
    }

    private @Nullable JsonObject parse(String text) {
        try {
            var line = InputText.parseJson(text).getAsJsonObject();
            line.entrySet().removeIf(entry -> entry.getValue().isJsonNull());
            return line;
        } catch (InputText.NestingTooDeepException e) {
            throw new UnreadableLogException(currentLocation() + ": " + e.getMessage());
        } catch (JsonParseException | IllegalStateException _) {
            return null;
        }
    }

    /// Validates the current line as the first line of a log.
    void readHeader() {
        header = Objects.requireNonNull(currentLine);
        if (header.has("action") || header.has("kept")) {
            throw new UnreadableLogException(
                    currentLocation()
                            + ": the log does not begin with the host's initial state. Use the"
                            + " complete log file.");
        }
        header.asMap().putIfAbsent("bounds", new JsonObject());
        try {
            var _ = host();
            var _ = LoggedValueDecoder.asText(header.get("protocol"), "\"protocol\"");
            LoggedValueDecoder.asObject(header.get("bounds"), "\"bounds\"").remove("#");
        } catch (IllegalArgumentException e) {
            throw new UnreadableLogException(currentLocation(), e);
        }
    }

    HostId host() {
        return LoggedValueDecoder.parseHostId(
                LoggedValueDecoder.asText(header.get("host"), "\"host\""));
    }

    /// Generated servers log their state as a record named `Saved`.
    boolean isOfGeneratedServer() {
        return header.get("state") instanceof JsonObject state
                && new JsonPrimitive("Saved").equals(state.get("#"));
    }

    /// Returns the locations of the truncated lines that were skipped.
    List<String> truncatedLines() {
        return truncatedLines;
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
