package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.diagrams.SequenceLayout;
import dev.ironwright.protocols.Values;
import dev.ironwright.reports.intervention.NetworkCuts;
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

/// The host view: all hosts side by side, with the packets in flight below their destinations.
public final class HostsView extends ScrollPane {
    private final HostControls hostControls;
    private final ObservableValue<Palette> palette;
    private final HostGrid grid = new HostGrid();
    private final HostKeyboard keyboard = new HostKeyboard(this, grid);
    private final PacketFlight packetFlight = new PacketFlight(grid);

    /// What the cards were created for. They are kept from state to state.
    private List<?> columnsKey = List.of();

    public HostsView(HostControls hostControls, ObservableValue<Palette> palette) {
        this.hostControls = hostControls;
        this.palette = palette;
        getStyleClass().add("hosts");
        setFitToWidth(true);
        setContent(grid);
        // A cached viewport would paint all cards again whenever a packet moves.
        skinProperty()
                .subscribe((_, _) -> lookupAll(".viewport").forEach(it -> it.setCache(false)));
        grid.setOnCutClicked(hostControls::editNetwork);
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
        var content =
                hostControls
                        .actionList()
                        .hostViewContentProperty()
                        .get()
                        .orElse(new HostViewContent(List.of(), List.of(), Map.of()));
        keyboard.keepFocusDuring(() -> {
            var key = List.of(palette.getValue(), Values.map(content.cards(), HostsView::identity));
            if (!key.equals(columnsKey)) {
                columnsKey = key;
                grid.setHosts(Values.map(content.cards(), this::createColumn));
            }
            if (!content.cards().isEmpty()) {
                showState(content);
            }
        });
    }

    private static List<?> identity(HostViewContent.CardContent card) {
        return List.of(card.name(), card.host(), card.roleIndex());
    }

    private HostColumn createColumn(HostViewContent.CardContent card) {
        return new HostColumn(
                card.name(),
                new HostCard(hostControls, card, ShapeNodeFactory.of(palette.getValue())),
                new PacketStack(hostControls));
    }

    private void showState(HostViewContent content) {
        var node = hostControls.currentNode();
        var actingHost =
                node.incomingTransition().flatMap(it -> new EnabledStep(it, false).actingHost());
        var cuts = NetworkCuts.of(node.state(), node.interventions());
        for (int i = 0; i < content.cards().size(); i++) {
            var card = content.cards().get(i);
            var column = grid.hostColumns().get(i);
            column.card()
                    .show(card, cuts, actingHost.isPresent() && actingHost.equals(card.host()));
            column.packetStack()
                    .show(
                            Values.filter(
                                    content.packetsInFlight(),
                                    it ->
                                            card.host()
                                                    .equals(
                                                            Optional.of(
                                                                    it.packet().destination()))),
                            content);
        }
        grid.setCutLines(cuts.lines());
        packetFlight.showState(node, content);
    }
}
