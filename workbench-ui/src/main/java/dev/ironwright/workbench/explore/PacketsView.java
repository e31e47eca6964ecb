package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.explore.hosts.PacketRow;
import dev.ironwright.workbench.trace.model.Field;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.Locale;
import java.util.Optional;

/// Lists in-flight packets, with buttons to deliver or drop them where the network allows it.
final class PacketsView extends ListView<PacketRow> {

    private final ExploreViewModel model;

    PacketsView(ExploreViewModel model) {
        this.model = model;
        getStyleClass().addAll("network", "packets");
        setCellFactory(_ -> new Cell());
        setPlaceholder(
                new EmptyPane(
                        Feather.MAIL,
                        "No packets to receive",
                        "No packet can be received in this state."));
        model.choices().visiblePackets().subscribe(rows -> getItems().setAll(rows));
    }

    private Optional<Instance> modelInstance() {
        return model.subject().map(subject -> subject.instance());
    }

    private final class Cell extends ListCell<PacketRow> {

        private Cell() {
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable PacketRow packet, boolean empty) {
            super.updateItem(packet, empty);
            setText(null);
            setGraphic(
                    empty || packet == null
                            ? null
                            : modelInstance().map(instance -> line(packet, instance)).orElse(null));
        }

        private Node line(PacketRow packet, Instance instance) {
            var message = label(packet.message(), "packet-message");
            message.setTooltip(Buttons.tooltip(packet.message()));
            var texts = new VBox(1, message, label(route(packet), "packet-route"));
            if (!packet.blockReason().isEmpty()) {
                var reason = label("Not received: " + packet.blockReason(), "packet-route");
                reason.setTooltip(Buttons.tooltip(packet.blockReason()));
                texts.getChildren().add(reason);
            }
            texts.setMinWidth(0);
            HBox.setHgrow(texts, Priority.ALWAYS);
            var line = new HBox(6, changeMarker(packet.kind()), texts);
            if (packet.kind() != Field.Kind.REMOVED) {
                line.getChildren().add(buttons(packet, instance));
            }
            line.setAlignment(Pos.CENTER_LEFT);
            line.getStyleClass()
                    .addAll("packet", "field-" + packet.kind().name().toLowerCase(Locale.ROOT));
            return line;
        }

        private HBox buttons(PacketRow packet, Instance instance) {
            var drop =
                    Buttons.icon(
                            Feather.TRASH_2,
                            "Drop this packet",
                            () -> model.hosts().drop(packet.packet()));
            var buttons = new HBox(2, deliverControl(packet, instance), drop);
            buttons.setAlignment(Pos.CENTER_RIGHT);
            buttons.setMinWidth(USE_PREF_SIZE);
            return buttons;
        }

        private Node deliverControl(PacketRow packet, Instance instance) {
            var calls = Calls.of(instance);
            if (packet.deliveries().size() > 1) {
                var menu = new MenuButton("Deliver");
                menu.getStyleClass().addAll("small", "deliver");
                packet.deliveries().forEach(step -> menu.getItems().add(item(step, calls)));
                return menu;
            }
            var delivery = packet.deliveries().stream().findFirst();
            var tip =
                    delivery.map(step -> "Received by " + name(step, calls))
                            .orElse("No enabled action receives this packet");
            var button = Buttons.labelled(Feather.LOG_IN, "Deliver", tip, () -> take(delivery));
            button.getStyleClass().addAll("small", "deliver");
            button.setDisable(delivery.isEmpty());
            return withTooltipWhenDisabled(button);
        }

        private MenuItem item(Trace.Transition step, Calls calls) {
            var item = new MenuItem(name(step, calls));
            item.setOnAction(_ -> model.take(step));
            return item;
        }

        private void take(Optional<Trace.Transition> step) {
            step.ifPresent(model::take);
        }
    }

    private static String name(Trace.Transition transition, Calls calls) {
        return switch (transition.step()) {
            case Step.Taken taken -> calls.text(taken.action());
            case Step.Shared(var action) -> calls.text(action);
            case Step.Drop _ -> "loss";
            case Step.Environmental environmental -> environmental.words();
        };
    }

    private static String route(PacketRow packet) {
        var route = packet.packet().source() + " → " + packet.packet().destination();
        return packet.count() == 1 ? route : route + "  × " + packet.count();
    }

    /// Wraps a button in a pane that shows its tooltip, because a disabled button shows none.
    private static Node withTooltipWhenDisabled(Button button) {
        var tooltipPane = new StackPane(button);
        var help = button.getAccessibleHelp();
        if (help != null && button.isDisabled()) {
            Tooltip.install(tooltipPane, Buttons.tooltip(help));
        }
        return tooltipPane;
    }

    private static Node changeMarker(Field.Kind kind) {
        var text =
                switch (kind) {
                    case ADDED -> "+";
                    case REMOVED -> "−";
                    case SAME, CHANGED -> "";
                };
        var changeMarker = label(text, "packet-sign");
        changeMarker.setMinWidth(10);
        return changeMarker;
    }

    private static Label label(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
