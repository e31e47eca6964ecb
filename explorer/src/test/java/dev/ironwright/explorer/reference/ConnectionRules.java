package dev.ironwright.explorer.reference;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.reference.Steps.Next;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The reference semantics of connections, as corrections to the steps of reliable queues.
record ConnectionRules(Instance instance) {

    /// Returns the losses of the packets that directly precede a marker.
    List<Next> losses(State state) {
        var queues = queuesOf(state.wire());
        var all = new ArrayList<Next>();
        for (var loss : state.wire().losses()) {
            var queue = queues.get(Wire.Queues.Route.of(loss.drop().packet()));
            if (queue.stream()
                    .skip(loss.drop().position() + 1)
                    .limit(1)
                    .anyMatch(ConnectionRules::isMarker)) {
                all.add(new Next(loss.drop(), state.with(loss.rest())));
            }
        }
        return all;
    }

    /// Adds the markers of a step, and removes the packets that no host will see.
    Next complete(Next next) {
        var markers = new ArrayList<Packet<?>>();
        for (var source : instance.hosts()) {
            for (var destination : instance.hosts()) {
                if (!source.equals(destination)
                        && breaks(next.step(), List.of(source, destination))) {
                    markers.add(new Packet<>(source, destination, new ConnectionReset()));
                }
            }
        }
        var kept = new ArrayList<Packet<?>>();
        queuesOf(next.state().wire().with(markers))
                .forEach((route, queue) -> {
                    boolean isOpen =
                            route.source().equals(route.destination())
                                    || next.state().environment().isUp(route.destination());
                    var packets =
                            isOpen
                                    ? queue
                                    : List.<Packet<?>>of(
                                            new Packet<>(
                                                    route.source(),
                                                    route.destination(),
                                                    new ConnectionReset()));
                    kept.addAll(
                            listens(route.destination())
                                    ? packets
                                    : withoutUselessMarkers(packets));
                });
        return new Next(next.step(), next.state().with(new Wire.Queues(Map.of()).with(kept)));
    }

    private static boolean breaks(Step step, List<HostId> ends) {
        return switch (step) {
            case Step.Crash(var host) -> ends.contains(host);
            case Step.Restart(var host) -> ends.getFirst().equals(host);
            case Step.Reset(var one, var other) -> ends.contains(one) && ends.contains(other);
            case Step.Close(var host, var peer, var _) -> ends.equals(List.of(host, peer));
            default -> false;
        };
    }

    private boolean listens(HostId host) {
        var role = instance.role(instance.indexOf(host)).state();
        return instance.actions().stream()
                .filter(it ->
                        it.action() instanceof Receive && it.type().state().isAssignableFrom(role))
                .anyMatch(
                        it -> it.type().message().orElseThrow().isInstance(new ConnectionReset()));
    }

    private static List<Packet<?>> withoutUselessMarkers(List<Packet<?>> queue) {
        var kept = new ArrayList<Packet<?>>();
        for (var packet : queue) {
            if (!isMarker(packet) || !kept.isEmpty() && !isMarker(kept.getLast())) {
                kept.add(packet);
            }
        }
        return kept;
    }

    /// Returns whether a packet at the head of its queue is the last marker for an open end.
    static boolean awaitsClose(State state, Packet<?> packet) {
        return state.environment().left().mustClose(packet.destination(), packet.source())
                && isMarker(packet)
                && state.wire().packets().stream().filter(packet::equals).count() == 1;
    }

    static boolean isMarker(Packet<?> packet) {
        return packet.message() instanceof ConnectionReset;
    }

    private static Map<Wire.Queues.Route, List<Packet<?>>> queuesOf(Wire wire) {
        return ((Wire.Queues) wire).queues();
    }
}
