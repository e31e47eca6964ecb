package dev.ironwright.runtime;

import com.google.gson.JsonObject;

import dev.ironwright.runtime.internal.status.StepValues;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;

/// Logs a host's steps as JSON Lines, for conformance checking against the model.
///
/// A step is logged before its messages are sent, so no receiver's log is ahead of the
/// sender's. The file is created on the first write, so a host killed during startup leaves no
/// empty log.
public final class StepLog implements StepListener, AutoCloseable {

    /// The suffix of a log file, which is named after its host.
    public static final String ENDING = ".steps.jsonl";

    private final String protocol;
    private final HostName self;
    private final Path file;
    private @Nullable OutputStream out;
    private long steps;
    private long delivery;

    private StepLog(String protocol, HostName self, Path file) {
        this.protocol = protocol;
        this.self = self;
        this.file = file;
    }

    /// Opens a host's log for appending.
    public static StepLog open(Path folder, String protocol, HostName self) throws IOException {
        Files.createDirectories(folder);
        return new StepLog(protocol, self, folder.resolve(self + ENDING));
    }

    private OutputStream output() throws IOException {
        if (out == null) {
            boolean hasIncompleteLine = hasIncompleteLastLine(file);
            out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            if (hasIncompleteLine) {
                out.write('\n');
            }
        }
        return out;
    }

    /// Returns whether the file's last line is incomplete, because the host was killed while
    /// writing it.
    private static boolean hasIncompleteLastLine(Path file) throws IOException {
        if (!Files.exists(file) || Files.size(file) == 0) {
            return false;
        }
        try (var channel = FileChannel.open(file)) {
            var last = ByteBuffer.allocate(1);
            channel.read(last, channel.size() - 1);
            return last.get(0) != '\n';
        }
    }

    @Override
    public void begins(Object bounds, Object state) {
        var line = newLine();
        line.addProperty("protocol", protocol);
        line.add("bounds", StepValues.of(bounds));
        line.add("state", StepValues.of(state));
        write(line);
    }

    @Override
    public void took(TakenStep step) {
        var line = newLine();
        line.addProperty("step", ++steps);
        line.addProperty("time", step.time());
        line.addProperty("action", step.action());
        line.add("parameters", StepValues.of(step.parameters()));
        if (step.received() != null) {
            line.add("received", StepValues.of(step.received()));
        }
        line.add("sent", StepValues.of(step.sent()));
        var changedFields = new JsonObject();
        for (var component : StepValues.components(step.after())) {
            var oldValue = StepValues.get(component, step.before());
            var newValue = StepValues.get(component, step.after());
            if (StepValues.isValue(newValue) && !Objects.equals(oldValue, newValue)) {
                changedFields.add(component.getName(), StepValues.of(newValue));
            }
        }
        line.add("changed", changedFields);
        write(line);
    }

    @Override
    public void kept(long time, Letter packet) {
        var line = newLine();
        line.addProperty("time", time);
        line.add("kept", StepValues.of(packet));
        write(line);
    }

    @Override
    public void delivering(long number) {
        delivery = number;
    }

    private JsonObject newLine() {
        var line = new JsonObject();
        line.addProperty("host", self.toString());
        if (delivery != 0) {
            line.addProperty("delivery", delivery);
        }
        return line;
    }

    private void write(JsonObject line) {
        var bytes = (StepValues.text(line) + "\n").getBytes(StandardCharsets.UTF_8);
        try {
            output().write(bytes);
        } catch (IOException e) {
            throw writeError(e);
        }
    }

    private UncheckedIOException writeError(IOException e) {
        return new UncheckedIOException("cannot write the step log of " + self, e);
    }

    @Override
    public void close() {
        try {
            if (out != null) {
                out.close();
            }
        } catch (IOException e) {
            throw writeError(e);
        }
    }
}
