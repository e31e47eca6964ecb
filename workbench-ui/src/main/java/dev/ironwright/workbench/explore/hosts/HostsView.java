package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.workbench.explore.steps.EnabledStep;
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
    private static final double CARD_GAP = 8;

    private final HostControls hostControls;
    private final ObservableValue<Palette> palette;
    private final GridPane grid = new GridPane();

    public HostsView(HostControls hostControls, ObservableValue<Palette> palette) {
        this.hostControls = hostControls;
        this.palette = palette;
        getStyleClass().add("hosts");
        setFitToWidth(true);
        grid.getStyleClass().add("hosts-grid");
        grid.setHgap(CARD_GAP);
        grid.setAlignment(Pos.TOP_CENTER);
        setContent(grid);
        // The buttons and interventions can change while the scene stays equal.
        hostControls
                .actionList()
                .hostViewContentProperty()
                .addListener((InvalidationListener) _ -> showHosts());
        showHosts();
        palette.subscribe((_, _) -> showHosts());
    }

    private void showHosts() {
        var focusOwner = getScene() == null ? null : getScene().getFocusOwner();
        boolean hadFocus =
                Stream.iterate(focusOwner, Objects::nonNull, Node::getParent)
                        .anyMatch(grid::equals);
        grid.getChildren().clear();
        grid.getColumnConstraints().clear();
        hostControls.actionList().hostViewContentProperty().get().ifPresent(this::showHosts);
        if (hadFocus) {
            requestFocus();
        }
    }

    private void showHosts(HostViewContent viewContent) {
        var currentNode = hostControls.currentNode();
        var actingHost =
                currentNode
                        .incomingTransition()
                        .flatMap(it -> new EnabledStep(it, false).actingHost());
        var shapeNodeFactory = ShapeNodeFactory.of(palette.getValue());
        var hostIds = viewContent.cards().stream().map(HostViewContent.CardContent::host).toList();
        for (int i = 0; i < hostIds.size(); i++) {
            var host = hostIds.get(i);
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
                            hostControls,
                            viewContent.cards().get(i),
                            currentNode.interventions(),
                            shapeNodeFactory,
                            actingHost.isPresent() && actingHost.equals(host)),
                    i,
                    0);
            var incomingPackets =
                    viewContent.packetsInFlight().stream()
                            .filter(it -> host.equals(Optional.of(it.packet().destination())))
                            .toList();
            grid.add(
                    new PacketStack(hostControls, incomingPackets, viewContent.packetLabels()),
                    i,
                    2);
        }
        var deliverableByRoute = new LinkedHashMap<PacketArrows.Route, Boolean>();
        for (var pendingPacket : viewContent.packetsInFlight()) {
            var packet = pendingPacket.packet();
            deliverableByRoute.merge(
                    new PacketArrows.Route(
                            hostIds.indexOf(Optional.of(packet.source())),
                            hostIds.indexOf(Optional.of(packet.destination()))),
                    !pendingPacket.deliverySteps().isEmpty(),
                    Boolean::logicalOr);
        }
        if (!hostIds.isEmpty()) {
            grid.add(new PacketArrows(hostIds.size(), deliverableByRoute), 0, 1, hostIds.size(), 1);
        }
    }
}
