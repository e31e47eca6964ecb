package dev.ironwright.workbench.actions;

import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.workbench.bounds.BoundField;
import dev.ironwright.workbench.explore.HostCountMenu.Choice;
import dev.ironwright.workbench.state.ModelPaths;
import dev.ironwright.workbench.state.WindowState;

import java.util.ArrayList;
import java.util.List;

/// Finds the bounds that set the number of hosts, and restarts an exploration with other values.
public record HostCounts(WindowState workbench, ManualExploration exploration) {

    /// The largest difference between an offered value and the current one.
    private static final int MAX_CHANGE = 2;

    /// Returns nothing unless the exploration is of the open model, whose bounds a choice changes.
    public List<Choice> choices() {
        var openModel = workbench.source().modelNameOrPathProperty().get();
        return workbench.explore().configuredModel().stream()
                .filter(it -> ModelPaths.isSameModel(it.modelNameOrPath(), openModel))
                .flatMap(explored ->
                        workbench.form().bounds().fieldsProperty().get().stream()
                                .flatMap(field -> choicesFor(field, explored.instance()).stream()))
                .toList();
    }

    private List<Choice> choicesFor(BoundField field, Instance explored) {
        var values = explored.model().bounds().values(explored.bounds());
        if (!(values.get(field.name()) instanceof Integer current)) {
            return List.of();
        }
        var choices = new ArrayList<Choice>();
        for (int value = Math.max(1, current - MAX_CHANGE);
                value <= current + MAX_CHANGE;
                value++) {
            var text = String.valueOf(value);
            if (value == current || changesHosts(explored, field.name(), text)) {
                choices.add(
                        new Choice(
                                field.name() + " = " + text,
                                value == current,
                                () -> {
                                    field.textProperty().set(text);
                                    exploration.beginExploration();
                                }));
            }
        }
        return choices.size() > 1 ? choices : List.of();
    }

    /// Only the setup can tell, because a model may compute its hosts, as in `2 * faults + 1`.
    private static boolean changesHosts(Instance explored, String boundName, String value) {
        try {
            return explored.with(boundName, value).hosts().size() != explored.hosts().size();
        } catch (IllegalArgumentException | MistakeException _) {
            return false; // The model rejects this value.
        }
    }
}
