package dev.ironwright.invariants.reduction;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.reduction.IoEvent.Parcel;
import dev.ironwright.invariants.reduction.IoEvent.Received;
import dev.ironwright.invariants.reduction.IoEvent.Sent;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Splits the atomic steps of a trace into sends and receives, and interleaves them randomly.
///
/// Each host's events keep their order, and every send precedes its receive. Lost packets have
/// no receive event.
public final class Interleaving {

    private final boolean receiveRemovesPacket;
    private final List<IoEvent> events = new ArrayList<>();

    /// For each event, the indices of the events that must precede it.
    private final List<Set<Integer>> prerequisites = new ArrayList<>();

    private final Map<String, Integer> lastEventOfHost = new HashMap<>();
    private final Map<String, Integer> stepCounts = new HashMap<>();
    private final Map<Parcel, List<Integer>> sendEventsByPacket = new HashMap<>();
    private final Map<Parcel, Integer> receiveCounts = new HashMap<>();
    private final Map<Parcel, Integer> initialCopyCounts = new HashMap<>();

    private Interleaving(Trace trace, Network network) {
        receiveRemovesPacket = network.consumes();
        trace.initial()
                .network()
                .forEach(packet -> initialCopyCounts.merge(parcel(packet), 1, Integer::sum));
        trace.transitions().forEach(each -> add(each.step()));
    }

    /// Returns the reason why a trace cannot be split into sends and receives, if there is
    /// one.
    public static Optional<String> refusal(Trace trace, Network network) {
        for (int i = 0; i < trace.transitions().size(); i++) {
            var refusal = refusal(trace.transitions().get(i).step(), network);
            if (refusal.isPresent()) {
                return Optional.of("step %d: %s".formatted(i + 2, refusal.get()));
            }
        }
        return Optional.empty();
    }

    private static Optional<String> refusal(Step step, Network network) {
        return switch (step) {
            case Step.Taken taken -> Reducibility.of(taken.action().getClass()).refusal();
            case Step.Shared(var action) -> Reducibility.of(action.getClass()).refusal();
            case Step.Drop _ when network.ordered() ->
                    Optional.of(
                            "packet loss on an ordered network cannot be expressed as a"
                                    + " host's send or receive");
            case Step.Drop _ -> Optional.empty();
            case Step.Environmental other ->
                    Optional.of(
                            "a fault or clock tick cannot be expressed as a send or receive: "
                                    + other.words());
        };
    }

    /// Returns a random interleaving of the trace's sends and receives.
    ///
    /// @throws IllegalArgumentException when there is a [#refusal]
    public static EventLog of(Trace trace, Network network, RandomGenerator random) {
        refusal(trace, network)
                .ifPresent(reason -> {
                    throw new IllegalArgumentException(
                            "cannot split the trace into sends and receives: " + reason);
                });
        var interleaving = new Interleaving(trace, network);
        return new EventLog(
                interleaving.initialCopyCounts.keySet(), interleaving.randomOrder(random));
    }

    private void add(Step step) {
        if (step instanceof Step.Taken taken) {
            var host = taken.host().toString();
            int stepNumber = stepCounts.merge(host, 1, Integer::sum);
            taken.received().ifPresent(packet -> receive(host, stepNumber, parcel(packet)));
            taken.sent().forEach(packet -> send(host, stepNumber, parcel(packet)));
        }
    }

    private void receive(String host, int stepNumber, Parcel packet) {
        int index = add(new Received(host, stepNumber, packet));
        int initialCopies = initialCopyCounts.getOrDefault(packet, 0);
        int occurrence = receiveRemovesPacket ? receiveCounts.merge(packet, 1, Integer::sum) : 1;
        if (occurrence > initialCopies) {
            prerequisites
                    .get(index)
                    .add(
                            sendEventsByPacket
                                    .getOrDefault(packet, List.of())
                                    .get(occurrence - initialCopies - 1));
        }
    }

    private void send(String host, int stepNumber, Parcel packet) {
        int index = add(new Sent(host, stepNumber, packet));
        sendEventsByPacket.computeIfAbsent(packet, _ -> new ArrayList<>()).add(index);
    }

    private int add(IoEvent event) {
        int index = events.size();
        events.add(event);
        var before = lastEventOfHost.put(event.host(), index);
        prerequisites.add(before == null ? new HashSet<>() : new HashSet<>(Set.of(before)));
        return index;
    }

    private List<IoEvent> randomOrder(RandomGenerator random) {
        var remainingEvents = new ArrayList<Integer>();
        for (int index = 0; index < events.size(); index++) {
            remainingEvents.add(index);
        }
        var emittedEvents = new HashSet<Integer>();
        var order = new ArrayList<IoEvent>();
        while (!remainingEvents.isEmpty()) {
            var readyEvents =
                    remainingEvents.stream()
                            .filter(index -> emittedEvents.containsAll(prerequisites.get(index)))
                            .toList();
            var next = readyEvents.get(random.nextInt(readyEvents.size()));
            remainingEvents.remove((Object) next);
            emittedEvents.add(next);
            order.add(events.get(next));
        }
        return order;
    }

    private static Parcel parcel(Packet<?> packet) {
        return new Parcel(
                packet.source().toString(),
                packet.destination().toString(),
                packet.message().toString());
    }
}
