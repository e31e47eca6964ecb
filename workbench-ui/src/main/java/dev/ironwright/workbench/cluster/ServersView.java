package dev.ironwright.workbench.cluster;

import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.services.ServerCluster.Server;
import dev.ironwright.workbench.trace.detail.StateView;

import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Lists the cluster's servers and shows the selected server's state at the selected step.
final class ServersView extends VBox {

    private final ClusterViewModel model;
    private final VBox rows = new VBox();
    private final ReadOnlyStringWrapper name = new ReadOnlyStringWrapper("");
    private final Label lastWords = new Label();
    private final ToggleGroup chosen = new ToggleGroup();
    private final Map<String, ServerRow> shown = new LinkedHashMap<>();

    ServersView(ClusterViewModel model) {
        this.model = model;
        rows.getStyleClass().add("server-rows");
        lastWords.setId("last-words");
        lastWords.setWrapText(true);
        lastWords.setMinHeight(USE_PREF_SIZE);
        lastWords.getStyleClass().add("claims-remark");
        var state = new StateView(model.steps().path(), name);
        VBox.setVgrow(state, Priority.ALWAYS);
        getChildren().addAll(rows, lastWords, state);
        model.serversProperty().subscribe(this::show);
        model.steps().path().selectedProperty().subscribe(this::meet);
        chosen.selectedToggleProperty()
                .subscribe((before, now) -> {
                    // One of them is always shown.
                    if (now == null && before != null) {
                        before.setSelected(true);
                    }
                    show(model.serversProperty().get());
                });
    }

    /// Chooses the server that took the step at which the diagram stands still.
    private void meet(Number step) {
        var steps = model.steps().path().stepsProperty().get();
        if (!model.steps().liveProperty().get() && step.intValue() < steps.size()) {
            var host = steps.get(step.intValue()).host();
            chosen.getToggles().stream()
                    .filter(toggle -> host.equals(toggle.getUserData()))
                    .forEach(chosen::selectToggle);
        }
    }

    private void show(List<Server> servers) {
        var names = servers.stream().map(Server::name).toList();
        if (!names.equals(List.copyOf(shown.keySet()))) {
            shown.clear();
            chosen.getToggles().clear();
            servers.forEach(
                    each -> shown.put(each.name(), new ServerRow(each, chosen, model::toggle)));
            rows.getChildren().setAll(shown.values());
            chosen.getToggles().stream().findFirst().ifPresent(chosen::selectToggle);
        }
        for (var each : servers) {
            var row = shown.get(each.name());
            if (row != null) {
                row.show(each);
            }
            var toggle = chosen.getSelectedToggle();
            if (toggle != null && each.name().equals(toggle.getUserData())) {
                name.set(each.name());
                lastWords.setText(each.running() ? "" : each.lastWords());
                Panes.show(lastWords, !lastWords.getText().isEmpty());
            }
        }
    }
}
