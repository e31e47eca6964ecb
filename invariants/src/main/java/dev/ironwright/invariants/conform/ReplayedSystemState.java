package dev.ironwright.invariants.conform;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.conform.RecentSteps.ReplayedStep;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The mutable global state that is reconstructed from the hosts' step logs.
final class ReplayedSystemState {

    private final Instance modelInstance;
    private final int maxPackets;
    private final List<Object> hostStates;
    private final Map<Packet<?>, Integer> copyCountsByPacket;
    private final Optional<Environment> environment;
    private Optional<Ghost<?>> ghostState;
    private boolean hasEvictedPacket;

    /// @param maxPackets the maximum number of packets to retain; beyond it, the oldest is evicted
    /// @param hostStates the states of all hosts, in the order of the setup
    ReplayedSystemState(
            Instance modelInstance,
            int maxPackets,
            List<Object> hostStates,
            Optional<Environment> environment) {
        this(
                modelInstance,
                maxPackets,
                new ArrayList<>(hostStates),
                new LinkedHashMap<>(),
                environment,
                modelInstance.setup().ghost());
    }

    private ReplayedSystemState(
            Instance modelInstance,
            int maxPackets,
            List<Object> hostStates,
            Map<Packet<?>, Integer> copyCountsByPacket,
            Optional<Environment> environment,
            Optional<Ghost<?>> ghostState) {
        this.modelInstance = modelInstance;
        this.maxPackets = maxPackets;
        this.hostStates = hostStates;
        this.copyCountsByPacket = copyCountsByPacket;
        this.environment = environment;
        this.ghostState = ghostState;
    }

    ReplayedSystemState copy() {
        return new ReplayedSystemState(
                modelInstance,
                maxPackets,
                new ArrayList<>(hostStates),
                new LinkedHashMap<>(copyCountsByPacket),
                environment,
                ghostState);
    }

    Object hostState(int hostIndex) {
        return hostStates.get(hostIndex);
    }

    /// Replaces the state of a host without taking a step.
    void setHostState(int hostIndex, Object hostState) {
        hostStates.set(hostIndex, hostState);
    }

    void send(Packet<?> packet) {
        copyCountsByPacket.merge(
                packet,
                1,
                (oldCopyCount, addedCopyCount) ->
                        receiveRemovesPacket() ? oldCopyCount + addedCopyCount : 1);
        if (copyCountsByPacket.size() > maxPackets) {
            var oldestFirstIterator = copyCountsByPacket.keySet().iterator();
            oldestFirstIterator.next();
            oldestFirstIterator.remove();
            hasEvictedPacket = true;
        }
    }

    /// Returns whether the network is non-duplicating, so that a receive removes the packet.
    boolean receiveRemovesPacket() {
        return modelInstance.setup().network().consumes();
    }

    /// Returns whether a packet has been evicted.
    boolean hasEvictedPacket() {
        return hasEvictedPacket;
    }

    boolean isInFlight(Packet<?> packet) {
        return copyCountsByPacket.containsKey(packet);
    }

    /// Applies a step that takes a host to the given state.
    void applyStep(int hostIndex, Step.Taken step, Object nextState) {
        hostStates.set(hostIndex, nextState);
        if (receiveRemovesPacket()) {
            step.received()
                    .ifPresent(it ->
                            copyCountsByPacket.computeIfPresent(
                                    it, (_, copyCount) -> copyCount == 1 ? null : copyCount - 1));
        }
        step.sent().forEach(this::send);
        ghostState = ghostState.map(it -> updateGhost(it, step));
    }

    /// Applies a retained step, whose received packet may have been evicted since.
    void applyStep(ReplayedStep replayedStep) {
        replayedStep.step().received().filter(packet -> !isInFlight(packet)).ifPresent(this::send);
        applyStep(replayedStep.hostIndex(), replayedStep.step(), replayedStep.nextHostState());
    }

    private Ghost<?> updateGhost(Ghost<?> currentGhost, Step.Taken step) {
        var hostStep = new Ghost.HostStep(step.host(), step.action(), step.received(), step.sent());
        return modelInstance.setup().ghost().orElseThrow().sees(hostStep)
                ? currentGhost.after(hostStep)
                : currentGhost;
    }

    /// Returns the states of the model's own hosts, in the model's order.
    List<Object> hostStates() {
        return List.copyOf(hostStates);
    }

    GlobalState toGlobalState(KnownHosts knownHosts) {
        var packets = new ArrayList<Packet<?>>();
        copyCountsByPacket.forEach(
                (packet, copyCount) -> packets.addAll(Collections.nCopies(copyCount, packet)));
        return new GlobalState(
                knownHosts.allHostStates(hostStates),
                packets,
                Optional.empty(),
                ghostState.map(Object.class::cast),
                environment);
    }
}
