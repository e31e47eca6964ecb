package dev.ironwright.workbench.cluster;

import atlantafx.base.theme.Styles;

import dev.ironwright.protocols.Shape;
import dev.ironwright.protocols.Values;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.ShapeNodeFactory;
import dev.ironwright.workbench.services.ServerCluster.ServerStatus;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.detail.StateView;

import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Orientation;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.SplitPane;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Shows a card for each server, above the clients and the selected server's state.
final class ServersView extends SplitPane {

    private static final int MAX_PICTURE_PARTS = 12;

    private final ClusterViewModel viewModel;
    private final VBox cards = new VBox(6);
    private final ObservableValue<Palette> palette;
    private final ReadOnlyStringWrapper selectedServerName = new ReadOnlyStringWrapper("");
    private final Label lastOutputLabel = new Label();
    private final ToggleGroup selectionGroup = new ToggleGroup();
    private final Map<String, ServerCard> cardsByName = new LinkedHashMap<>();

    ServersView(ClusterViewModel viewModel, ObservableValue<Palette> palette) {
        this.palette = palette;
        this.viewModel = viewModel;
        cards.getStyleClass().add("server-rows");
        lastOutputLabel.setId("last-words");
        lastOutputLabel.setWrapText(true);
        lastOutputLabel.setMaxWidth(Double.MAX_VALUE);
        lastOutputLabel.setMinHeight(USE_PREF_SIZE);
        lastOutputLabel.getStyleClass().add("claims-remark");
        var stateView =
                new StateView(viewModel.stepsViewModel().traceViewModel(), selectedServerName);
        VBox.setVgrow(stateView, Priority.ALWAYS);
        var cardsPane = new ScrollPane(cards);
        cardsPane.setFitToWidth(true);
        var clientsTab = new Tab("Clients", new ClientsView(viewModel));
        var tabs = new TabPane(clientsTab, new Tab("State", new VBox(lastOutputLabel, stateView)));
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabs.getStyleClass().add(Styles.DENSE);
        clientsTab.disableProperty().bind(viewModel.acceptsRequests().not());
        clientsTab
                .disableProperty()
                .subscribe(hasNoClients -> tabs.getSelectionModel().select(hasNoClients ? 1 : 0));
        setOrientation(Orientation.VERTICAL);
        getItems().addAll(cardsPane, tabs);
        setDividerPositions(0.6);
        viewModel.stepsViewModel().picturesProperty().subscribe(_ -> showPictures());
        palette.subscribe(_ -> showPictures());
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

    /// Omits the middle of long rows and columns, because a server's log grows without bound.
    private static Shape shortened(Shape shape) {
        var parts = new ArrayList<>(shape.parts());
        if (parts.size() > MAX_PICTURE_PARTS) {
            parts.subList(2, parts.size() - MAX_PICTURE_PARTS + 2).clear();
            parts.set(1, Shape.of(Shape.Form.TEXT, "…", List.of()));
        }
        return new Shape(
                shape.form(),
                shape.label(),
                Values.map(parts, ServersView::shortened),
                shape.colour(),
                shape.filled(),
                shape.place());
    }

    private void showPictures() {
        var factory = ShapeNodeFactory.of(palette.getValue());
        viewModel
                .stepsViewModel()
                .picturesProperty()
                .get()
                .forEach((name, shape) -> {
                    var card = cardsByName.get(name);
                    if (card != null) {
                        card.showPicture(factory.createNode(shortened(shape)));
                    }
                });
    }

    private void showServers(List<ServerStatus> servers) {
        var serverNames = servers.stream().map(ServerStatus::name).toList();
        if (!serverNames.equals(List.copyOf(cardsByName.keySet()))) {
            cardsByName.clear();
            selectionGroup.getToggles().clear();
            servers.forEach(server ->
                    cardsByName.put(
                            server.name(),
                            new ServerCard(server, selectionGroup, viewModel::toggleServer)));
            cards.getChildren().setAll(cardsByName.values());
            showPictures();
            selectionGroup.getToggles().stream()
                    .findFirst()
                    .ifPresent(selectionGroup::selectToggle);
        }
        for (var server : servers) {
            var card = cardsByName.get(server.name());
            if (card != null) {
                card.showStatus(server);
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
