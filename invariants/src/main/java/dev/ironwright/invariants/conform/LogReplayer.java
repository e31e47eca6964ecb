package dev.ironwright.invariants.conform;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.claims.SlowClaimException;
import dev.ironwright.invariants.conform.ConformanceResult.CheckCoverage;
import dev.ironwright.invariants.conform.RecentSteps.ReplayedStep;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Merges the step logs of several hosts and replays them in the model, optionally while the
/// hosts are still running.
///
/// Each host's steps keep their order, and every receive follows its send. Among eligible
/// steps, the earliest timestamp goes first.
public final class LogReplayer {

    private final Instance modelInstance;
    private final MemoryLimits memoryLimits;
    private final LoggedStepMatcher stepReader;
    private KnownHosts knownHosts;
    private final List<HostLog> hostLogs = new ArrayList<>();
    private final Map<HostId, ClientDeliveryChecker> deliveryCheckersByHost = new HashMap<>();
    private final ReplayedSystemState currentState;
    private final ReplayedSystemState oldestRetainedState;
    private final Deque<ReplayedStep> recentSteps = new ArrayDeque<>();
    private final ClaimSampler claimSampler;
    private final boolean readsInboxes;
    private long replayedStepCount;
    private boolean hasCaughtUp;

    /// The location of the last replayed step if the claims have not been checked since,
    /// otherwise empty.
    private String uncheckedLocation = "";

    /// Limits on the history that a conformance check retains.
    ///
    /// @param maxSteps the number of recent steps kept for traces
    /// @param maxPackets the number of in-flight packets kept. Once one is evicted, receives
    ///   without a send go undetected, and claims over all packets are skipped.
    public record MemoryLimits(int maxSteps, int maxPackets) {

        /// Retains all packets, and as many steps as a trace may have.
        static final MemoryLimits KEEP_ALL_PACKETS = new MemoryLimits(1000, Integer.MAX_VALUE);
    }

    /// @param modelInstance the model instance, with the claims to check
    /// @param logFiles the logs, each positioned at its host's initial state
    /// @throws UnreadableLogException if the logs do not belong to this model
    LogReplayer(Instance modelInstance, List<StepLogFile> logFiles, MemoryLimits memoryLimits)
            throws IOException {
        this.modelInstance = modelInstance;
        this.memoryLimits = memoryLimits;
        knownHosts = new KnownHosts(modelInstance);
        stepReader = new LoggedStepMatcher(modelInstance);
        claimSampler = new ClaimSampler(modelInstance, Duration.ofSeconds(1));
        readsInboxes =
                modelInstance.actions().stream()
                        .anyMatch(actionInstance -> actionInstance.action() instanceof ReadInbox);
        var initialHostStates = new ArrayList<Object>();
        for (int hostIndex = 0; hostIndex < modelInstance.hosts().size(); hostIndex++) {
            initialHostStates.add(initialOutcomes(modelInstance, hostIndex).getFirst().next());
        }
        currentState =
                new ReplayedSystemState(
                        modelInstance,
                        memoryLimits.maxPackets,
                        initialHostStates,
                        initialEnvironment());
        oldestRetainedState = currentState.copy();
        for (var logFile : logFiles) {
            try {
                addLog(logFile);
            } catch (IllegalArgumentException | NullPointerException | ClassCastException e) {
                throw unreadableLogError(logFile.currentLocation(), e);
            }
        }
        for (int hostIndex = 0; hostIndex < modelInstance.hosts().size(); hostIndex++) {
            if (!hasLog(modelInstance.hosts().get(hostIndex))) {
                initializeHost(hostIndex, initialOutcomes(modelInstance, hostIndex).getFirst());
            }
        }
        hostLogs.sort(
                (firstLog, secondLog) -> Integer.compare(firstLog.hostIndex, secondLog.hostIndex));
    }

    private Optional<Environment> initialEnvironment() {
        return modelInstance.setup().faults().happen()
                ? new SuccessorGenerator(modelInstance).initialStates().getFirst().environment()
                : Optional.empty();
    }

    /// Returns the initial states of a host, with the packets that it sends initially.
    static List<? extends Outcome.Move<?>> initialOutcomes(Instance modelInstance, int hostIndex) {
        return switch (modelInstance
                .role(hostIndex)
                .start()
                .apply(modelInstance.local(hostIndex))) {
            case Outcome.Move<?> move -> List.of(move);
            case Outcome.OneOf<?>(var alternatives) -> alternatives;
            case Outcome.Skip<?> _, Outcome.Stay<?> _ ->
                    throw new UnreadableLogException(
                            "the model defines no initial state for host "
                                    + modelInstance.hosts().get(hostIndex));
        };
    }

    /// Replays the lines that the hosts have written so far.
    ///
    /// @param maxLines the maximum number of lines to replay
    /// @return the first difference or violation, after which the replay cannot continue
    /// @throws UnreadableLogException if a line does not match the model
    public Optional<ConformanceResult> replayAvailableLines(long maxLines) throws IOException {
        readNewLines();
        for (long replayedLineCount = 0; replayedLineCount < maxLines; replayedLineCount++) {
            var hostLog = nextReplayableLog();
            hasCaughtUp = hostLog == null;
            if (hostLog == null) {
                var failure = reportUnsentPacket();
                boolean shouldCheckClaims =
                        failure.isEmpty()
                                && !uncheckedLocation.isEmpty()
                                && claimSampler.isSampleDue();
                return shouldCheckClaims ? checkClaims() : failure;
            }
            var failure = replayCurrentLine(hostLog);
            if (failure.isPresent()) {
                return failure;
            }
        }
        return Optional.empty();
    }

    /// Replays all logs to their ends, or to the first difference.
    ConformanceResult replayToEnd() throws IOException {
        var failure = replayAvailableLines(Long.MAX_VALUE);
        while (failure.isEmpty() && !uncheckedLocation.isEmpty()) {
            failure = checkClaims();
        }
        if (failure.isEmpty() && replayedStepCount == 0) {
            throw new UnreadableLogException(
                    "the logs contain no steps, so nothing was checked. Run the hosts until they"
                            + " take a step.");
        }
        return failure.orElseGet(() -> new ConformanceResult.Conforms(coverage()));
    }

    private Optional<ConformanceResult> replayCurrentLine(HostLog hostLog) throws IOException {
        var line = Objects.requireNonNull(hostLog.logFile.currentLine());
        var logLocation = hostLog.logFile.currentLocation();
        try {
            replayLine(hostLog, line);
        } catch (StepMismatchException e) {
            return Optional.of(
                    new ConformanceResult.StepMismatch(
                            coverage(),
                            logLocation,
                            String.valueOf(e.getMessage()),
                            stepsWithRejectedStep(hostLog, e)));
        } catch (IllegalArgumentException | NullPointerException | ClassCastException e) {
            throw unreadableLogError(logLocation, e);
        }
        hostLog.logFile.advanceToNextLine();
        if (line.has("action")) {
            uncheckedLocation = logLocation;
        }
        return line.has("action") && claimSampler.isSampleDue() ? checkClaims() : Optional.empty();
    }

    private static UnreadableLogException unreadableLogError(
            String logLocation, RuntimeException cause) {
        return new UnreadableLogException(
                logLocation + ": the log entry does not match the model: " + cause.getMessage());
    }

    /// Returns the coverage of the replay so far.
    public CheckCoverage coverage() {
        return new CheckCoverage(
                hostLogs.size(),
                replayedStepCount,
                claimSampler.checkedStateCount(),
                claimSampler.timedOutClaimNames());
    }

    /// Returns the number of claims that are checked.
    public long invariantCount() {
        return claimSampler.invariantCount();
    }

    /// Returns the timestamp of the last replayed step in milliseconds since the epoch, or 0
    /// if there is none.
    public long lastStepTimeMillis() {
        var lastStep = recentSteps.peekLast();
        return lastStep == null ? 0 : lastStep.timestampMillis();
    }

    /// Returns whether the replay has caught up with the logs.
    public boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    /// Returns whether a packet has been evicted because of the memory limit.
    public boolean hasEvictedPackets() {
        return currentState.hasEvictedPacket();
    }

    /// Returns an immutable snapshot of the most recent steps.
    public RecentSteps recentSteps() {
        return recentSteps(Optional.empty());
    }

    private RecentSteps recentSteps(Optional<ReplayedStep> rejectedStep) {
        var retainedSteps = new ArrayList<>(recentSteps);
        rejectedStep.ifPresent(retainedSteps::add);
        var loggedHostIndices =
                hostLogs.stream().map(hostLog -> hostLog.hostIndex).collect(toImmutableSet());
        return new RecentSteps(
                knownHosts,
                loggedHostIndices,
                oldestRetainedState.copy(),
                retainedSteps,
                replayedStepCount - recentSteps.size());
    }

    private void addLog(StepLogFile logFile) throws IOException {
        var line = logFile.currentLine();
        if (line == null || !line.has("state")) {
            throw new UnreadableLogException(
                    logFile.currentLocation()
                            + ": the log does not begin with the host's initial state. Use the"
                            + " complete log file.");
        }
        var hostId = LoggedValueDecoder.parseHostId(line.get("host").getAsString());
        int hostIndex = modelInstance.indexOf(hostId);
        if (hostIndex < 0) {
            throw new UnreadableLogException(
                    ("%s: the logged host %s is not among the model's hosts %s. Check"
                                    + " the model and its bounds.")
                            .formatted(logFile.currentLocation(), hostId, modelInstance.hosts()));
        }
        var initialOutcome =
                initialOutcomes(modelInstance, hostIndex).stream()
                        .filter(candidateOutcome ->
                                stepReader.matchesLoggedState(
                                        hostId, candidateOutcome.next(), line))
                        .findFirst()
                        .orElseThrow(() ->
                                new UnreadableLogException(
                                        ("%s: the logged initial state %s differs from the model's,"
                                                        + " %s. Check the model and its bounds.")
                                                .formatted(
                                                        logFile.currentLocation(),
                                                        line.get("state"),
                                                        initialOutcomes(modelInstance, hostIndex)
                                                                .getFirst()
                                                                .next())));
        initializeHost(hostIndex, initialOutcome);
        var hostLog = new HostLog(hostIndex, hostId, logFile);
        hostLog.restartStates.add(initialOutcome.next());
        hostLogs.add(hostLog);
        logFile.advanceToNextLine();
    }

    private void initializeHost(int hostIndex, Outcome.Move<?> initialOutcome) {
        var hostId = modelInstance.hosts().get(hostIndex);
        for (var state : List.of(currentState, oldestRetainedState)) {
            state.setHostState(hostIndex, initialOutcome.next());
            initialOutcome
                    .sent()
                    .forEach(send -> state.send(new Packet<>(hostId, send.to(), send.message())));
        }
    }

    private boolean hasLog(HostId hostId) {
        return hostLogs.stream().anyMatch(hostLog -> hostLog.hostId.equals(hostId));
    }

    /// Returns the host log to replay next, or null if no log can proceed. Reads lines that
    /// the hosts have written in the meantime, if necessary.
    private @Nullable HostLog nextReplayableLog() throws IOException {
        var earliestLog = earliestReplayableLog();
        // A send is logged before its receive, so the missing send may be in unread lines.
        while (earliestLog == null && readNewLines()) {
            earliestLog = earliestReplayableLog();
        }
        return earliestLog == null && currentState.hasEvictedPacket()
                ? logsWithPendingLine().findFirst().orElse(null)
                : earliestLog;
    }

    /// Tries to read another line from each log that had reached the end of its file. Returns
    /// true if any new line was read.
    private boolean readNewLines() throws IOException {
        boolean hasNewLine = false;
        for (var hostLog : hostLogs) {
            if (hostLog.logFile.currentLine() == null) {
                hostLog.logFile.advanceToNextLine();
                hasNewLine |= hostLog.logFile.currentLine() != null;
            }
        }
        return hasNewLine;
    }

    private Stream<HostLog> logsWithPendingLine() {
        return hostLogs.stream().filter(hostLog -> hostLog.logFile.currentLine() != null);
    }

    /// Among the host logs whose current line can be replayed now, returns the one with the
    /// earliest timestamp, or null if there is none. Does not read from the files.
    private @Nullable HostLog earliestReplayableLog() {
        HostLog earliestLog = null;
        long earliestTimeMillis = 0;
        for (var hostLog : hostLogs) {
            var line = hostLog.logFile.currentLine();
            if (line != null && isReplayable(hostLog, line)) {
                long logTimeMillis = hostLog.timestampMillis();
                if (earliestLog == null || logTimeMillis < earliestTimeMillis) {
                    earliestLog = hostLog;
                    earliestTimeMillis = logTimeMillis;
                }
            }
        }
        return earliestLog;
    }

    /// Returns true if a log line can be replayed now. A line that receives a packet must wait
    /// until the send has been replayed, unless the sender writes no log.
    private boolean isReplayable(HostLog hostLog, JsonObject line) {
        var packetJson = line.has("received") ? line.get("received") : line.get("kept");
        if (packetJson == null) {
            hostLog.receivedPacket = null;
            return true;
        }
        if (hostLog.receivedPacket == null) {
            hostLog.receivedPacket =
                    stepReader.decodeReceivedPacket(hostLog.hostId, packetJson.getAsJsonObject());
        }
        var packet = hostLog.receivedPacket;
        return currentState.isInFlight(packet) || !hasLog(packet.source());
    }

    /// Returns a mismatch if the replay is stuck at a log line that receives a packet that was
    /// never sent. If several logs are stuck, reports only the earliest line, because it may
    /// have caused the others.
    private Optional<ConformanceResult> reportUnsentPacket() {
        return logsWithPendingLine()
                .min(Comparator.comparingLong(HostLog::timestampMillis))
                .map(hostLog ->
                        new ConformanceResult.StepMismatch(
                                coverage(),
                                hostLog.logFile.currentLocation(),
                                "a packet was received but never sent: " + hostLog.receivedPacket,
                                recentSteps()));
    }

    private void replayLine(HostLog hostLog, JsonObject line) throws StepMismatchException {
        var deliveryChecker =
                deliveryCheckersByHost.computeIfAbsent(
                        hostLog.hostId,
                        _ ->
                                new ClientDeliveryChecker(
                                        modelInstance.setup(), memoryLimits.maxPackets));
        if (line.has("state")) {
            deliveryChecker.recordRestart();
            replayRestart(hostLog, line);
            return;
        }
        var receivedPacket = Optional.<Packet<?>>ofNullable(hostLog.receivedPacket);
        hostLog.receivedPacket = null;
        if (receivedPacket.isPresent() && !hasLog(receivedPacket.get().source())) {
            deliveryChecker.checkDelivery(
                    receivedPacket.get(),
                    line.has("delivery") ? line.get("delivery").getAsLong() : 0);
        }
        receivedPacket.ifPresent(packet -> deliverPacket(hostLog, packet));
        if (line.has("kept")) {
            return;
        }
        var hostState = currentState.hostState(hostLog.hostIndex);
        var loggedStep =
                stepReader.matchStep(
                        hostLog.hostIndex, hostState, line, receivedPacket, hostLog.inbox);
        loggedStep.step().sent().forEach(packet -> registerHost(packet.destination()));
        retainRecentStep(toReplayedStep(hostLog, loggedStep));
        currentState.applyStep(hostLog.hostIndex, loggedStep.step(), loggedStep.nextHostState());
        if (!loggedStep.step().sent().isEmpty()) {
            hostLog.restartStates.clear();
            deliveryChecker.recordSend();
        }
        hostLog.restartStates.add(loggedStep.nextHostState());
        replayedStepCount++;
    }

    private void deliverPacket(HostLog hostLog, Packet<?> packet) {
        registerHost(packet.source());
        if (!currentState.isInFlight(packet)) {
            currentState.send(packet);
        }
        if (readsInboxes) {
            hostLog.inbox.add(packet);
        }
    }

    private void registerHost(HostId hostId) {
        if (!knownHosts.contains(hostId)) {
            knownHosts = knownHosts.withClient(hostId);
        }
    }

    private void replayRestart(HostLog hostLog, JsonObject line) throws StepMismatchException {
        var matchingState =
                hostLog.restartStates.reversed().stream()
                        .filter(restartState ->
                                stepReader.matchesLoggedState(hostLog.hostId, restartState, line))
                        .findFirst();
        if (matchingState.isEmpty()) {
            throw new StepMismatchException(
                    ("the host restarted in a different state; its state before the"
                                    + " restart was %s")
                            .formatted(currentState.hostState(hostLog.hostIndex)),
                    Optional.empty());
        }
        currentState.setHostState(hostLog.hostIndex, matchingState.get());
    }

    private static ReplayedStep toReplayedStep(
            HostLog hostLog, StepMismatchException.LoggedStep loggedStep) {
        return new ReplayedStep(
                hostLog.hostIndex,
                loggedStep.step(),
                loggedStep.nextHostState(),
                hostLog.timestampMillis());
    }

    private void retainRecentStep(ReplayedStep step) {
        recentSteps.add(step);
        if (recentSteps.size() > memoryLimits.maxSteps) {
            oldestRetainedState.applyStep(recentSteps.remove());
        }
    }

    /// Checks the claims in the current state. If a claim times out, the state remains marked
    /// as unchecked.
    private Optional<ConformanceResult> checkClaims() {
        try {
            var violation = claimSampler.checkClaims(currentState, knownHosts);
            var logLocation = uncheckedLocation;
            uncheckedLocation = "";
            return violation.map(it ->
                    new ConformanceResult.ClaimViolated(
                            coverage(), logLocation, it, recentSteps()));
        } catch (SlowClaimException _) {
            return Optional.empty();
        }
    }

    /// Returns the recent steps, followed by the step that the model rejected.
    private RecentSteps stepsWithRejectedStep(HostLog hostLog, StepMismatchException mismatch) {
        return recentSteps(
                mismatch.loggedStep().map(loggedStep -> toReplayedStep(hostLog, loggedStep)));
    }
}
