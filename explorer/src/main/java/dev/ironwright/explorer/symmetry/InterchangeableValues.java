package dev.ironwright.explorer.symmetry;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Numbers the hosts and values that a model declares symmetric. Each symmetric role or value
/// list is a contiguous *block* of *points*, and swaps of adjacent points generate all
/// permutations of a block.
///
/// @param elements the hosts and values, ordered by block
/// @param groupOfElement the block of each point
/// @param indexByElement the index of each point
/// @param elementClasses the classes of the points
record InterchangeableValues(
        ImmutableList<Object> elements,
        ImmutableIntArray groupOfElement,
        Map<Object, Integer> indexByElement,
        Set<Class<?>> elementClasses) {

    /// Returns the interchangeable hosts and values of an instance.
    ///
    /// @throws dev.ironwright.protocols.model.MistakeException if one is declared twice
    static InterchangeableValues of(Instance instance) {
        var elements = new ArrayList<Object>();
        var groupOfElement = ImmutableIntArray.builder();
        int groupIndex = 0;
        for (var symmetry : instance.setup().symmetries()) {
            for (var element : elementsOf(symmetry, instance)) {
                elements.add(element);
                groupOfElement.add(groupIndex);
            }
            groupIndex++;
        }
        rejectDuplicates(elements, instance);
        var indexByElement = ImmutableMap.<Object, Integer>builder();
        IntStream.range(0, elements.size()).forEach(i -> indexByElement.put(elements.get(i), i));
        return new InterchangeableValues(
                ImmutableList.copyOf(elements),
                groupOfElement.build(),
                indexByElement.buildOrThrow(),
                elements.stream().map(Object::getClass).collect(Collectors.toSet()));
    }

    private static List<?> elementsOf(Setup.Symmetry symmetry, Instance instance) {
        return switch (symmetry) {
            case Setup.Symmetry.OfValues(var values) -> values;
            case Setup.Symmetry.OfHosts(var stateClass) -> {
                var role =
                        instance.setup().roles().stream()
                                .filter(candidateRole -> candidateRole.state() == stateClass)
                                .findFirst()
                                .orElseThrow(() -> noSuchRoleError(stateClass, instance));
                yield IntStream.range(0, role.hosts())
                        .mapToObj(i -> new HostId(role.name(), i))
                        .toList();
            }
        };
    }

    private static RuntimeException noSuchRoleError(Class<?> stateClass, Instance instance) {
        return Mistake.malformed(
                instance.model().type(),
                "%s is declared symmetric but is not a role; the roles are %s"
                        .formatted(
                                stateClass.getSimpleName(),
                                instance.setup().roles().stream()
                                        .map(role -> role.state().getSimpleName())
                                        .toList()),
                "Pass the same class to `symmetric` as to `hosts`.");
    }

    private static void rejectDuplicates(List<Object> elements, Instance instance) {
        for (int i = 0; i < elements.size(); i++) {
            if (elements.indexOf(elements.get(i)) < i) {
                throw Mistake.malformed(
                        instance.model().type(),
                        "symmetry is declared twice for " + elements.get(i),
                        "Call `.symmetric(…)` once for each role or list of values.");
            }
        }
    }

    int size() {
        return elements.size();
    }

    /// Returns true if this point and the next belong to the same block.
    boolean canSwapWithNext(int elementIndex) {
        return elementIndex + 1 < size()
                && groupOfElement.get(elementIndex) == groupOfElement.get(elementIndex + 1);
    }

    /// Returns the points that can be swapped with their successor. Each swap is a generator
    /// of the group.
    ImmutableIntArray generatorIndexes() {
        return ImmutableIntArray.copyOf(IntStream.range(0, size()).filter(this::canSwapWithNext));
    }

    /// Returns the index of a host or value, or -1 if it is not interchangeable.
    int indexOf(Object value) {
        return elementClasses.contains(value.getClass())
                ? indexByElement.getOrDefault(value, -1)
                : -1;
    }

    /// Returns the renaming that replaces each point `p` by `pointImages[p]`.
    SymmetryRenaming renamingOf(
            int[] pointImages, Set<Class<?>> boundsClasses, CollectionOrder collectionOrder) {
        var replacements = new HashMap<Object, Object>();
        for (int point = 0; point < pointImages.length; point++) {
            if (pointImages[point] != point) {
                replacements.put(elements.get(point), elements.get(pointImages[point]));
            }
        }
        return new SymmetryRenaming(replacements, elementClasses, boundsClasses, collectionOrder);
    }

    /// Returns the renaming that swaps a point with the next one.
    SymmetryRenaming swapWithNext(
            int elementIndex, Set<Class<?>> boundsClasses, CollectionOrder collectionOrder) {
        return SymmetryRenaming.swapping(
                elements.get(elementIndex),
                elements.get(elementIndex + 1),
                boundsClasses,
                collectionOrder);
    }
}
