package dev.ironwright.invariants.conform;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableSet;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Trace.Transition;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// An immutable snapshot of the most recently replayed log steps, from which global states and
/// traces can be reconstructed.
public final class RecentSteps {

    private static final int MAX_SAVED_PACKETS = 50_000;
    private static final int MIN_SAVED_STEPS = 5;
    private static final long DAY_MILLIS = 86_400_000;

    private final KnownHosts knownHosts;
    private final Set<Integer> loggedHostIndices;
    private final ReplayedSystemState initialState;
    private final List<ReplayedStep> steps;
    private final long omittedStepCount;

    /// A replayed step of a host, and the host's state after it.
    ///
    /// @param timestampMillis the host's timestamp, in milliseconds since the epoch
    record ReplayedStep(
            int hostIndex,
            Step.Taken step,
            Object nextHostState,
            long timestampMillis,
            Optional<ReplayedNetwork.Delivery> delivery,
            List<Candidate.Restart> earlierRestarts) {}

    /// @param loggedHostIndices the indices of the hosts that write a log
    /// @param initialState the state before the first step, which must not be modified afterwards
    /// @param omittedStepCount the number of earlier steps that are not included
    RecentSteps(
            KnownHosts knownHosts,
            Set<Integer> loggedHostIndices,
            ReplayedSystemState initialState,
            List<ReplayedStep> steps,
            long omittedStepCount) {
        this.knownHosts = knownHosts;
        this.loggedHostIndices = ImmutableSet.copyOf(loggedHostIndices);
        this.initialState = initialState;
        this.steps = List.copyOf(steps);
        this.omittedStepCount = omittedStepCount;
    }

    /// Returns the model instance, extended with the external clients.
    public Instance instanceWithClients() {
        return knownHosts.instanceWithClients();
    }

    public int size() {
        return steps.size();
    }

    /// Returns the number of earlier steps that are not included.
    public long omittedStepCount() {
        return omittedStepCount;
    }

    /// Returns the timestamp of a step, in milliseconds since the epoch.
    ///
    /// @param stepNumber the one-based position of the step
    public long timestampMillis(int stepNumber) {
        return steps.get(stepNumber - 1).timestampMillis;
    }

    /// Returns a step.
    ///
    /// @param stepNumber the one-based position of the step
    public Step.Taken step(int stepNumber) {
        return steps.get(stepNumber - 1).step;
    }

    /// Returns the numbers of the steps that involve no external client, and change nothing but
    /// clock readings. Heartbeats are such steps.
    public BitSet idleSteps() {
        var servers =
                loggedHostIndices.stream().map(knownHosts.modelInstance().hosts()::get).toList();
        var hostStates = new ArrayList<>(initialState.hostStates());
        var idleSteps = new BitSet();
        for (int number = 1; number <= steps.size(); number++) {
            var it = steps.get(number - 1);
            var before = hostStates.set(it.hostIndex, it.nextHostState);
            boolean isInternal =
                    it.step.received().stream()
                                    .allMatch(packet -> servers.contains(packet.source()))
                            && it.step.sent().stream()
                                    .allMatch(packet -> servers.contains(packet.destination()));
            idleSteps.set(
                    number,
                    isInternal && differOnlyInTimes(before, it.nextHostState, it.timestampMillis));
        }
        return idleSteps;
    }

    private static boolean differOnlyInTimes(
            @Nullable Object before, @Nullable Object after, long nowMillis) {
        if (Objects.equals(before, after)) {
            return true;
        }
        if (after instanceof Record && before != null && before.getClass() == after.getClass()) {
            return Records.components(after.getClass()).stream()
                    .allMatch(field ->
                            differOnlyInTimes(
                                    Records.get(field, before),
                                    Records.get(field, after),
                                    nowMillis));
        }
        // A log without timestamps has the time 0.
        return after instanceof Long time
                && nowMillis > DAY_MILLIS
                && time > nowMillis - DAY_MILLIS
                && time < nowMillis + DAY_MILLIS;
    }

    /// Returns a trace of selected steps, which is cheap enough to draw often. Its states
    /// contain only the hosts that write a log. Only the first state has packets: those that
    /// the steps receive but do not send.
    ///
    /// @param stepNumbers the numbers of the steps, from 1, in order
    public Trace outlineTrace(List<Integer> stepNumbers) {
        var hostStates = new ArrayList<>(initialState.hostStates());
        var firstState = toGlobalState(hostStates, packetsReceivedButNotSent(stepNumbers));
        var transitions = new ArrayList<Transition>();
        int appliedStepCount = 0;
        for (int stepNumber : stepNumbers) {
            steps.subList(appliedStepCount, stepNumber)
                    .forEach(replayedStep ->
                            hostStates.set(replayedStep.hostIndex, replayedStep.nextHostState));
            appliedStepCount = stepNumber;
            transitions.add(new Transition(step(stepNumber), toGlobalState(hostStates, List.of())));
        }
        return new Trace(firstState, transitions);
    }

    private GlobalState toGlobalState(List<Object> hostStates, List<Packet<?>> packetsInFlight) {
        var hosts = knownHosts.modelInstance().hosts();
        return new GlobalState(
                loggedHostIndices.stream()
                        .<At<?>>map(hostIndex ->
                                new At<>(hosts.get(hostIndex), hostStates.get(hostIndex)))
                        .toList(),
                packetsInFlight,
                Optional.empty(),
                Optional.empty());
    }

    /// Returns the packets that the given steps receive but do not send.
    private List<Packet<?>> packetsReceivedButNotSent(List<Integer> stepNumbers) {
        var sentPackets = HashMultiset.<Packet<?>>create();
        var unsentPackets = new ArrayList<Packet<?>>();
        for (int stepNumber : stepNumbers) {
            step(stepNumber)
                    .received()
                    .filter(packet -> !sentPackets.remove(packet))
                    .ifPresent(unsentPackets::add);
            sentPackets.addAll(step(stepNumber).sent());
        }
        return unsentPackets;
    }

    /// Returns a trace of all steps, with complete states.
    public Trace trace() {
        return traceEndingAt(steps.size(), steps.size());
    }

    /// Returns the trace to save. Each state lists all packets, so a trace that cannot be replayed
    /// anyway is shortened if there are many.
    public Trace traceToSave() {
        var lastState = initialState.copy();
        steps.forEach(lastState::applyStep);
        int packetCount = lastState.network().packets().size();
        int maxSteps = Math.max(MIN_SAVED_STEPS, MAX_SAVED_PACKETS / Math.max(1, packetCount));
        return omittedStepCount == 0 ? trace() : traceEndingAt(steps.size(), maxSteps);
    }

    /// Returns a trace that ends at the given step.
    ///
    /// @param lastStepNumber the one-based position of the step; 0 selects the state before the
    ///     first step
    /// @param maxSteps the maximum number of steps in the trace
    public Trace traceEndingAt(int lastStepNumber, int maxSteps) {
        var state = initialState.copy();
        int firstStepIndex = Math.max(0, lastStepNumber - maxSteps);
        steps.subList(0, firstStepIndex).forEach(state::applyStep);
        var firstState = state.toGlobalState(knownHosts);
        var transitions = new ArrayList<Transition>();
        for (var replayedStep : steps.subList(firstStepIndex, lastStepNumber)) {
            state.applyStep(replayedStep);
            transitions.add(new Transition(replayedStep.step, state.toGlobalState(knownHosts)));
        }
        return new Trace(firstState, transitions);
    }
}
