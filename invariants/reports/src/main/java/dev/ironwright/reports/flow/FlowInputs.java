package dev.ironwright.reports.flow;

import com.google.errorprone.annotations.CanIgnoreReturnValue;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The arguments of tracked code with all their parts, which are identified by their indices.
public final class FlowInputs {
    private static final int NO_PARENT = -1;

    /// @param location null for an argument such as the bounds, or a container such as an inbox
    private record Input(
            int parent, @Nullable ValueLocation location, Map<String, Integer> parts) {}

    private final int stateIndex;
    private final List<Input> inputs = new ArrayList<>();
    private final BitSet located = new BitSet();
    private final IdentityHashMap<Object, List<Integer>> indicesByValue = new IdentityHashMap<>();
    private final Map<Object, ValueLocation> variables = new HashMap<>();
    private final Set<Object> sentPackets = new HashSet<>();

    /// @param stateIndex the state that the code reads
    public FlowInputs(int stateIndex) {
        this.stateIndex = stateIndex;
    }

    /// Declares the shared or ghost variables, which are recognized by their value.
    public void declareVariables(ValuePath path, Object value) {
        variables.put(value, new ValueLocation(stateIndex, path));
    }

    /// Declares the packets that the next step sends, and its [Change] of the acting host.
    public void declareSent(List<?> packets) {
        sentPackets.addAll(packets);
    }

    public void addHostState(HostId host, Object state) {
        add(state, NO_PARENT, location(stateIndex, host.toString()));
    }

    /// Adds an argument, and locates the hosts, packets and variables that it contains.
    public void addArgument(Object argument) {
        add(argument, NO_PARENT, null);
    }

    private static ValueLocation location(int index, String owner) {
        return new ValueLocation(index, ValuePath.of(owner));
    }

    @CanIgnoreReturnValue
    private int add(Object value, int parent, @Nullable ValueLocation known) {
        var location = known != null ? known : locate(value);
        int index = inputs.size();
        var parts = new HashMap<String, Integer>();
        inputs.add(new Input(parent, location, parts));
        located.set(index, location != null);
        indicesByValue.computeIfAbsent(value, _ -> new ArrayList<>()).add(index);
        switch (value) {
            case Optional<?> optional -> optional.ifPresent(it -> add(it, index, location));
            case Packet<?> packet when known == null -> add(packet.message(), index, location);
            case At<?>(var host, var state) when known == null ->
                    add(state, index, location(stateIndex, host.toString()));
            case Change<?>(var id, var before, var after) when known == null -> {
                var variable = variables.get(after);
                var path = variable == null ? ValuePath.of(id.toString()) : variable.path();
                int afterIndex = sentPackets.contains(value) ? stateIndex + 1 : stateIndex;
                add(before, index, new ValueLocation(Math.max(0, afterIndex - 1), path));
                add(after, index, new ValueLocation(afterIndex, path));
            }
            default ->
                    ValuePath.partsOf(value)
                            .forEach((selector, part) ->
                                    parts.put(
                                            selector,
                                            add(part, index, partOf(location, selector))));
        }
        return index;
    }

    private @Nullable ValueLocation locate(Object value) {
        if (value instanceof Packet<?> packet) {
            int index = sentPackets.contains(packet) ? stateIndex + 1 : stateIndex;
            return new ValueLocation(index, ValuePath.of(packet));
        }
        return value instanceof Record ? variables.get(value) : null;
    }

    private static @Nullable ValueLocation partOf(@Nullable ValueLocation whole, String selector) {
        return whole == null
                ? null
                : new ValueLocation(whole.stateIndex(), whole.path().with(selector));
    }

    /// Returns the arguments themselves.
    BitSet roots() {
        var roots = new BitSet();
        for (int i = 0; i < inputs.size(); i++) {
            roots.set(i, inputs.get(i).parent == NO_PARENT);
        }
        return roots;
    }

    /// Returns the selected part of each input that has it.
    BitSet select(BitSet wholes, String selector) {
        var parts = new BitSet();
        wholes.stream()
                .forEach(it -> {
                    var part = inputs.get(it).parts.get(selector);
                    if (part != null) {
                        parts.set(part);
                    }
                });
        return parts;
    }

    /// Returns the inputs that are this very object, and are in one of the containers.
    BitSet find(Object value, BitSet containers) {
        var found = new BitSet();
        for (int index : indicesByValue.getOrDefault(value, List.of())) {
            found.set(index, withAncestors(index).anyMatch(containers::get));
        }
        return found;
    }

    /// Returns the candidates that neither are nor contain one of the parts.
    BitSet withoutContainers(BitSet candidates, BitSet parts) {
        var others = (BitSet) candidates.clone();
        parts.stream().flatMap(this::withAncestors).forEach(others::clear);
        return others;
    }

    private IntStream withAncestors(int index) {
        return IntStream.iterate(index, it -> it != NO_PARENT, it -> inputs.get(it).parent);
    }

    boolean hasLocation(BitSet indices) {
        return indices.intersects(located);
    }

    List<ValueLocation> locationsOf(BitSet indices) {
        return indices.stream()
                .mapToObj(it -> inputs.get(it).location)
                .flatMap(Stream::ofNullable)
                .distinct()
                .toList();
    }
}
