package dev.ironwright.reports.suspects;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.StepRunner;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Numbers the local transitions that label the edges of a [StateSpace].
final class StepLabels {
    /// @param local null for a step of the environment that runs none of the model's code
    record Label(int id, Step step, @Nullable LocalStep local) {}

    private final Tables tables;
    private final StepReader reader;
    private final List<Label> labels = new ArrayList<>();
    private final Map<Class<?>, List<Label>> labelsByAction = new LinkedHashMap<>();
    private final IdentityHashMap<Event, Label> labelsByEvent = new IdentityHashMap<>();
    private final Map<Object, Label> environmentLabels = new HashMap<>();

    StepLabels(Tables tables, StepReader reader) {
        this.tables = tables;
        this.reader = reader;
    }

    int size() {
        return labels.size();
    }

    Label get(int id) {
        return labels.get(id);
    }

    /// Returns the labels of each action, and of crashes, in the order of their `indexInAction`.
    Map<Class<?>, List<Label>> byAction() {
        return labelsByAction;
    }

    /// Returns the label of a row's transition from a state.
    Label of(int[] state, Row row, int index) {
        var event = row.event(index);
        if (event.step() instanceof Step.Crash crash) {
            int slot = tables.instance().indexOf(crash.host());
            int written = row.code[row.start[index] + Row.HOST];
            var before = tables.state(slot, state[slot]);
            var after = written < 0 ? before : tables.state(slot, written);
            return environmentLabels.computeIfAbsent(
                    List.of(slot, state[slot], written),
                    _ -> add(crash, StepReader.ofCrash(crash.host(), before, after)));
        }
        var label = labelsByEvent.get(event);
        if (label == null) {
            label =
                    event.step() instanceof Step.Environmental step
                            ? environmentLabels.computeIfAbsent(step, _ -> add(step, null))
                            : add(event.step(), localStepOf(event, row));
            labelsByEvent.put(event, label);
        }
        return label;
    }

    private LocalStep localStepOf(Event event, Row row) {
        for (var cell : row.cells) {
            for (int i = 0; i < cell.moves().size(); i++) {
                if (cell.moves().get(i).event().id() == event.id()) {
                    return reader.of(cell, StepRunner.movesOf(cell.outcome(), cell.state()).get(i));
                }
            }
        }
        throw new AssertionError("no cell of the row has the event " + event);
    }

    private Label add(Step step, @Nullable LocalStep local) {
        if (local == null) {
            labels.add(new Label(labels.size(), step, null));
        } else {
            var same =
                    labelsByAction.computeIfAbsent(local.branch().action(), _ -> new ArrayList<>());
            same.add(new Label(labels.size(), step, local.storedAt(same.size())));
            labels.add(same.getLast());
        }
        return labels.getLast();
    }
}
