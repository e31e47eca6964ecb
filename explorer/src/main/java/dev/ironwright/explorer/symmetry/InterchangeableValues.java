package dev.ironwright.explorer.symmetry;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Numbers the hosts and values that a model declares symmetric. Each symmetric role or value
/// list is a contiguous *block* of *points*, and swaps of adjacent points generate all
/// permutations of a block.
///
/// @param points the hosts and values, ordered by block
/// @param blocks the block of each point
/// @param numbers the index of each point
/// @param kinds the classes of the points
record InterchangeableValues(
        ImmutableList<Object> points,
        ImmutableIntArray blocks,
        Map<Object, Integer> numbers,
        Set<Class<?>> kinds) {

    /// Returns the interchangeable hosts and values of an instance.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if one is declared twice
    static InterchangeableValues of(Instance instance) {
        var points = new ArrayList<Object>();
        var blocks = ImmutableIntArray.builder();
        int block = 0;
        for (var symmetry : instance.setup().symmetries()) {
            for (var point : pointsOf(symmetry, instance)) {
                points.add(point);
                blocks.add(block);
            }
            block++;
        }
        rejectDuplicates(points, instance);
        var numbers = ImmutableMap.<Object, Integer>builder();
        IntStream.range(0, points.size()).forEach(i -> numbers.put(points.get(i), i));
        return new InterchangeableValues(
                ImmutableList.copyOf(points),
                blocks.build(),
                numbers.buildOrThrow(),
                points.stream().map(Object::getClass).collect(Collectors.toSet()));
    }

    private static List<?> pointsOf(Setup.Symmetry symmetry, Instance instance) {
        return switch (symmetry) {
            case Setup.Symmetry.OfValues(var values) -> values;
            case Setup.Symmetry.OfHosts(var state) -> {
                var role =
                        instance.setup().roles().stream()
                                .filter(each -> each.state() == state)
                                .findFirst()
                                .orElseThrow(() -> noSuchRole(state, instance));
                yield IntStream.range(0, role.hosts())
                        .mapToObj(i -> new HostId(role.name(), i))
                        .toList();
            }
        };
    }

    private static RuntimeException noSuchRole(Class<?> state, Instance instance) {
        return Mistake.malformed(
                instance.model().type(),
                "%s is declared symmetric but is not a role; the roles are %s"
                        .formatted(
                                state.getSimpleName(),
                                instance.setup().roles().stream()
                                        .map(role -> role.state().getSimpleName())
                                        .toList()),
                "Pass the same class to `symmetric` as to `hosts`.");
    }

    private static void rejectDuplicates(List<Object> points, Instance instance) {
        for (int i = 0; i < points.size(); i++) {
            if (points.indexOf(points.get(i)) < i) {
                throw Mistake.malformed(
                        instance.model().type(),
                        "symmetry is declared twice for " + points.get(i),
                        "Call `.symmetric(…)` once for each role or list of values.");
            }
        }
    }

    int size() {
        return points.size();
    }

    /// Returns true if this point and the next belong to the same block.
    boolean exchanges(int point) {
        return point + 1 < size() && blocks.get(point) == blocks.get(point + 1);
    }

    /// Returns the points that can be swapped with their successor. Each swap is a generator
    /// of the group.
    ImmutableIntArray generators() {
        return ImmutableIntArray.copyOf(IntStream.range(0, size()).filter(this::exchanges));
    }

    /// Returns the index of a host or value, or -1 if it is not interchangeable.
    int number(Object value) {
        return kinds.contains(value.getClass()) ? numbers.getOrDefault(value, -1) : -1;
    }

    /// Returns the renaming that swaps a point with the next one.
    Renaming exchange(int point, Set<Class<?>> bounds, CollectionOrder order) {
        return Renaming.exchange(points.get(point), points.get(point + 1), bounds, order);
    }
}
