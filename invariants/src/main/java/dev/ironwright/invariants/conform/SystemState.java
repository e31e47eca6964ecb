package dev.ironwright.invariants.conform;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.invariants.conform.RecentSteps.Past;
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
    private final int most;
    private final List<Object> states;
    private final Map<Packet<?>, Integer> network;
    private final Optional<Environment> environment;
    private Optional<Ghost<?>> ghost;
    private boolean forgetful;

    /// @param most how many packets the network remembers: beyond that, it forgets the oldest
    /// @param states of all hosts, in the order of the setup
    SystemState(
            Instance instance, int most, List<Object> states, Optional<Environment> environment) {
        this(
                instance,
                most,
                new ArrayList<>(states),
                new LinkedHashMap<>(),
                environment,
                instance.setup().ghost());
    }

    private SystemState(
            Instance instance,
            int most,
            List<Object> states,
            Map<Packet<?>, Integer> network,
            Optional<Environment> environment,
            Optional<Ghost<?>> ghost) {
        this.instance = instance;
        this.most = most;
        this.states = states;
        this.network = network;
        this.environment = environment;
        this.ghost = ghost;
    }

    SystemState copy() {
        return new SystemState(
                instance,
                most,
                new ArrayList<>(states),
                new LinkedHashMap<>(network),
                environment,
                ghost);
    }

    Object state(int host) {
        return states.get(host);
    }

    /// The host has another state, by no step.
    void put(int host, Object state) {
        states.set(host, state);
    }

    void send(Packet<?> packet) {
        network.merge(packet, 1, (old, more) -> consumes() ? old + more : 1);
        if (network.size() > most) {
            var oldest = network.keySet().iterator();
            oldest.next();
            oldest.remove();
            forgetful = true;
        }
    }

    /// True when a packet is received once for each time that it is sent.
    boolean consumes() {
        return instance.setup().network().consumes();
    }

    /// True once the network has forgotten a packet.
    boolean forgets() {
        return forgetful;
    }

    boolean holds(Packet<?> packet) {
        return network.containsKey(packet);
    }

    /// A host takes a step to this state.
    void take(int host, Step.Taken step, Object next) {
        states.set(host, next);
        if (consumes()) {
            step.received()
                    .ifPresent(it -> network.computeIfPresent(it, (_, n) -> n == 1 ? null : n - 1));
        }
        step.sent().forEach(this::send);
        ghost = ghost.map(it -> after(it, step));
    }

    /// The same for a step that was remembered. What it receives may have been forgotten.
    void take(Past past) {
        past.step().received().filter(packet -> !holds(packet)).ifPresent(this::send);
        take(past.host(), past.step(), past.next());
    }

    private Ghost<?> after(Ghost<?> watching, Step.Taken step) {
        var seen = new Ghost.HostStep(step.host(), step.action(), step.received(), step.sent());
        return instance.setup().ghost().orElseThrow().sees(seen) ? watching.after(seen) : watching;
    }

    /// The states of the model's own hosts, in its order.
    List<Object> states() {
        return List.copyOf(states);
    }

    GlobalState value(KnownHosts everybody) {
        var packets = new ArrayList<Packet<?>>();
        network.forEach((packet, copies) -> packets.addAll(Collections.nCopies(copies, packet)));
        return new GlobalState(
                everybody.at(states),
                packets,
                Optional.empty(),
                ghost.map(Object.class::cast),
                environment);
    }
}
