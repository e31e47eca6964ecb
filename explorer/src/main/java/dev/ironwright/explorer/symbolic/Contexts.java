package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.ids.PairMap;

import java.util.Arrays;
import java.util.stream.Stream;

/// Summarizes the upper part of a path by what the transitions of lower levels read from it,
/// such as the packets that are addressed to their hosts.
///
/// With this *context*, every transition can be applied at the first level that it changes, to a
/// node alone. The context of the root is 0.
final class Contexts {
    private final StepGroup[] groups;
    private final Diagrams diagrams;

    /// The groups that read each level from below.
    private final StepGroup[][] readers;

    /// Lists of inputs.
    private final Sequences lists = new Sequences();

    private final int unreadInputsId = lists.id(StepInputs.UNREAD);

    /// A context has the id of a list for each group.
    private final Sequences contexts = new Sequences();

    /// The part of each value that is read from below, plus 1, by level.
    private final IntList[] visibleInputIds;

    private final Sequences visibleParts = new Sequences();
    private final PairMap[] extensions;

    Contexts(StepGroup[] groups, int levels, Diagrams diagrams) {
        this.diagrams = diagrams;
        this.groups = groups;
        readers = new StepGroup[levels][];
        Arrays.setAll(
                readers,
                level ->
                        Stream.of(groups)
                                .filter(group -> level < group.pivot && group.inputs.reads(level))
                                .toArray(StepGroup[]::new));
        visibleInputIds = Stream.generate(IntList::new).limit(levels).toArray(IntList[]::new);
        extensions = Stream.generate(PairMap::new).limit(levels).toArray(PairMap[]::new);
    }

    /// Returns the inputs that the levels above its pivot yield for a group.
    int[] inputs(int context, StepGroup group) {
        return context == 0 ? StepInputs.UNREAD : lists.get(contexts.get(context)[group.index]);
    }

    /// Returns the context of the child of an edge.
    int below(int context, int level, int value) {
        int visibleInputId = visibleInputIds[level].getOrZero(value >> 1) - 1;
        if (visibleInputId < 0) {
            visibleInputId = visiblePart(level, value);
            visibleInputIds[level].set(value >> 1, visibleInputId + 1);
        }
        int extendedContext = extensions[level].get(context, visibleInputId);
        if (extendedContext == PairMap.ABSENT) {
            extendedContext = extend(context, level, value);
            extensions[level].put(context, visibleInputId, extendedContext);
        }
        return extendedContext;
    }

    private int visiblePart(int level, int value) {
        return visibleParts.id(
                Stream.of(readers[level])
                        .mapToInt(group -> lists.id(group.inputs.of(level, value)))
                        .toArray());
    }

    private int extend(int context, int level, int value) {
        diagrams.spend(2 * groups.length);
        var extendedInputs = new int[groups.length];
        for (var group : groups) {
            extendedInputs[group.index] =
                    context == 0 || group.pivot <= level
                            ? unreadInputsId
                            : contexts.get(context)[group.index];
        }
        for (var group : readers[level]) {
            var joinedInputs = new IntList();
            for (int upperInput : inputs(context, group)) {
                for (int input : group.inputs.of(level, value)) {
                    joinedInputs.add(group.inputs.join(upperInput, input));
                }
            }
            extendedInputs[group.index] = lists.id(joinedInputs.toArray());
        }
        return contexts.id(extendedInputs);
    }
}
