package dev.ironwright.explorer.reference;

import static java.util.Comparator.comparing;

import com.google.common.collect.ImmutableList;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A global state in the reference model checker, compared with `equals`.
///
/// @param hosts each host with its state, in setup order
/// @param environment the fault and clock state; constant in a model without either
public record State(
        ImmutableList<At<?>> hosts,
        Wire wire,
        Optional<Object> shared,
        Optional<Ghost<?>> ghost,
        Environment environment) {

    /// The environment of a model without faults or clocks.
    static final Environment NO_FAULTS = Environment.initial(new Faults(), List.of());

    /// Converts a state that the checker reported.
    public static State of(GlobalState reported, Network network) {
        return new State(
                ImmutableList.copyOf(reported.hosts()),
                Wire.empty(network).with(reported.network()),
                reported.shared(),
                reported.ghost().map(Ghost.class::cast),
                reported.environment().orElse(NO_FAULTS));
    }

    Object host(int index) {
        return hosts.get(index).state();
    }

    /// Returns the packets in flight to the host that have the given type and pass the
    /// filter.
    Inbox<Message> inbox(HostId host, Class<?> type, Predicate<Message> filter) {
        return new Inbox<>(
                host,
                wire.packets().stream()
                        .filter(packet -> packet.destination().equals(host))
                        .filter(packet -> type.isInstance(packet.message()))
                        .filter(packet -> filter.test(packet.message()))
                        .sorted(comparing(Packet::source))
                        .<Packet<Message>>map(p -> new Packet<>(p.source(), host, p.message()))
                        .toList());
    }

    /// This state with one more host.
    State plusHost(At<?> host) {
        var all = ImmutableList.<At<?>>builder().addAll(hosts).add(host).build();
        return new State(all, wire, shared, ghost, environment);
    }

    /// This state with the host at `index` in another state.
    State with(int index, Object next) {
        var all = new ArrayList<At<?>>(hosts);
        all.set(index, new At<>(hosts.get(index).id(), next));
        return new State(ImmutableList.copyOf(all), wire, shared, ghost, environment);
    }

    State with(Wire next) {
        return new State(hosts, next, shared, ghost, environment);
    }

    State withShared(Object next) {
        return new State(hosts, wire, Optional.of(next), ghost, environment);
    }

    State withGhost(Optional<Ghost<?>> next) {
        return new State(hosts, wire, shared, next, environment);
    }

    State with(Environment next) {
        return new State(hosts, wire, shared, ghost, next);
    }
}
