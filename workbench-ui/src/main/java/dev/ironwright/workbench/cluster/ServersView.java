package dev.ironwright.workbench.cluster;

import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.services.ServerCluster.ServerStatus;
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

    private final ClusterViewModel viewModel;
    private final VBox serverRows = new VBox();
    private final ReadOnlyStringWrapper selectedServerName = new ReadOnlyStringWrapper("");
    private final Label lastOutputLabel = new Label();
    private final ToggleGroup selectionGroup = new ToggleGroup();
    private final Map<String, ServerRow> rowsByName = new LinkedHashMap<>();

    ServersView(ClusterViewModel viewModel) {
        this.viewModel = viewModel;
        serverRows.getStyleClass().add("server-rows");
        lastOutputLabel.setId("last-words");
        lastOutputLabel.setWrapText(true);
        lastOutputLabel.setMinHeight(USE_PREF_SIZE);
        lastOutputLabel.getStyleClass().add("claims-remark");
        var stateView =
                new StateView(viewModel.stepsViewModel().traceViewModel(), selectedServerName);
        VBox.setVgrow(stateView, Priority.ALWAYS);
        getChildren().addAll(serverRows, lastOutputLabel, stateView);
        viewModel.serversProperty().subscribe(this::showServers);
        viewModel
                .stepsViewModel()
                .traceViewModel()
                .selectedStateIndexProperty()
                .subscribe(this::selectActingServer);
        selectionGroup
                .selectedToggleProperty()
                .subscribe((previousToggle, selectedToggle) -> {
                    // One server is always selected.
                    if (selectedToggle == null && previousToggle != null) {
                        previousToggle.setSelected(true);
                    }
                    showServers(viewModel.serversProperty().get());
                });
    }

    /// Selects the server that executed the given step. Does nothing while the sequence
    /// diagram is being updated live from the running cluster.
    private void selectActingServer(Number stepIndex) {
        var steps = viewModel.stepsViewModel().traceViewModel().stepRowsProperty().get();
        if (!viewModel.stepsViewModel().liveUpdatesProperty().get()
                && stepIndex.intValue() < steps.size()) {
            var hostName = steps.get(stepIndex.intValue()).hostName();
            selectionGroup.getToggles().stream()
                    .filter(toggle -> hostName.equals(toggle.getUserData()))
                    .forEach(selectionGroup::selectToggle);
        }
    }

    private void showServers(List<ServerStatus> servers) {
        var serverNames = servers.stream().map(ServerStatus::name).toList();
        if (!serverNames.equals(List.copyOf(rowsByName.keySet()))) {
            rowsByName.clear();
            selectionGroup.getToggles().clear();
            servers.forEach(server ->
                    rowsByName.put(
                            server.name(),
                            new ServerRow(server, selectionGroup, viewModel::toggleServer)));
            serverRows.getChildren().setAll(rowsByName.values());
            selectionGroup.getToggles().stream()
                    .findFirst()
                    .ifPresent(selectionGroup::selectToggle);
        }
        for (var server : servers) {
            var row = rowsByName.get(server.name());
            if (row != null) {
                row.showStatus(server);
            }
            var toggle = selectionGroup.getSelectedToggle();
            if (toggle != null && server.name().equals(toggle.getUserData())) {
                selectedServerName.set(server.name());
                lastOutputLabel.setText(server.isRunning() ? "" : server.lastOutput());
                Panes.setShown(lastOutputLabel, !lastOutputLabel.getText().isEmpty());
            }
        }
    }
}
