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
    private final Label lastOutput = new Label();
    private final ToggleGroup selection = new ToggleGroup();
    private final Map<String, ServerRow> rowsByName = new LinkedHashMap<>();

    ServersView(ClusterViewModel model) {
        this.model = model;
        rows.getStyleClass().add("server-rows");
        lastOutput.setId("last-words");
        lastOutput.setWrapText(true);
        lastOutput.setMinHeight(USE_PREF_SIZE);
        lastOutput.getStyleClass().add("claims-remark");
        var state = new StateView(model.steps().path(), name);
        VBox.setVgrow(state, Priority.ALWAYS);
        getChildren().addAll(rows, lastOutput, state);
        model.serversProperty().subscribe(this::show);
        model.steps().path().selectedProperty().subscribe(this::selectActingServer);
        selection
                .selectedToggleProperty()
                .subscribe((before, selected) -> {
                    // One server is always selected.
                    if (selected == null && before != null) {
                        before.setSelected(true);
                    }
                    show(model.serversProperty().get());
                });
    }

    /// Selects the server that executed the given step. Does nothing while the sequence
    /// diagram is following the running cluster.
    private void selectActingServer(Number step) {
        var steps = model.steps().path().stepsProperty().get();
        if (!model.steps().liveProperty().get() && step.intValue() < steps.size()) {
            var host = steps.get(step.intValue()).host();
            selection.getToggles().stream()
                    .filter(toggle -> host.equals(toggle.getUserData()))
                    .forEach(selection::selectToggle);
        }
    }

    private void show(List<Server> servers) {
        var names = servers.stream().map(Server::name).toList();
        if (!names.equals(List.copyOf(rowsByName.keySet()))) {
            rowsByName.clear();
            selection.getToggles().clear();
            servers.forEach(each ->
                    rowsByName.put(each.name(), new ServerRow(each, selection, model::toggle)));
            rows.getChildren().setAll(rowsByName.values());
            selection.getToggles().stream().findFirst().ifPresent(selection::selectToggle);
        }
        for (var each : servers) {
            var row = rowsByName.get(each.name());
            if (row != null) {
                row.show(each);
            }
            var toggle = selection.getSelectedToggle();
            if (toggle != null && each.name().equals(toggle.getUserData())) {
                name.set(each.name());
                lastOutput.setText(each.running() ? "" : each.lastOutput());
                Panes.show(lastOutput, !lastOutput.getText().isEmpty());
            }
        }
    }
}
