package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.ids.PairMap;

import java.util.Arrays;
import java.util.stream.Stream;

/// Summarizes the upper part of a path by what the transitions of lower levels read from it,
/// such as the packets that are addressed to their hosts.
///
/// With this *context*, every transition can be applied at the first level that it changes, to a
/// node alone. The context of the root is 0.
final class PathContexts {
    private final StepGroup[] stepGroups;
    private final DecisionDiagrams diagrams;

    /// The groups that read each level from below.
    private final StepGroup[][] readersByLevel;

    /// Lists of inputs.
    private final IntSequenceInterner inputLists = new IntSequenceInterner();

    private final int unreadInputsId = inputLists.intern(StepInputs.UNREAD_LEVEL_INPUTS);

    /// A context has the id of a list for each group.
    private final IntSequenceInterner contextTable = new IntSequenceInterner();

    /// The part of each value that is read from below, plus 1, by level.
    private final IntList[] visibleInputIds;

    private final IntSequenceInterner visibleInputTable = new IntSequenceInterner();
    private final PairMap[] childContextCaches;

    PathContexts(StepGroup[] stepGroups, int levelCount, DecisionDiagrams diagrams) {
        this.diagrams = diagrams;
        this.stepGroups = stepGroups;
        readersByLevel = new StepGroup[levelCount][];
        Arrays.setAll(
                readersByLevel,
                level ->
                        Stream.of(stepGroups)
                                .filter(group ->
                                        level < group.firstChangedLevel
                                                && group.inputs.readsLevel(level))
                                .toArray(StepGroup[]::new));
        visibleInputIds = Stream.generate(IntList::new).limit(levelCount).toArray(IntList[]::new);
        childContextCaches =
                Stream.generate(PairMap::new).limit(levelCount).toArray(PairMap[]::new);
    }

    /// Returns the inputs that the levels above its pivot yield for a group.
    int[] upperInputs(int contextId, StepGroup group) {
        return contextId == 0
                ? StepInputs.UNREAD_LEVEL_INPUTS
                : inputLists.get(contextTable.get(contextId)[group.groupIndex]);
    }

    /// Returns the context of the child of an edge.
    int childContext(int contextId, int level, int value) {
        int visibleInputId = visibleInputIds[level].getOrZero(value >> 1) - 1;
        if (visibleInputId < 0) {
            visibleInputId = internVisibleInputs(level, value);
            visibleInputIds[level].set(value >> 1, visibleInputId + 1);
        }
        int childContextId = childContextCaches[level].get(contextId, visibleInputId);
        if (childContextId == PairMap.ABSENT) {
            childContextId = extendContext(contextId, level, value);
            childContextCaches[level].put(contextId, visibleInputId, childContextId);
        }
        return childContextId;
    }

    private int internVisibleInputs(int level, int value) {
        return visibleInputTable.intern(
                Stream.of(readersByLevel[level])
                        .mapToInt(group -> inputLists.intern(group.inputs.inputIdsOf(level, value)))
                        .toArray());
    }

    private int extendContext(int contextId, int level, int value) {
        diagrams.countWork(2 * stepGroups.length);
        var extendedInputs = new int[stepGroups.length];
        for (var group : stepGroups) {
            extendedInputs[group.groupIndex] =
                    contextId == 0 || group.firstChangedLevel <= level
                            ? unreadInputsId
                            : contextTable.get(contextId)[group.groupIndex];
        }
        for (var group : readersByLevel[level]) {
            var joinedInputs = new IntList();
            for (int upperInputId : upperInputs(contextId, group)) {
                for (int inputId : group.inputs.inputIdsOf(level, value)) {
                    joinedInputs.add(group.inputs.joinInputs(upperInputId, inputId));
                }
            }
            extendedInputs[group.groupIndex] = inputLists.intern(joinedInputs.toArray());
        }
        return contextTable.intern(extendedInputs);
    }
}
