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

    private final int unread = lists.id(StepInputs.UNREAD);

    /// A context has the id of a list for each group.
    private final Sequences contexts = new Sequences();

    /// The part of each value that is read from below, plus 1, by level.
    private final IntList[] visible;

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
        visible = Stream.generate(IntList::new).limit(levels).toArray(IntList[]::new);
        extensions = Stream.generate(PairMap::new).limit(levels).toArray(PairMap[]::new);
    }

    /// Returns the inputs that the levels above its pivot yield for a group.
    int[] inputs(int context, StepGroup group) {
        return context == 0 ? StepInputs.UNREAD : lists.get(contexts.get(context)[group.index]);
    }

    /// Returns the context of the child of an edge.
    int below(int context, int level, int value) {
        int part = visible[level].getOrZero(value >> 1) - 1;
        if (part < 0) {
            part = visiblePart(level, value);
            visible[level].set(value >> 1, part + 1);
        }
        int extended = extensions[level].get(context, part);
        if (extended == PairMap.ABSENT) {
            extended = extend(context, level, value);
            extensions[level].put(context, part, extended);
        }
        return extended;
    }

    private int visiblePart(int level, int value) {
        return visibleParts.id(
                Stream.of(readers[level])
                        .mapToInt(group -> lists.id(group.inputs.of(level, value)))
                        .toArray());
    }

    private int extend(int context, int level, int value) {
        diagrams.spend(2 * groups.length);
        var extended = new int[groups.length];
        for (var group : groups) {
            extended[group.index] =
                    context == 0 || group.pivot <= level
                            ? unread
                            : contexts.get(context)[group.index];
        }
        for (var group : readers[level]) {
            var joined = new IntList();
            for (int upper : inputs(context, group)) {
                for (int input : group.inputs.of(level, value)) {
                    joined.add(group.inputs.join(upper, input));
                }
            }
            extended[group.index] = lists.id(joined.toArray());
        }
        return contexts.id(extended);
    }
}
