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
final class StepFile implements Closeable {

    private static final int AT_ONCE = 1 << 16;

    /// A log may have any length, but each line is parsed in memory.
    private static final int MAX_LINE_MIB = 128;

    private final Path path;
    private final boolean growing;
    private final InputStream in;
    private final byte[] bytes = new byte[AT_ONCE];
    private final ByteArrayOutputStream begun = new ByteArrayOutputStream();
    private int from;
    private int to;
    private int number;
    private boolean terminated;
    private String damage = "";
    private @Nullable JsonObject next;

    /// @param growing true while the host runs: then the last line may have no end yet
    /// @throws IOException when the file cannot be read
    StepFile(Path path, boolean growing) throws IOException {
        this.path = path;
        this.growing = growing;
        in = Files.newInputStream(path);
        advance();
    }

    /// The line at which the reader is; null after the last that there is by now.
    @Nullable JsonObject line() {
        return next;
    }

    /// Where that line is, such as `steps/replica0.steps.jsonl:17`.
    String place() {
        return path + ":" + number;
    }

    /// Goes on to the next line.
    ///
    /// @throws UnreadableLogException when it is no step
    void advance() throws IOException {
        next = null;
        for (var text = text(); next == null && text != null; text = next == null ? text() : null) {
            number++;
            if (text.isBlank()) {
                continue;
            }
            var line = parse(text);
            // A host that was killed while it wrote begins again in a new line.
            if (!damage.isEmpty() && (line == null || !line.has("state"))) {
                throw new UnreadableLogException(damage);
            }
            if (line == null) {
                damage =
                        place()
                                + ": malformed log entry; expected a JSON object, but found "
                                + InputText.excerpt(text);
                if (!isTruncated(text)) {
                    throw new UnreadableLogException(damage);
                }
            } else {
                damage = "";
                next = line;
            }
        }
        if (!damage.isEmpty() && terminated && !growing) {
            throw new UnreadableLogException(damage);
        }
    }

    /// Returns true for an unclosed JSON object, or the zeros that a power failure can leave.
    private static boolean isTruncated(String text) {
        int depth = 0;
        boolean quoted = false;
        boolean escaped = false;
        for (int at = 0; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == '"' && !escaped) {
                quoted = !quoted;
            } else if (!quoted && (c == '{' || c == '}')) {
                depth += c == '{' ? 1 : -1;
            }
            escaped = c == '\\' && !escaped;
            if (depth <= 0 && c != 0) {
                return false;
            }
        }
        return true;
    }

    private @Nullable JsonObject parse(String text) {
        try {
            return InputText.json(text).getAsJsonObject();
        } catch (InputText.TooDeepException e) {
            throw new UnreadableLogException(place() + ": " + e.getMessage());
        } catch (JsonParseException | IllegalStateException _) {
            return null;
        }
    }

    private @Nullable String text() throws IOException {
        while (true) {
            for (int at = from; at < to; at++) {
                if (bytes[at] == '\n') {
                    append(at);
                    from = at + 1;
                    terminated = true;
                    return whole();
                }
            }
            append(to);
            from = 0;
            to = Math.max(0, in.read(bytes));
            if (to == 0) {
                terminated &= begun.size() == 0;
                return growing || begun.size() == 0 ? null : whole();
            }
        }
    }

    private void append(int end) {
        if (begun.size() + end - from > MAX_LINE_MIB << 20) {
            throw new UnreadableLogException(
                    "%s:%d: the line exceeds the limit of %d MiB; check that the file is a step log"
                            .formatted(path, number + 1, MAX_LINE_MIB));
        }
        begun.write(bytes, from, end - from);
    }

    private String whole() {
        var text = begun.toString(StandardCharsets.UTF_8);
        begun.reset();
        return text;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
