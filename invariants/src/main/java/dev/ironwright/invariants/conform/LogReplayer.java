package dev.ironwright.invariants.conform;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.search.Stepper;
import dev.ironwright.invariants.claims.SlowClaimException;
import dev.ironwright.invariants.conform.ConformanceResult.Extent;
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

    private final Instance instance;
    private final Memory memoryLimits;
    private final StepReader reader;
    private KnownHosts knownHosts;
    private final List<HostLog> logs = new ArrayList<>();
    private final Map<HostId, ClientDeliveries> deliveries = new HashMap<>();
    private final SystemState currentState;
    private final SystemState oldestState;
    private final Deque<ReplayedStep> recentSteps = new ArrayDeque<>();
    private final ClaimSampler claimSampler;
    private final boolean readsInboxes;
    private long steps;
    private boolean caughtUp;

    /// The location of the last replayed step if the claims have not been checked since,
    /// otherwise empty.
    private String uncheckedLocation = "";

    /// Limits on the history that a conformance check retains.
    ///
    /// @param steps the number of recent steps kept for traces
    /// @param packets the number of in-flight packets kept. Once one is evicted, receives
    ///   without a send go undetected, and claims over all packets are skipped.
    public record Memory(int steps, int packets) {

        /// Retains all packets, and as many steps as a trace may have.
        static final Memory WHOLE = new Memory(1000, Integer.MAX_VALUE);
    }

    /// @param instance the model instance, with the claims to check
    /// @param files the logs, each positioned at its host's initial state
    /// @throws UnreadableLogException if the logs do not belong to this model
    LogReplayer(Instance instance, List<StepFile> files, Memory memoryLimits) throws IOException {
        this.instance = instance;
        this.memoryLimits = memoryLimits;
        knownHosts = new KnownHosts(instance);
        reader = new StepReader(instance);
        claimSampler = new ClaimSampler(instance, Duration.ofSeconds(1));
        readsInboxes =
                instance.actions().stream().anyMatch(each -> each.action() instanceof ReadInbox);
        var states = new ArrayList<Object>();
        for (int host = 0; host < instance.hosts().size(); host++) {
            states.add(initialOutcomes(instance, host).getFirst().next());
        }
        currentState = new SystemState(instance, memoryLimits.packets, states, environment());
        oldestState = currentState.copy();
        for (var file : files) {
            try {
                addLog(file);
            } catch (IllegalArgumentException | NullPointerException | ClassCastException e) {
                throw unreadableLogError(file.location(), e);
            }
        }
        for (int host = 0; host < instance.hosts().size(); host++) {
            if (!hasLog(instance.hosts().get(host))) {
                initializeHost(host, initialOutcomes(instance, host).getFirst());
            }
        }
        logs.sort((one, other) -> Integer.compare(one.host, other.host));
    }

    private Optional<Environment> environment() {
        return instance.setup().faults().happen()
                ? new Stepper(instance).initial().getFirst().environment()
                : Optional.empty();
    }

    /// Returns the initial states of a host, with the packets that it sends initially.
    static List<? extends Outcome.Move<?>> initialOutcomes(Instance instance, int host) {
        return switch (instance.role(host).start().apply(instance.local(host))) {
            case Outcome.Move<?> move -> List.of(move);
            case Outcome.OneOf<?>(var moves) -> moves;
            case Outcome.Skip<?> _, Outcome.Stay<?> _ ->
                    throw new UnreadableLogException(
                            "the model defines no initial state for host "
                                    + instance.hosts().get(host));
        };
    }

    /// Replays the lines that the hosts have written so far.
    ///
    /// @param maxLines the maximum number of lines to replay
    /// @return the first difference or violation, after which the replay cannot continue
    /// @throws UnreadableLogException if a line does not match the model
    public Optional<ConformanceResult> follow(long maxLines) throws IOException {
        readNewLines();
        for (long line = 0; line < maxLines; line++) {
            var log = nextReplayableLog();
            caughtUp = log == null;
            if (log == null) {
                var failure = reportUnsentPacket();
                boolean shouldCheck =
                        failure.isEmpty() && !uncheckedLocation.isEmpty() && claimSampler.isDue();
                return shouldCheck ? checkClaims() : failure;
            }
            var failure = follow(log);
            if (failure.isPresent()) {
                return failure;
            }
        }
        return Optional.empty();
    }

    /// Replays all logs to their ends, or to the first difference.
    ConformanceResult follow() throws IOException {
        var failure = follow(Long.MAX_VALUE);
        while (failure.isEmpty() && !uncheckedLocation.isEmpty()) {
            failure = checkClaims();
        }
        if (failure.isEmpty() && steps == 0) {
            throw new UnreadableLogException(
                    "the logs contain no steps, so nothing was checked. Run the hosts until they"
                            + " take a step.");
        }
        return failure.orElseGet(() -> new ConformanceResult.Agrees(extent()));
    }

    private Optional<ConformanceResult> follow(HostLog log) throws IOException {
        var line = Objects.requireNonNull(log.file.line());
        var location = log.file.location();
        try {
            replayLine(log, line);
        } catch (DifferenceException e) {
            return Optional.of(
                    new ConformanceResult.Differs(
                            extent(),
                            location,
                            String.valueOf(e.getMessage()),
                            stepsEndingInRejected(log, e)));
        } catch (IllegalArgumentException | NullPointerException | ClassCastException e) {
            throw unreadableLogError(location, e);
        }
        log.file.advance();
        if (line.has("action")) {
            uncheckedLocation = location;
        }
        return line.has("action") && claimSampler.isDue() ? checkClaims() : Optional.empty();
    }

    private static UnreadableLogException unreadableLogError(
            String location, RuntimeException cause) {
        return new UnreadableLogException(
                location + ": the log entry does not match the model: " + cause.getMessage());
    }

    /// Returns the coverage of the replay so far.
    public Extent extent() {
        return new Extent(logs.size(), steps, claimSampler.checkedStates(), claimSampler.slow());
    }

    /// Returns the number of claims that are checked.
    public long claims() {
        return claimSampler.claims();
    }

    /// Returns the timestamp of the last replayed step in milliseconds since the epoch, or 0
    /// if there is none.
    public long time() {
        var last = recentSteps.peekLast();
        return last == null ? 0 : last.time();
    }

    /// Returns whether the replay has caught up with the logs.
    public boolean isLevel() {
        return caughtUp;
    }

    /// Returns whether a packet has been evicted because of the memory limit.
    public boolean forgets() {
        return currentState.forgets();
    }

    /// Returns an immutable snapshot of the most recent steps.
    public RecentSteps recent() {
        return recent(Optional.empty());
    }

    private RecentSteps recent(Optional<ReplayedStep> rejectedStep) {
        var retainedSteps = new ArrayList<>(recentSteps);
        rejectedStep.ifPresent(retainedSteps::add);
        var loggedHosts = logs.stream().map(log -> log.host).collect(toImmutableSet());
        return new RecentSteps(
                knownHosts,
                loggedHosts,
                oldestState.copy(),
                retainedSteps,
                steps - recentSteps.size());
    }

    private void addLog(StepFile file) throws IOException {
        var line = file.line();
        if (line == null || !line.has("state")) {
            throw new UnreadableLogException(
                    file.location()
                            + ": the log does not begin with the host's initial state. Use the"
                            + " complete log file.");
        }
        var name = LoggedValues.host(line.get("host").getAsString());
        int host = instance.indexOf(name);
        if (host < 0) {
            throw new UnreadableLogException(
                    ("%s: the logged host %s is not among the model's hosts %s. Check"
                                    + " the model and its bounds.")
                            .formatted(file.location(), name, instance.hosts()));
        }
        var start =
                initialOutcomes(instance, host).stream()
                        .filter(move -> reader.matchesLoggedState(name, move.next(), line))
                        .findFirst()
                        .orElseThrow(() ->
                                new UnreadableLogException(
                                        ("%s: the logged initial state %s differs from the model's,"
                                                        + " %s. Check the model and its bounds.")
                                                .formatted(
                                                        file.location(),
                                                        line.get("state"),
                                                        initialOutcomes(instance, host)
                                                                .getFirst()
                                                                .next())));
        initializeHost(host, start);
        var log = new HostLog(host, name, file);
        log.restartStates.add(start.next());
        logs.add(log);
        file.advance();
    }

    private void initializeHost(int host, Outcome.Move<?> start) {
        var self = instance.hosts().get(host);
        for (var state : List.of(currentState, oldestState)) {
            state.put(host, start.next());
            start.sent().forEach(s -> state.send(new Packet<>(self, s.to(), s.message())));
        }
    }

    private boolean hasLog(HostId host) {
        return logs.stream().anyMatch(log -> log.name.equals(host));
    }

    /// Returns the host log to replay next, or null if no log can proceed. Reads lines that
    /// the hosts have written in the meantime, if necessary.
    private @Nullable HostLog nextReplayableLog() throws IOException {
        var earliestLog = earliestReplayableLog();
        // A send is logged before its receive, so the missing send may be in unread lines.
        while (earliestLog == null && readNewLines()) {
            earliestLog = earliestReplayableLog();
        }
        return earliestLog == null && currentState.forgets()
                ? logsWithPendingLine().findFirst().orElse(null)
                : earliestLog;
    }

    /// Polls each exhausted log for a newly written line. Returns true if any log has one.
    private boolean readNewLines() throws IOException {
        boolean foundLine = false;
        for (var log : logs) {
            if (log.file.line() == null) {
                log.file.advance();
                foundLine |= log.file.line() != null;
            }
        }
        return foundLine;
    }

    private Stream<HostLog> logsWithPendingLine() {
        return logs.stream().filter(log -> log.file.line() != null);
    }

    /// Among the host logs whose current line can be replayed now, returns the one with the
    /// earliest timestamp, or null if there is none. Does not read from the files.
    private @Nullable HostLog earliestReplayableLog() {
        HostLog earliestLog = null;
        long time = 0;
        for (var log : logs) {
            var line = log.file.line();
            if (line != null && isReplayable(log, line)) {
                long logTime = log.time();
                if (earliestLog == null || logTime < time) {
                    earliestLog = log;
                    time = logTime;
                }
            }
        }
        return earliestLog;
    }

    /// Returns true if a log line can be replayed now. A line that receives a packet must wait
    /// until the send has been replayed, unless the sender writes no log.
    private boolean isReplayable(HostLog log, JsonObject line) {
        var packetJson = line.has("received") ? line.get("received") : line.get("kept");
        if (packetJson == null) {
            log.received = null;
            return true;
        }
        if (log.received == null) {
            log.received = reader.packet(log.name, packetJson.getAsJsonObject());
        }
        var packet = log.received;
        return currentState.holds(packet) || !hasLog(packet.source());
    }

    /// Reports a receive of a packet that was never sent, if any log is blocked on one. Only
    /// the earliest blocked line is reported, because it may be the cause of the others.
    private Optional<ConformanceResult> reportUnsentPacket() {
        return logsWithPendingLine()
                .min(Comparator.comparingLong(HostLog::time))
                .map(log ->
                        new ConformanceResult.Differs(
                                extent(),
                                log.file.location(),
                                "a packet was received but never sent: " + log.received,
                                recent()));
    }

    private void replayLine(HostLog log, JsonObject line) throws DifferenceException {
        var clientDeliveries =
                deliveries.computeIfAbsent(
                        log.name,
                        _ -> new ClientDeliveries(instance.setup(), memoryLimits.packets));
        if (line.has("state")) {
            clientDeliveries.restart();
            replayRestart(log, line);
            return;
        }
        var received = Optional.<Packet<?>>ofNullable(log.received);
        log.received = null;
        if (received.isPresent() && !hasLog(received.get().source())) {
            clientDeliveries.receive(
                    received.get(), line.has("delivery") ? line.get("delivery").getAsLong() : 0);
        }
        received.ifPresent(packet -> deliver(log, packet));
        if (line.has("kept")) {
            return;
        }
        var state = currentState.state(log.host);
        var loggedStep = reader.step(log.host, state, line, received, log.inbox);
        loggedStep.step().sent().forEach(packet -> registerHost(packet.destination()));
        retainRecentStep(recentStep(log, loggedStep));
        currentState.take(log.host, loggedStep.step(), loggedStep.next());
        if (!loggedStep.step().sent().isEmpty()) {
            log.restartStates.clear();
            clientDeliveries.sent();
        }
        log.restartStates.add(loggedStep.next());
        steps++;
    }

    private void deliver(HostLog log, Packet<?> packet) {
        registerHost(packet.source());
        if (!currentState.holds(packet)) {
            currentState.send(packet);
        }
        if (readsInboxes) {
            log.inbox.add(packet);
        }
    }

    private void registerHost(HostId host) {
        if (!knownHosts.knows(host)) {
            knownHosts = knownHosts.with(host);
        }
    }

    private void replayRestart(HostLog log, JsonObject line) throws DifferenceException {
        var state =
                log.restartStates.reversed().stream()
                        .filter(each -> reader.matchesLoggedState(log.name, each, line))
                        .findFirst();
        if (state.isEmpty()) {
            throw new DifferenceException(
                    ("the host restarted in a different state; its state before the"
                                    + " restart was %s")
                            .formatted(currentState.state(log.host)),
                    Optional.empty());
        }
        currentState.put(log.host, state.get());
    }

    private static ReplayedStep recentStep(HostLog log, DifferenceException.LoggedStep loggedStep) {
        return new ReplayedStep(log.host, loggedStep.step(), loggedStep.next(), log.time());
    }

    private void retainRecentStep(ReplayedStep step) {
        recentSteps.add(step);
        if (recentSteps.size() > memoryLimits.steps) {
            oldestState.take(recentSteps.remove());
        }
    }

    /// Checks the claims in the current state. If a claim times out, the state remains marked
    /// as unchecked.
    private Optional<ConformanceResult> checkClaims() {
        try {
            var violation = claimSampler.check(currentState, knownHosts);
            var location = uncheckedLocation;
            uncheckedLocation = "";
            return violation.map(
                    it -> new ConformanceResult.Violated(extent(), location, it, recent()));
        } catch (SlowClaimException _) {
            return Optional.empty();
        }
    }

    /// Returns the recent steps, followed by the step that the model rejected.
    private RecentSteps stepsEndingInRejected(
            HostLog log, DifferenceException differenceException) {
        return recent(
                differenceException.loggedStep().map(loggedStep -> recentStep(log, loggedStep)));
    }
}
