package dev.ironwright.invariants.conform;

import com.google.common.collect.Sets;

import dev.ironwright.invariants.conform.ConformanceResult.CheckCoverage;
import dev.ironwright.invariants.conform.RecentSteps.ReplayedStep;
import dev.ironwright.invariants.conform.ReplayedNetwork.Delivery;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// The execution of the model that the search is extending, with its first violation.
final class ReplayedExecution {

    private final Instance instance;
    private final Map<HostId, HostLog> logs;
    private final UndoLog undoLog;
    private final int maxSteps;
    private final boolean readsInboxes;
    private final Set<String> omissions;
    private final OutsideInputs outsideInputs;
    private final ReplayedClaims claims;
    private final ReplayedSystemState state;
    private final ReplayedSystemState oldestRetainedState;
    private final Deque<ReplayedStep> recentSteps = new ArrayDeque<>();
    private KnownHosts knownHosts;
    private boolean hasGuesses;
    private Timing timing = new Timing(0, 0);
    private Progress progress = new Progress(0, 0, 0, "", List.of());
    private Optional<ConformanceResult.ClaimViolated> violation = Optional.empty();

    /// @param restarts the restarts since the last step
    private record Progress(
            long lines,
            long steps,
            long checkedStates,
            String location,
            List<Candidate.Restart> restarts) {}

    /// @param skewMillis the most by which a line's timestamp precedes that of an earlier line
    private record Timing(long latestMillis, long skewMillis) {
        Timing after(long millis) {
            return new Timing(
                    Math.max(latestMillis, millis), Math.max(skewMillis, latestMillis - millis));
        }
    }

    ReplayedExecution(
            Instance instance,
            Map<HostId, HostLog> logs,
            UndoLog undoLog,
            LogReplayer.MemoryLimits limits,
            long claimLimit,
            Set<String> omissions) {
        this.instance = instance;
        this.logs = logs;
        this.undoLog = undoLog;
        this.omissions = omissions;
        maxSteps = limits.maxSteps();
        readsInboxes = instance.actions().stream().anyMatch(it -> it.action() instanceof ReadInbox);
        outsideInputs = new OutsideInputs(instance, omissions);
        claims = new ReplayedClaims(instance, logs.keySet(), claimLimit, outsideInputs, undoLog);
        knownHosts = new KnownHosts(instance.claiming(claims.claimNames()));
        var hostStates =
                IntStream.range(0, instance.hosts().size())
                        .<Object>mapToObj(i -> InitialStates.of(instance, i).getFirst().next())
                        .toList();
        state = new ReplayedSystemState(instance, limits.maxPackets(), hostStates, undoLog);
        var _ = state.network().index();
        logs.values().stream()
                .filter(it -> it.logsResets)
                .forEach(it -> state.network().expectResetsAt(it.hostId));
        oldestRetainedState =
                new ReplayedSystemState(instance, limits.maxPackets(), hostStates, undoLog);
    }

    ReplayedSystemState state() {
        return state;
    }

    boolean hasStarted() {
        return !progress.location.isEmpty();
    }

    /// Records that the logs do not determine the next event.
    void recordGuess() {
        if (!hasGuesses) {
            hasGuesses = true;
            undoLog.add(() -> hasGuesses = false);
        }
    }

    long lineCount() {
        return progress.lines;
    }

    boolean readsInboxes() {
        return readsInboxes;
    }

    Optional<ConformanceResult.ClaimViolated> violation() {
        return violation;
    }

    long lastStepTimeMillis() {
        return recentSteps.isEmpty() ? 0 : recentSteps.getLast().timestampMillis();
    }

    void start(List<Outcome.Move<?>> starts, String location) {
        for (int i = 0; i < starts.size(); i++) {
            state.initialize(i, starts.get(i));
            oldestRetainedState.initialize(i, starts.get(i));
        }
        setProgress(new Progress(0, 0, 0, location, List.of()));
        check(Optional.empty());
    }

    /// Appends the event that explains a host's pending line, and checks the claims.
    void append(HostLog log, Candidate candidate) {
        var line = log.pendingLine();
        var oldHostState = state.hostState(log.hostIndex);
        log.advance(candidate, oldHostState, undoLog);
        if (line.hasOwnTimestamp()) {
            var oldTiming = timing;
            undoLog.add(() -> timing = oldTiming);
            timing = timing.after(line.timestampMillis());
        }
        try {
            prepare(log, line, candidate);
        } catch (IllegalArgumentException e) {
            throw new UnreadableLogException(line.location(), e);
        }
        boolean isModelStep =
                candidate instanceof Candidate.Take
                        || (candidate instanceof Candidate.Restart restart && restart.isCrash());
        var before =
                isModelStep
                        ? Optional.of(claims.capture(state, knownHosts))
                        : Optional.<ReplayedClaims.Before>empty();
        var restarts = new ArrayList<>(progress.restarts);
        if (candidate instanceof Candidate.Take take) {
            retain(toReplayedStep(log, line, take));
            state.applyStep(log.hostIndex, take.step(), take.state());
            restarts.clear();
        } else if (candidate instanceof Candidate.Restart restart) {
            state.restart(restart);
            restarts.add(restart);
            if (!restart.isCrash() && !restart.state().equals(oldHostState)) {
                claims.recordUndoneSteps();
            }
        }
        setProgress(
                new Progress(
                        progress.lines + 1,
                        progress.steps + (candidate instanceof Candidate.Take ? 1 : 0),
                        progress.checkedStates + (isModelStep ? 1 : 0),
                        line.location(),
                        restarts));
        if (isModelStep) {
            check(before);
        }
    }

    private void prepare(HostLog log, LogEntry line, Candidate candidate) {
        if (candidate instanceof Candidate.Take take) {
            take.delivery().ifPresent(it -> deliver(log, it));
            take.step().sent().forEach(it -> register(it.destination()));
            outsideInputs.addParameters(line.actionType().orElseThrow(), take.step().action());
        } else if (candidate instanceof Candidate.Keep(var delivery)) {
            deliver(log, delivery);
            if (delivery.packet().message() instanceof ConnectionReset) {
                state.network().consume(delivery.packet());
            }
        }
    }

    private void deliver(HostLog log, Delivery delivery) {
        var packet = delivery.packet();
        register(packet.source());
        state.network().prepare(delivery);
        if (!logs.containsKey(packet.source())) {
            outsideInputs.addPacket(packet);
        }
        if (instance.setup().network() == Network.CONNECTIONS) {
            if (delivery.lostCount() > 0 || packet.message() instanceof ConnectionReset) {
                omissions.add("the number of connection resets");
            }
        } else if (delivery.lostCount() > 0
                && !instance.setup().network().loses()
                && (instance.setup().faults().partitions() > 0
                        || instance.setup().handlesRetries())) {
            omissions.add("the number of lost packets, as the model has partitions or retries");
        }
        if (readsInboxes
                && !(packet.message() instanceof ConnectionReset)
                && log.inbox.add(packet)) {
            undoLog.add(() -> log.inbox.remove(packet));
        }
    }

    private void register(HostId host) {
        if (!knownHosts.contains(host)) {
            var oldHosts = knownHosts;
            undoLog.add(() -> knownHosts = oldHosts);
            knownHosts = knownHosts.withClient(host);
        }
    }

    private void check(Optional<ReplayedClaims.Before> before) {
        if (violation.isEmpty()) {
            claims.check(before, state, knownHosts)
                    .ifPresent(it -> {
                        violation =
                                Optional.of(
                                        new ConformanceResult.ClaimViolated(
                                                coverage(),
                                                progress.location,
                                                it,
                                                recentSteps(Optional.empty())));
                        undoLog.add(() -> violation = Optional.empty());
                    });
        }
    }

    private void setProgress(Progress newProgress) {
        var oldProgress = progress;
        undoLog.add(() -> progress = oldProgress);
        progress = newProgress;
    }

    ReplayedStep toReplayedStep(HostLog log, LogEntry line, Candidate.Take take) {
        return new ReplayedStep(
                log.hostIndex,
                take.step(),
                take.state(),
                line.timestampMillis(),
                take.delivery(),
                progress.restarts);
    }

    private void retain(ReplayedStep step) {
        recentSteps.add(step);
        undoLog.add(recentSteps::removeLast);
        if (recentSteps.size() > maxSteps) {
            var oldest = recentSteps.removeFirst();
            undoLog.add(() -> recentSteps.addFirst(oldest));
            oldestRetainedState.applyStep(oldest);
        }
    }

    RecentSteps recentSteps(Optional<ReplayedStep> rejectedStep) {
        var steps = new ArrayList<>(recentSteps);
        rejectedStep.ifPresent(it -> {
            steps.add(it);
            it.step().received().ifPresent(packet -> register(packet.source()));
            it.step().sent().forEach(packet -> register(packet.destination()));
        });
        var hostIndices = new TreeSet<Integer>();
        logs.values().forEach(it -> hostIndices.add(it.hostIndex));
        return new RecentSteps(
                knownHosts,
                hostIndices,
                oldestRetainedState.copy(),
                steps,
                progress.steps - recentSteps.size());
    }

    CheckCoverage coverage() {
        var notCompared = new ArrayList<>(omissions);
        logs.values()
                .forEach(log ->
                        log.truncatedLines()
                                .forEach(it -> notCompared.add("the truncated line " + it)));
        // Complete logs determine which step precedes which, whatever their timestamps.
        boolean isPartial =
                hasGuesses || logs.values().stream().anyMatch(it -> !it.omittedKeys.isEmpty());
        var skipReasons = claims.skipReasons();
        return new CheckCoverage(
                logs.size(),
                progress.steps,
                Sets.difference(Set.copyOf(claims.claimNames()), skipReasons.keySet()).size(),
                progress.checkedStates,
                notCompared,
                skipReasons,
                instance.hosts().stream()
                        .filter(it -> !logs.containsKey(it) && !KnownHosts.isClient(instance, it))
                        .toList(),
                hasGuesses,
                isPartial ? timing.skewMillis : 0);
    }
}
