package dev.ironwright.invariants.report;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableMap.toImmutableMap;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multimaps;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;

import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A global state whose values are [Tree]s, so that it can be displayed without the model's
/// classes.
///
/// @param hosts the state of each host by name, in declaration order
/// @param network a set of packets for a duplicating network, a count per packet for a
///   non-duplicating one, or a queue per channel for an ordered one
/// @param environment the fault and clock state, if the model has faults or clocks
public record Snapshot(
        Map<String, Tree> hosts,
        Tree network,
        Optional<Tree> shared,
        Optional<Tree> ghost,
        Optional<Tree> environment) {

    public Snapshot {
        hosts = ImmutableMap.copyOf(hosts);
    }

    /// Creates a state without faults or clocks.
    public Snapshot(
            Map<String, Tree> hosts, Tree network, Optional<Tree> shared, Optional<Tree> ghost) {
        this(hosts, network, shared, ghost, Optional.empty());
    }

    public static Snapshot of(GlobalState state, Network networkKind) {
        return new Snapshot(
                state.hosts().stream()
                        .collect(
                                toImmutableMap(
                                        at -> at.id().toString(), at -> Trees.of(at.state()))),
                network(state.network(), networkKind),
                state.shared().map(Trees::of),
                state.ghost().map(Trees::of),
                state.environment().map(Trees::of));
    }

    private static Tree network(List<Packet<?>> packets, Network networkKind) {
        if (networkKind.ordered()) {
            return channels(packets);
        }
        var trees = packets.stream().map(Snapshot::packet).collect(toImmutableList());
        return networkKind.consumes() ? packetCounts(trees) : Trees.group(trees);
    }

    private static Tree packetCounts(List<Tree> packets) {
        return Trees.table(
                ImmutableMultiset.copyOf(packets).entrySet().stream()
                        .map(entry -> new Tree.Entry(entry.getElement(), number(entry.getCount())))
                        .toList());
    }

    private static Tree channels(List<Packet<?>> packets) {
        ImmutableListMultimap<Tree, Packet<?>> packetsByChannel =
                Multimaps.index(packets, Snapshot::channelKey);
        return Trees.table(
                packetsByChannel.asMap().entrySet().stream()
                        .map(entry -> new Tree.Entry(entry.getKey(), queue(entry.getValue())))
                        .toList());
    }

    private static Tree queue(Iterable<Packet<?>> packets) {
        var messages = Stream.<Tree>builder();
        packets.forEach(packet -> messages.add(Trees.of(packet.message())));
        return new Tree.Sequence(messages.build().toList());
    }

    private static Tree channelKey(Packet<?> packet) {
        return new Tree.Tuple(List.of(Trees.of(packet.source()), Trees.of(packet.destination())));
    }

    private static Tree packet(Packet<?> packet) {
        return Trees.of(packet);
    }

    private static Tree number(int value) {
        return new Tree.Whole(BigInteger.valueOf(value));
    }

    /// Returns the packets in flight, with one element per copy.
    public List<Tree> packets() {
        return switch (network) {
            case Tree.Group(var elements) -> elements;
            case Tree.Table(var entries) -> entries.stream().flatMap(Snapshot::packets).toList();
            case Tree.Sequence(var elements) -> elements;
            case Tree.Flag _,
                    Tree.Whole _,
                    Tree.Text _,
                    Tree.Fields _,
                    Tree.Variant _,
                    Tree.Tuple _,
                    Tree.Opaque _ ->
                    List.of();
        };
    }

    private static Stream<Tree> packets(Tree.Entry entry) {
        if (entry.key() instanceof Tree.Tuple(var endpoints)
                && entry.value() instanceof Tree.Sequence(var messages)
                && endpoints.size() == 2) {
            return messages.stream().map(message -> packet(endpoints, message));
        }
        var count = entry.value() instanceof Tree.Whole(var number) ? number.intValue() : 1;
        return Collections.nCopies(count, entry.key()).stream();
    }

    private static Tree packet(List<Tree> endpoints, Tree message) {
        var fields = ImmutableMap.<String, Tree>builder();
        fields.put("source", endpoints.getFirst());
        fields.put("destination", endpoints.getLast());
        fields.put("message", message);
        return new Tree.Fields(fields.buildOrThrow(), Optional.empty());
    }
}
