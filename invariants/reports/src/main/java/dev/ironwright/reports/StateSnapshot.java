package dev.ironwright.reports;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableMap.toImmutableMap;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multimaps;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;

import java.math.BigInteger;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A global state whose values are [ValueTree]s, so that it can be displayed without the model's
/// classes.
///
/// @param statesByHost the state of each host by name, in declaration order
/// @param network a set of packets for a duplicating network, a count per packet for a
///   non-duplicating one, or a queue per channel for an ordered one
/// @param environment the fault and clock state, if the model has faults or clocks
public record StateSnapshot(
        Map<String, ValueTree> statesByHost,
        ValueTree network,
        Optional<ValueTree> sharedVariables,
        Optional<ValueTree> ghostVariables,
        Optional<ValueTree> environment) {

    public StateSnapshot {
        statesByHost = ImmutableMap.copyOf(statesByHost);
    }

    /// Creates a state without faults or clocks.
    public StateSnapshot(
            Map<String, ValueTree> statesByHost,
            ValueTree network,
            Optional<ValueTree> sharedVariables,
            Optional<ValueTree> ghostVariables) {
        this(statesByHost, network, sharedVariables, ghostVariables, Optional.empty());
    }

    public static StateSnapshot of(GlobalState state, Network networkKind) {
        return new StateSnapshot(
                state.hosts().stream()
                        .collect(
                                toImmutableMap(
                                        hostState -> hostState.id().toString(),
                                        hostState -> ValueTrees.of(hostState.state()))),
                networkTree(state.network(), networkKind),
                state.shared().map(ValueTrees::of),
                state.ghost().map(ValueTrees::of),
                state.environment().map(it -> environmentTree(it, networkKind)));
    }

    /// Other networks omit the budget of resets, but connections show it even when it is used up.
    private static ValueTree environmentTree(Environment environment, Network networkKind) {
        if (networkKind != Network.CONNECTIONS) {
            return ValueTrees.of(environment);
        }
        var budget = new LinkedHashMap<>(ValueTrees.fieldsOf(environment.left()).fields());
        budget.put("resets", integerTree(environment.left().resets()));
        var fields = new LinkedHashMap<>(ValueTrees.fieldsOf(environment).fields());
        fields.put("left", new ValueTree.RecordFields(budget, Optional.empty()));
        return new ValueTree.RecordFields(fields, Optional.empty());
    }

    private static ValueTree networkTree(List<Packet<?>> packets, Network networkKind) {
        if (networkKind.ordered()) {
            return channelsTree(packets);
        }
        var packetTrees =
                packets.stream().map(StateSnapshot::packetTree).collect(toImmutableList());
        return networkKind.consumes()
                ? packetCountsTree(packetTrees)
                : ValueTrees.setOf(packetTrees);
    }

    private static ValueTree packetCountsTree(List<ValueTree> packets) {
        return ValueTrees.mapOf(
                ImmutableMultiset.copyOf(packets).entrySet().stream()
                        .map(entry ->
                                new ValueTree.MapEntry(
                                        entry.getElement(), integerTree(entry.getCount())))
                        .toList());
    }

    private static ValueTree channelsTree(List<Packet<?>> packets) {
        ImmutableListMultimap<ValueTree, Packet<?>> packetsByChannel =
                Multimaps.index(packets, StateSnapshot::channelKey);
        return ValueTrees.mapOf(
                packetsByChannel.asMap().entrySet().stream()
                        .map(entry ->
                                new ValueTree.MapEntry(entry.getKey(), queueTree(entry.getValue())))
                        .toList());
    }

    private static ValueTree queueTree(Iterable<Packet<?>> packets) {
        var messages = Stream.<ValueTree>builder();
        packets.forEach(packet -> messages.add(ValueTrees.of(packet.message())));
        return new ValueTree.Sequence(messages.build().toList());
    }

    private static ValueTree channelKey(Packet<?> packet) {
        return new ValueTree.Tuple(
                List.of(ValueTrees.of(packet.source()), ValueTrees.of(packet.destination())));
    }

    private static ValueTree packetTree(Packet<?> packet) {
        return ValueTrees.of(packet);
    }

    private static ValueTree integerTree(int value) {
        return new ValueTree.WholeNumber(BigInteger.valueOf(value));
    }

    /// Returns the packets in flight, with one element per copy.
    public List<ValueTree> packetsInFlight() {
        return switch (network) {
            case ValueTree.ElementSet(var elements) -> elements;
            case ValueTree.SortedMapValue(var entries) ->
                    entries.stream().flatMap(StateSnapshot::packetsInFlight).toList();
            case ValueTree.Sequence(var elements) -> elements;
            case ValueTree.BooleanValue _,
                    ValueTree.WholeNumber _,
                    ValueTree.Text _,
                    ValueTree.RecordFields _,
                    ValueTree.Variant _,
                    ValueTree.Tuple _,
                    ValueTree.Opaque _ ->
                    List.of();
        };
    }

    private static Stream<ValueTree> packetsInFlight(ValueTree.MapEntry entry) {
        if (entry.key() instanceof ValueTree.Tuple(var endpoints)
                && entry.value() instanceof ValueTree.Sequence(var messages)
                && endpoints.size() == 2) {
            return messages.stream().map(message -> packetTree(endpoints, message));
        }
        var copyCount =
                entry.value() instanceof ValueTree.WholeNumber(var number) ? number.intValue() : 1;
        return Collections.nCopies(copyCount, entry.key()).stream();
    }

    private static ValueTree packetTree(List<ValueTree> endpoints, ValueTree message) {
        var fields = ImmutableMap.<String, ValueTree>builder();
        fields.put("source", endpoints.getFirst());
        fields.put("destination", endpoints.getLast());
        fields.put("message", message);
        return new ValueTree.RecordFields(fields.buildOrThrow(), Optional.empty());
    }

    /// Returns true if this state agrees with a partial one on its hosts, the packets that they have
    /// sent, and its shared variables, if any.
    public boolean hasPart(StateSnapshot part) {
        var sent =
                packetsInFlight().stream()
                        .filter(packet ->
                                PacketEnvelope.of(packet)
                                        .filter(it -> part.statesByHost.containsKey(it.source()))
                                        .isPresent())
                        .collect(Collectors.toSet());
        return statesByHost.entrySet().containsAll(part.statesByHost.entrySet())
                && sent.equals(Set.copyOf(part.packetsInFlight()))
                && (part.sharedVariables.isEmpty() || part.sharedVariables.equals(sharedVariables));
    }
}
