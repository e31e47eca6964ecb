package dev.ironwright.invariants.conform;

import com.google.common.collect.Range;
import com.google.gson.JsonPrimitive;

import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Receive;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// One host's step log and the progress of its replay, which backtracking reverts.
final class HostLog {

    /// The years 2001 to 2286 in seconds, but only early 1970 in milliseconds.
    private static final Range<Long> LIKELY_SECONDS =
            Range.closedOpen(1_000_000_000L, 10_000_000_000L);

    /// Lines are linked forwards, so those that no choice can return to are garbage.
    private static final class Line {
        final LogEntry entry;
        @Nullable Line next;

        Line(LogEntry entry) {
            this.entry = entry;
        }
    }

    /// A step since the host's last send, which a killed server may not have made durable.
    static final class VolatileStep {
        final Object stateBefore;
        final Optional<Packet<?>> received;
        final @Nullable VolatileStep previous;

        VolatileStep(
                Object stateBefore, Optional<Packet<?>> received, @Nullable VolatileStep previous) {
            this.stateBefore = stateBefore;
            this.received = received;
            this.previous = previous;
        }
    }

    final int hostIndex;
    final HostId hostId;
    final boolean isGenerated;
    final LogEntry header;

    /// Whether the log shows the resets that the host has no action for.
    final boolean logsResets;

    final Set<Packet<?>> inbox = new LinkedHashSet<>();

    /// The keys that would narrow the search, and that some step omits in whole or in part.
    final Set<String> omittedKeys = new HashSet<>();

    /// The candidates for the pending line that have already failed: its sleep set.
    Set<Candidate> excluded = Set.of();

    @Nullable VolatileStep lastVolatileStep;
    int tick;
    int crashCount;

    /// Whether the log lists the host's inbox, which otherwise has all packets sent to it.
    boolean logsInbox;

    private final StepLogFile file;
    private final LogEntryDecoder decoder;
    private final boolean requiresTimestamps;
    private Line lastReplayed;

    HostLog(int hostIndex, StepLogFile file, LogEntryDecoder decoder, boolean requiresTimestamps) {
        this.requiresTimestamps = requiresTimestamps;
        this.hostIndex = hostIndex;
        this.file = file;
        this.decoder = decoder;
        hostId = file.host();
        isGenerated = file.isOfGeneratedServer();
        logsInbox = isGenerated;
        header = decodeCurrentLine();
        logsResets =
                new JsonPrimitive(true)
                        .equals(
                                Objects.requireNonNull(file.currentLine())
                                        .get(LogKeys.LOGS_RESETS));
        lastReplayed = new Line(header);
    }

    private LogEntry decodeCurrentLine() {
        try {
            return decoder.decode(
                    Objects.requireNonNull(file.currentLine()), file.currentLocation());
        } catch (IllegalArgumentException | ClassCastException e) {
            throw new UnreadableLogException(file.currentLocation(), e);
        }
    }

    /// Reads the next line unless one is pending, and returns whether it read one.
    boolean readLine() throws IOException {
        if (hasPendingLine()) {
            return false;
        }
        file.advanceToNextLine();
        if (file.currentLine() != null) {
            lastReplayed.next = new Line(decodeCurrentLine());
            recordOmittedKeys(pendingLine());
            if (requiresTimestamps) {
                checkTimestamp(pendingLine());
            }
        }
        return hasPendingLine();
    }

    /// The skew is enforced between pending lines, so no later line of a log may be earlier. A
    /// restart depends on no other host, and can therefore keep the time of the preceding line.
    private void checkTimestamp(LogEntry line) {
        if (!line.hasOwnTimestamp() && line.kind() != LogEntry.Kind.START) {
            throw new UnreadableLogException(
                    line.location() + ": --max-skew requires \"time\" on every line but a start");
        }
        if (line.timestampMillis() < lastReplayed.entry.timestampMillis()) {
            throw new UnreadableLogException(
                    "%s: \"time\" decreases from %s to %s. Log a time that never decreases, or omit --max-skew."
                            .formatted(
                                    line.location(),
                                    lastReplayed.entry.timestampMillis(),
                                    line.timestampMillis()));
        }
        if (LIKELY_SECONDS.contains(line.timestampMillis())) {
            throw new UnreadableLogException(
                    line.location()
                            + ": \"time\" appears to be in seconds. Log milliseconds since 1970.");
        }
    }

    private void recordOmittedKeys(LogEntry line) {
        if (line.kind() != LogEntry.Kind.STEP) {
            return;
        }
        if (line.omitsParameters()) {
            omittedKeys.add("parameters");
        }
        if (line.sent().isEmpty()) {
            omittedKeys.add("sent");
        }
        if (line.hasAction(Receive.class)
                && line.received().flatMap(LoggedPacket::exact).isEmpty()) {
            omittedKeys.add("received");
        }
        if (line.fields().values().isEmpty() && line.fields().unchanged().isEmpty()) {
            omittedKeys.add("state");
        }
        if (line.timestampMillis() == 0) {
            omittedKeys.add("time");
        }
    }

    boolean hasPendingLine() {
        return lastReplayed.next != null;
    }

    LogEntry pendingLine() {
        return Objects.requireNonNull(lastReplayed.next).entry;
    }

    List<String> truncatedLines() {
        return file.truncatedLines();
    }

    void exclude(Set<Candidate> candidates, UndoLog undoLog) {
        var oldExcluded = excluded;
        undoLog.add(() -> excluded = oldExcluded);
        excluded = candidates;
    }

    /// Moves past the pending line, which the candidate explains.
    void advance(Candidate candidate, Object stateBefore, UndoLog undoLog) {
        saveProgress(undoLog);
        exclude(Set.of(), undoLog);
        lastReplayed = Objects.requireNonNull(lastReplayed.next);
        switch (candidate) {
            case Candidate.Take take -> {
                tick = take.tick();
                lastVolatileStep =
                        isGenerated && take.step().sent().isEmpty()
                                ? new VolatileStep(
                                        stateBefore, take.step().received(), lastVolatileStep)
                                : null;
            }
            case Candidate.Keep(var delivery) ->
                    logsInbox |= !(delivery.packet().message() instanceof ConnectionReset);
            case Candidate.Restart restart -> {
                crashCount += restart.isCrash() ? 1 : 0;
                tick = isGenerated ? 0 : tick;
                lastVolatileStep = null;
            }
        }
    }

    private void saveProgress(UndoLog undoLog) {
        var oldLine = lastReplayed;
        var oldStep = lastVolatileStep;
        int oldTick = tick;
        int oldCrashCount = crashCount;
        boolean oldLogsInbox = logsInbox;
        undoLog.add(() -> {
            lastReplayed = oldLine;
            lastVolatileStep = oldStep;
            tick = oldTick;
            crashCount = oldCrashCount;
            logsInbox = oldLogsInbox;
        });
    }

    /// Returns a value that is equal only for the same progress.
    Object snapshot() {
        return List.of(
                lastReplayed.entry.location(),
                excluded,
                Optional.ofNullable(lastVolatileStep),
                tick,
                crashCount,
                logsInbox ? List.copyOf(inbox) : List.of());
    }
}
