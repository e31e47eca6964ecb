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
final class SystemState {

    private final Instance instance;
    private final int maxPackets;
    private final List<Object> states;
    private final Map<Packet<?>, Integer> network;
    private final Optional<Environment> environment;
    private Optional<Ghost<?>> ghost;
    private boolean hasEvictedPacket;

    /// @param maxPackets the maximum number of packets to retain; beyond it, the oldest is evicted
    /// @param states the states of all hosts, in the order of the setup
    SystemState(
            Instance instance,
            int maxPackets,
            List<Object> states,
            Optional<Environment> environment) {
        this(
                instance,
                maxPackets,
                new ArrayList<>(states),
                new LinkedHashMap<>(),
                environment,
                instance.setup().ghost());
    }

    private SystemState(
            Instance instance,
            int maxPackets,
            List<Object> states,
            Map<Packet<?>, Integer> network,
            Optional<Environment> environment,
            Optional<Ghost<?>> ghost) {
        this.instance = instance;
        this.maxPackets = maxPackets;
        this.states = states;
        this.network = network;
        this.environment = environment;
        this.ghost = ghost;
    }

    SystemState copy() {
        return new SystemState(
                instance,
                maxPackets,
                new ArrayList<>(states),
                new LinkedHashMap<>(network),
                environment,
                ghost);
    }

    Object state(int host) {
        return states.get(host);
    }

    /// Replaces the state of a host without taking a step.
    void put(int host, Object state) {
        states.set(host, state);
    }

    void send(Packet<?> packet) {
        network.merge(
                packet, 1, (oldCopies, addedCopies) -> consumes() ? oldCopies + addedCopies : 1);
        if (network.size() > maxPackets) {
            var oldest = network.keySet().iterator();
            oldest.next();
            oldest.remove();
            hasEvictedPacket = true;
        }
    }

    /// Returns whether the network is non-duplicating, so that a receive removes the packet.
    boolean consumes() {
        return instance.setup().network().consumes();
    }

    /// Returns whether a packet has been evicted.
    boolean forgets() {
        return hasEvictedPacket;
    }

    boolean holds(Packet<?> packet) {
        return network.containsKey(packet);
    }

    /// Applies a step that takes a host to the given state.
    void take(int host, Step.Taken step, Object nextState) {
        states.set(host, nextState);
        if (consumes()) {
            step.received()
                    .ifPresent(it -> network.computeIfPresent(it, (_, n) -> n == 1 ? null : n - 1));
        }
        step.sent().forEach(this::send);
        ghost = ghost.map(it -> updateGhost(it, step));
    }

    /// Applies a retained step, whose received packet may have been evicted since.
    void take(ReplayedStep replayedStep) {
        replayedStep.step().received().filter(packet -> !holds(packet)).ifPresent(this::send);
        take(replayedStep.host(), replayedStep.step(), replayedStep.next());
    }

    private Ghost<?> updateGhost(Ghost<?> current, Step.Taken step) {
        var hostStep = new Ghost.HostStep(step.host(), step.action(), step.received(), step.sent());
        return instance.setup().ghost().orElseThrow().sees(hostStep)
                ? current.after(hostStep)
                : current;
    }

    /// Returns the states of the model's own hosts, in the model's order.
    List<Object> states() {
        return List.copyOf(states);
    }

    GlobalState value(KnownHosts knownHosts) {
        var packets = new ArrayList<Packet<?>>();
        network.forEach((packet, copies) -> packets.addAll(Collections.nCopies(copies, packet)));
        return new GlobalState(
                knownHosts.at(states),
                packets,
                Optional.empty(),
                ghost.map(Object.class::cast),
                environment);
    }
}
