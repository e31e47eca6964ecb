package dev.ironwright.explorer.symbolic;

import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The transition relation of a model in symbolic form, with the diagrams that it applies to.
final class TransitionRelation {
    final DecisionDiagrams diagrams;
    final DiagramLevels levels;
    final TransitionEffects effects;
    final PathContexts contexts;
    final InputPartitioner partitioner;

    /// The index of the ghost variables' level, or -1.
    final int ghostLevel;

    private final StepGroup[] groups;
    private final StepGroup[][] groupsByFirstLevel;
    private Optional<Mistake> firstError = Optional.empty();

    /// @param onTransitionRow receives each row that a reachable state uses
    TransitionRelation(
            Tables transitionTables,
            DiagramLevels levels,
            DecisionDiagrams diagrams,
            Consumer<Row> onTransitionRow) {
        this.diagrams = diagrams;
        this.levels = levels;
        effects = new TransitionEffects(transitionTables, levels, this::recordError);
        ghostLevel = levels.levelOfSlot(transitionTables.ghostSlot());
        var services =
                new StepGroup.SharedServices(
                        levels, diagrams, effects, onTransitionRow, this::recordError);
        var scratchState = new int[transitionTables.width()];
        var stepGroups = new ArrayList<StepGroup>();
        for (var rowSource : transitionTables.rowSources()) {
            if (rowSource.input() instanceof StepInput.PacketDelivery delivery
                    && delivery.actions().length == 0) {
                continue;
            }
            var inputs = new StepInputs(transitionTables, levels, rowSource, scratchState);
            stepGroups.add(
                    new StepGroup(
                            stepGroups.size(), transitionTables, rowSource, inputs, services));
        }
        groups = stepGroups.toArray(StepGroup[]::new);
        groupsByFirstLevel = new StepGroup[levels.size()][];
        Arrays.setAll(
                groupsByFirstLevel,
                level ->
                        stepGroups.stream()
                                .filter(delivery -> delivery.firstChangedLevel == level)
                                .toArray(StepGroup[]::new));
        contexts = new PathContexts(groups, levels.size(), diagrams);
        partitioner = new InputPartitioner(diagrams, levels.size());
    }

    private void recordError(MistakeException error) {
        firstError = firstError.or(() -> Optional.of(error.mistake()));
    }

    /// Returns the first error that a step of the model has raised.
    Optional<Mistake> firstError() {
        return firstError;
    }

    /// Returns the groups whose first changed level is the given one.
    StepGroup[] groupsAt(int level) {
        return groupsByFirstLevel[level];
    }

    /// Returns the first level from which on no group has its pivot.
    int firstPassiveLevel() {
        return Stream.of(groups).mapToInt(group -> group.firstChangedLevel + 1).max().orElse(0);
    }

    /// Returns the distinct sets of levels that one transition may change.
    List<BitSet> changedLevelSets() {
        return Stream.of(groups)
                .filter(group -> !group.hasUnusedChannel())
                .map(StepGroup::changedLevels)
                .distinct()
                .toList();
    }
}
