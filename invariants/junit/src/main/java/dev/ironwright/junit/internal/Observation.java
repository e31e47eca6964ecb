package dev.ironwright.junit.internal;

import com.google.common.base.Splitter;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.reports.StateDifference;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTree;
import dev.ironwright.reports.ValueTrees;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// An immutable copy of the values that a driver reported after one step.
///
/// @param fieldsByOwner the observed fields of each running host, and of `shared`
/// @param sent the packets sent, in a canonical order, if the driver reports them
record Observation(
        Map<String, Map<String, ValueTree>> fieldsByOwner, Optional<List<ValueTree>> sent) {

    private static final String SHARED = "shared";

    /// Reads the hosts that are up in `state`.
    static Observation read(SystemUnderTest system, GlobalState state, Instance instance)
            throws Exception {
        var fields = new LinkedHashMap<String, Map<String, ValueTree>>();
        for (var host : instance.hosts()) {
            if (state.environment().map(it -> it.isUp(host)).orElse(true)) {
                fields.put(host.toString(), copyOf(system.observe(host)));
            }
        }
        fields.put(SHARED, copyOf(system.observeShared()));
        var sent = system.takeSent();
        for (var packet : sent.orElse(List.of())) {
            for (var host : List.of(packet.source(), packet.destination())) {
                if (!instance.hosts().contains(host)) {
                    throw new IllegalArgumentException(
                            "the packet %s names the unknown host %s; use one of %s"
                                    .formatted(packet, host, instance.hosts()));
                }
            }
        }
        return new Observation(fields, sent.map(it -> canonical(it, instance.setup().network())));
    }

    /// Returns the state of each host by name, and the shared variables if there are any.
    static Map<String, Object> valuesByOwner(GlobalState state) {
        var values = new LinkedHashMap<String, Object>();
        state.hosts().forEach(host -> values.put(host.id().toString(), host.state()));
        state.shared().ifPresent(it -> values.put(SHARED, it));
        return values;
    }

    /// Returns the fields of a record by name. Other values have none.
    static Map<String, Object> fieldsOf(@Nullable Object value) {
        var fields = new LinkedHashMap<String, Object>();
        if (value instanceof Record record) {
            Records.components(record.getClass())
                    .forEach(it -> fields.put(it.getName(), Records.get(it, record)));
        }
        return fields;
    }

    /// Describes each difference from an outcome of the model. Returns none if they match.
    List<String> differences(GlobalState state, List<Packet<?>> modelSent, Network network) {
        var differences = new ArrayList<String>();
        var values = valuesByOwner(state);
        fieldsByOwner.forEach((owner, fields) ->
                fields.forEach((path, observed) ->
                        differences.addAll(compare(owner, values.get(owner), path, observed))));
        if (sent.isPresent()) {
            var expected = canonical(modelSent, network);
            if (!expected.equals(sent.get())) {
                differences.add(
                        "the implementation sent %s, but the model sends %s"
                                .formatted(formatPackets(sent.get()), formatPackets(expected)));
            }
        }
        return differences;
    }

    private static List<String> compare(
            String owner, @Nullable Object ownerValue, String path, ValueTree observed) {
        var fullPath = owner + "." + path;
        var value = ownerValue;
        for (var name : Splitter.on('.').split(path)) {
            var fields = fieldsOf(value);
            if (!fields.containsKey(name)) {
                return List.of(
                        "%s is %s, but the model's %s has no such field"
                                .formatted(
                                        fullPath,
                                        ValueText.format(observed),
                                        ValueText.format(ValueTrees.of(value))));
            }
            value = fields.get(name);
        }
        var expected = ValueTrees.of(value);
        if (expected.equals(observed)) {
            return List.of();
        }
        var differences = StateDifference.between(fullPath, expected, observed);
        return differences.isEmpty()
                ? List.of(describe(new StateDifference.Replaced(fullPath, expected, observed)))
                : differences.stream().map(Observation::describe).toList();
    }

    private static String describe(StateDifference difference) {
        return switch (difference) {
            case StateDifference.Replaced(var path, var expected, var observed) ->
                    "%s is %s, but the model has %s%s"
                            .formatted(
                                    path,
                                    ValueText.format(observed),
                                    ValueText.format(expected),
                                    expected.getClass() == observed.getClass()
                                            ? ""
                                            : " (the types differ)");
            case StateDifference.Added(var path, var element) ->
                    "%s has an extra %s, which the model lacks"
                            .formatted(path, ValueText.format(element));
            case StateDifference.Removed(var path, var element) ->
                    "%s lacks %s, which the model has".formatted(path, ValueText.format(element));
        };
    }

    private static Map<String, ValueTree> copyOf(Map<String, ?> fields) {
        var trees = new TreeMap<String, ValueTree>();
        fields.forEach((name, value) -> trees.put(name, ValueTrees.of(value)));
        return trees;
    }

    /// Removes the differences in order and multiplicity that the network does not preserve.
    private static List<ValueTree> canonical(List<Packet<?>> packets, Network network) {
        var trees =
                packets.stream()
                        .sorted(
                                Comparator.<Packet<?>, HostId>comparing(Packet::source)
                                        .thenComparing(Packet::destination))
                        .map(ValueTrees::of);
        if (!network.ordered()) {
            trees = trees.sorted(Comparator.comparing(ValueTree::toString));
        }
        return (network.consumes() ? trees : trees.distinct()).toList();
    }

    private static String formatPackets(List<ValueTree> packets) {
        return packets.isEmpty() ? "nothing" : ValueText.format(new ValueTree.Sequence(packets));
    }
}
