package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.diagrams.SequenceLayout;
import dev.ironwright.workbench.controls.ShapeNodeFactory;
import dev.ironwright.workbench.explore.steps.EnabledStep;
import dev.ironwright.workbench.theme.Palette;

import javafx.beans.InvalidationListener;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyEvent;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The host view: all hosts side by side, with the packets in flight below their destinations.
public final class HostsView extends ScrollPane {
    private final HostControls hostControls;
    private final ObservableValue<Palette> palette;
    private final HostGrid grid = new HostGrid();
    private final HostKeyboard keyboard = new HostKeyboard(this, grid);

    public HostsView(HostControls hostControls, ObservableValue<Palette> palette) {
        this.hostControls = hostControls;
        this.palette = palette;
        getStyleClass().add("hosts");
        setFitToWidth(true);
        setContent(grid);
        // A filter, because buttons would use the arrow keys to leave the host view.
        grid.addEventFilter(KeyEvent.KEY_PRESSED, keyboard::handleKey);
        grid.rowCountProperty().subscribe(_ -> setVvalue(0));
        hostControls.actionList().setHostCommandHandler(keyboard::run);
        // The buttons and interventions can change while the scene stays equal.
        hostControls
                .actionList()
                .hostViewContentProperty()
                .addListener((InvalidationListener) _ -> showHosts());
        showHosts();
        palette.subscribe((_, _) -> showHosts());
    }

    /// The number of rows that the cards need at the current width.
    public ReadOnlyIntegerProperty rowCountProperty() {
        return grid.rowCountProperty();
    }

    /// The centres of the cards, if they form a single row.
    public ObservableValue<Optional<SequenceLayout.Columns>> columnsProperty() {
        return grid.columnsProperty();
    }

    private void showHosts() {
        var viewContent =
                hostControls
                        .actionList()
                        .hostViewContentProperty()
                        .get()
                        .orElse(new HostViewContent(List.of(), List.of(), Map.of(), Set.of()));
        keyboard.keepFocusDuring(() ->
                grid.setHosts(
                        viewContent.cards().stream()
                                .map(card -> createColumn(card, viewContent))
                                .toList()));
    }

    private HostColumn createColumn(HostViewContent.CardContent card, HostViewContent viewContent) {
        var currentNode = hostControls.currentNode();
        var actingHost =
                currentNode
                        .incomingTransition()
                        .flatMap(it -> new EnabledStep(it, false).actingHost());
        var incomingPackets =
                viewContent.packetsInFlight().stream()
                        .filter(it -> card.host().equals(Optional.of(it.packet().destination())))
                        .toList();
        return new HostColumn(
                card.name(),
                new HostCard(
                        hostControls,
                        card,
                        currentNode.interventions(),
                        ShapeNodeFactory.of(palette.getValue()),
                        actingHost.isPresent() && actingHost.equals(card.host())),
                new PacketStack(hostControls, incomingPackets, viewContent));
    }
}
