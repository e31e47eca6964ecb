package dev.ironwright.workbench.trace.model;

import com.google.common.collect.Maps;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.reports.ValueTree;
import dev.ironwright.reports.ValueTrees;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A permutation of the hosts within each role.
///
/// @param newNames the new name of each host that the permutation moves
record HostRenaming(Map<String, String> newNames) {
    /// Returns the renamings of the right trace that are worth trying. They pair the hosts in the
    /// order in which the steps of each trace single them out.
    static List<HostRenaming> candidates(DisplayedTrace left, DisplayedTrace right) {
        var hosts = hostsOf(left);
        if (!hosts.equals(hostsOf(right))) {
            return List.of();
        }
        var hostsByName = Maps.uniqueIndex(hosts, HostId::toString);
        var pairs = new HashMap<HostId, HostId>();
        var candidates = new ArrayList<HostRenaming>();
        int commonLength = Math.min(left.trace().length(), right.trace().length());
        for (int i = 1; i < commonLength && pairs.size() < hosts.size(); i++) {
            var leftHosts = hostsSingledOut(left, i, hostsByName);
            var rightHosts = hostsSingledOut(right, i, hostsByName);
            for (int j = 0; j < Math.min(leftHosts.size(), rightHosts.size()); j++) {
                var from = rightHosts.get(j);
                var to = leftHosts.get(j);
                if (from.role().equals(to.role())
                        && !pairs.containsKey(from)
                        && !pairs.containsValue(to)) {
                    pairs.put(from, to);
                    candidates.add(completing(pairs));
                }
            }
        }
        return candidates.stream().filter(it -> !it.newNames.isEmpty()).distinct().toList();
    }

    private static List<HostId> hostsOf(DisplayedTrace trace) {
        return trace.trace().initial().hosts().stream().map(At::id).toList();
    }

    /// Returns the hosts that a step names. The members of a set, such as the destinations of a
    /// broadcast, have no order by which they could be paired.
    private static List<HostId> hostsSingledOut(
            DisplayedTrace trace, int stateIndex, Map<String, HostId> hostsByName) {
        return orderedTexts(TraceDivergence.stepTree(trace, stateIndex))
                .flatMap(text -> Stream.ofNullable(hostsByName.get(text)))
                .toList();
    }

    private static Stream<String> orderedTexts(ValueTree tree) {
        if (tree instanceof ValueTree.Text(var text)) {
            return Stream.of(text);
        }
        Collection<ValueTree> parts =
                switch (tree) {
                    case ValueTree.RecordFields it -> it.fields().values();
                    case ValueTree.Variant it -> List.of(it.value());
                    case ValueTree.Sequence it -> it.elements();
                    case ValueTree.Tuple it -> it.elements();
                    case ValueTree.ElementSet it when it.elements().size() == 1 -> it.elements();
                    case ValueTree.SortedMapValue it when it.entries().size() == 1 ->
                            List.of(it.entries().getFirst().key());
                    default -> List.of();
                };
        return parts.stream().flatMap(HostRenaming::orderedTexts);
    }

    /// Extends some pairs to a permutation, by closing each chain of pairs into a cycle.
    private static HostRenaming completing(Map<HostId, HostId> pairs) {
        var newNames = new TreeMap<String, String>();
        pairs.forEach((from, to) -> {
            if (!from.equals(to)) {
                newNames.put(from.toString(), to.toString());
            }
            if (!pairs.containsValue(from)) {
                var last = to;
                while (pairs.containsKey(last)) {
                    last = pairs.get(last);
                }
                newNames.put(last.toString(), from.toString());
            }
        });
        return new HostRenaming(newNames);
    }

    String apply(String name) {
        return newNames.getOrDefault(name, name);
    }

    ValueTree apply(ValueTree tree) {
        if (newNames.isEmpty()) {
            return tree;
        }
        return switch (tree) {
            case ValueTree.Text it -> new ValueTree.Text(apply(it.value()));
            case ValueTree.RecordFields it ->
                    new ValueTree.RecordFields(
                            Maps.transformValues(it.fields(), this::apply), Optional.empty());
            case ValueTree.Variant it -> new ValueTree.Variant(it.tag(), apply(it.value()));
            case ValueTree.Sequence it -> new ValueTree.Sequence(applyToAll(it.elements()));
            case ValueTree.Tuple it -> new ValueTree.Tuple(applyToAll(it.elements()));
            case ValueTree.ElementSet it -> ValueTrees.setOf(applyToAll(it.elements()));
            case ValueTree.SortedMapValue map ->
                    ValueTrees.mapOf(
                            map.entries().stream()
                                    .map(it ->
                                            new ValueTree.MapEntry(
                                                    apply(it.key()), apply(it.value())))
                                    .toList());
            case ValueTree.BooleanValue _, ValueTree.WholeNumber _, ValueTree.Opaque _ -> tree;
        };
    }

    private List<ValueTree> applyToAll(List<ValueTree> trees) {
        return trees.stream().map(this::apply).toList();
    }
}
