package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.workbench.explore.steps.Offer;
import dev.ironwright.workbench.theme.Palette;

import javafx.beans.InvalidationListener;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The host view: all hosts side by side, with the packets in flight below their destinations.
public final class HostsView extends ScrollPane {
    private static final double MIN_CARD_WIDTH = 124;
    private static final double MAX_CARD_WIDTH = 340;
    private static final double GAP = 8;

    private final HostControls model;
    private final ObservableValue<Palette> palette;
    private final GridPane grid = new GridPane();

    public HostsView(HostControls model, ObservableValue<Palette> palette) {
        this.model = model;
        this.palette = palette;
        getStyleClass().add("hosts");
        setFitToWidth(true);
        grid.getStyleClass().add("hosts-grid");
        grid.setHgap(GAP);
        grid.setAlignment(Pos.TOP_CENTER);
        setContent(grid);
        // The buttons and interventions can change while the scene stays equal.
        model.choices().sceneProperty().addListener((InvalidationListener) _ -> show());
        show();
        palette.subscribe((_, _) -> show());
    }

    private void show() {
        var focusOwner = getScene() == null ? null : getScene().getFocusOwner();
        boolean hadFocus =
                Stream.iterate(focusOwner, Objects::nonNull, Node::getParent)
                        .anyMatch(grid::equals);
        grid.getChildren().clear();
        grid.getColumnConstraints().clear();
        model.choices().sceneProperty().get().ifPresent(this::show);
        if (hadFocus) {
            requestFocus();
        }
    }

    private void show(HostScene scene) {
        var current = model.current();
        var actingHost = current.transition().flatMap(it -> new Offer(it, false).host());
        var shapes = ShapeNodes.of(palette.getValue());
        var hosts = scene.cards().stream().map(HostScene.Card::host).toList();
        for (int i = 0; i < hosts.size(); i++) {
            var host = hosts.get(i);
            grid.getColumnConstraints()
                    .add(
                            new ColumnConstraints(
                                    MIN_CARD_WIDTH,
                                    MIN_CARD_WIDTH,
                                    MAX_CARD_WIDTH,
                                    Priority.ALWAYS,
                                    null,
                                    true));
            grid.add(
                    new HostCard(
                            model,
                            scene.cards().get(i),
                            current.interventions(),
                            shapes,
                            actingHost.isPresent() && actingHost.equals(host)),
                    i,
                    0);
            var incomingPackets =
                    scene.inFlight().stream()
                            .filter(it -> host.equals(Optional.of(it.packet().destination())))
                            .toList();
            grid.add(new PacketStack(model, incomingPackets, scene.labels()), i, 2);
        }
        var routes = new LinkedHashMap<PacketArrows.Route, Boolean>();
        for (var pendingPacket : scene.inFlight()) {
            var packet = pendingPacket.packet();
            routes.merge(
                    new PacketArrows.Route(
                            hosts.indexOf(Optional.of(packet.source())),
                            hosts.indexOf(Optional.of(packet.destination()))),
                    !pendingPacket.deliveries().isEmpty(),
                    Boolean::logicalOr);
        }
        if (!hosts.isEmpty()) {
            grid.add(new PacketArrows(hosts.size(), routes), 0, 1, hosts.size(), 1);
        }
    }
}
