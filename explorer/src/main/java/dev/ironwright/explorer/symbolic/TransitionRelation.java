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
    final Diagrams diagrams;
    final Levels levels;
    final Effects effects;
    final Contexts contexts;
    final Splitter splitter;

    /// The index of the ghost variables' level, or -1.
    final int ghostLevel;

    private final StepGroup[] groups;
    private final StepGroup[][] byPivot;
    private Optional<Mistake> firstError = Optional.empty();

    /// @param onRow receives each row that a reachable state uses
    TransitionRelation(Tables tables, Levels levels, Diagrams diagrams, Consumer<Row> onRow) {
        this.diagrams = diagrams;
        this.levels = levels;
        effects = new Effects(tables, levels, this::record);
        ghostLevel = levels.indexOf(tables.ghostSlot());
        var learning = new StepGroup.Learning(levels, diagrams, effects, onRow, this::record);
        var buffer = new int[tables.width()];
        var stepGroups = new ArrayList<StepGroup>();
        for (var source : tables.rowSources()) {
            if (source.input() instanceof StepInput.Delivery it && it.actions().length == 0) {
                continue;
            }
            var inputs = new StepInputs(tables, levels, source, buffer);
            stepGroups.add(new StepGroup(stepGroups.size(), tables, source, inputs, learning));
        }
        groups = stepGroups.toArray(StepGroup[]::new);
        byPivot = new StepGroup[levels.size()][];
        Arrays.setAll(
                byPivot,
                level ->
                        stepGroups.stream()
                                .filter(it -> it.pivot == level)
                                .toArray(StepGroup[]::new));
        contexts = new Contexts(groups, levels.size(), diagrams);
        splitter = new Splitter(diagrams, levels.size());
    }

    private void record(MistakeException error) {
        firstError = firstError.or(() -> Optional.of(error.mistake()));
    }

    /// Returns the first error that a step of the model has raised.
    Optional<Mistake> firstError() {
        return firstError;
    }

    /// Returns the groups whose first changed level is the given one.
    StepGroup[] groupsAt(int level) {
        return byPivot[level];
    }

    /// Returns the first level from which on no group has its pivot.
    int passiveLevel() {
        return Stream.of(groups).mapToInt(group -> group.pivot + 1).max().orElse(0);
    }

    /// Returns the distinct sets of levels that one transition may change.
    List<BitSet> changedLevels() {
        return Stream.of(groups)
                .filter(group -> !group.isIdle())
                .map(StepGroup::changed)
                .distinct()
                .toList();
    }
}
