package dev.ironwright.runtime;

import com.google.gson.JsonObject;

import dev.ironwright.runtime.internal.io.PrivateFiles;
import dev.ironwright.runtime.internal.status.StepLogJson;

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
///
/// If the host has a journal, a step that sends messages is logged only once it is durable, and
/// later steps wait behind it. A crash therefore never undoes a logged send.
public final class StepLog implements StepListener, AutoCloseable {

    /// The suffix of a log file, which is named after its host.
    public static final String ENDING = ".steps.jsonl";

    private final String protocolName;
    private final HostName hostName;
    private final Path file;
    private @Nullable OutputStream out;
    private @Nullable HeldLogLines heldLines;
    private long fileSize;
    private long stepCount;
    private long deliveryNumber;
    private boolean logsResets;

    /// Has the name and the form of the model's message.
    private record ConnectionReset() {}

    private StepLog(String protocolName, HostName hostName, Path file) {
        this.protocolName = protocolName;
        this.hostName = hostName;
        this.file = file;
    }

    /// Opens a host's log for appending.
    public static StepLog open(Path folder, String protocolName, HostName hostName)
            throws IOException {
        PrivateFiles.createDirectories(folder);
        return new StepLog(protocolName, hostName, folder.resolve(hostName + ENDING));
    }

    private OutputStream openedOutput() throws IOException {
        if (out == null) {
            boolean hasIncompleteLine = hasIncompleteLastLine(file);
            PrivateFiles.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
            out = Files.newOutputStream(file, StandardOpenOption.APPEND);
            if (hasIncompleteLine) {
                out.write('\n');
            }
            fileSize = Files.size(file);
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
            var lastByte = ByteBuffer.allocate(1);
            channel.read(lastByte, channel.size() - 1);
            return lastByte.get(0) != '\n';
        }
    }

    /// Completes the log up to the recovered journal, and from now on logs only durable sends.
    void followJournal(long lastFrameChecksum) {
        heldLines = new HeldLogLines(file);
        try {
            heldLines.recover(lastFrameChecksum);
        } catch (IOException e) {
            throw writeError(e);
        }
    }

    int heldBytes() {
        return heldLines == null ? 0 : heldLines.sizeBytes();
    }

    void beforeJournalWrite(long frameChecksum) {
        if (heldLines != null && heldBytes() > 0) {
            try {
                heldLines.stage(frameChecksum, fileSize);
            } catch (IOException e) {
                throw writeError(e);
            }
        }
    }

    void afterJournalWrite() {
        if (heldLines != null && heldBytes() > 0) {
            heldLines.release(this::append);
        }
    }

    @Override
    public void begins(Object bounds, Object state) {
        var logEntry = newLogEntry();
        logEntry.addProperty("protocol", protocolName);
        logEntry.add("bounds", StepLogJson.toJson(bounds));
        logEntry.add("state", StepLogJson.toJson(state));
        if (logsResets) {
            logEntry.addProperty("logsResets", true);
        }
        write(logEntry, false);
    }

    /// Makes the first line promise that [#keptReset] reports every gap.
    void announceResets() {
        logsResets = true;
    }

    /// Logs a reset that the host has no action for.
    void keptReset(long timeMillis, HostName peer) {
        kept(timeMillis, new Letter(peer, new ConnectionReset()));
    }

    @Override
    public void took(TakenStep step) {
        var logEntry = newLogEntry();
        logEntry.addProperty("step", ++stepCount);
        logEntry.addProperty("time", step.time());
        logEntry.addProperty("action", step.action());
        logEntry.add("parameters", StepLogJson.toJson(step.parameters()));
        if (step.received() != null) {
            logEntry.add("received", StepLogJson.toJson(step.received()));
        }
        logEntry.add("sent", StepLogJson.toJson(step.sent()));
        var changedFields = new JsonObject();
        for (var component : StepLogJson.recordComponents(step.after())) {
            var oldValue = StepLogJson.componentValue(component, step.before());
            var newValue = StepLogJson.componentValue(component, step.after());
            if (StepLogJson.isModelValue(newValue) && !Objects.equals(oldValue, newValue)) {
                changedFields.add(component.getName(), StepLogJson.toJson(newValue));
            }
        }
        logEntry.add("changed", changedFields);
        write(logEntry, !step.sent().isEmpty());
    }

    @Override
    public void kept(long timeMillis, Letter packet) {
        var logEntry = newLogEntry();
        logEntry.addProperty("time", timeMillis);
        logEntry.add("kept", StepLogJson.toJson(packet));
        write(logEntry, false);
    }

    @Override
    public void delivering(long newDeliveryNumber) {
        deliveryNumber = newDeliveryNumber;
    }

    private JsonObject newLogEntry() {
        var logEntry = new JsonObject();
        logEntry.addProperty("host", hostName.toString());
        if (deliveryNumber != 0) {
            logEntry.addProperty("delivery", deliveryNumber);
        }
        return logEntry;
    }

    private void write(JsonObject logEntry, boolean sendsMessages) {
        var bytes = (StepLogJson.toEscapedText(logEntry) + "\n").getBytes(StandardCharsets.UTF_8);
        if (heldLines != null && (sendsMessages || heldBytes() > 0)) {
            heldLines.add(bytes);
        } else {
            append(bytes);
        }
    }

    private void append(byte[] bytes) {
        try {
            openedOutput().write(bytes);
            fileSize += bytes.length;
        } catch (IOException e) {
            throw writeError(e);
        }
    }

    private UncheckedIOException writeError(IOException e) {
        return new UncheckedIOException("cannot write the step log of " + hostName, e);
    }

    @Override
    public void close() {
        try {
            if (out != null) {
                out.close();
            }
            if (heldLines != null) {
                heldLines.deleteUnusedStagingFile();
            }
        } catch (IOException e) {
            throw writeError(e);
        }
    }
}
