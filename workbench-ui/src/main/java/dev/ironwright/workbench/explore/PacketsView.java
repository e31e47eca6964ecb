package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.CallFormatter;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.explore.hosts.PacketRow;
import dev.ironwright.workbench.trace.model.FieldDiff;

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

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Lists in-flight packets, with buttons to deliver or drop them where the network allows it.
final class PacketsView extends ListView<PacketRow> {

    private final ExploreViewModel viewModel;

    PacketsView(ExploreViewModel viewModel) {
        this.viewModel = viewModel;
        getStyleClass().addAll("network", "packets");
        setCellFactory(_ -> new PacketCell());
        setPlaceholder(
                new PlaceholderPane(
                        Feather.MAIL,
                        "No packets to receive",
                        "No packet can be received in this state."));
        viewModel
                .actionList()
                .visiblePackets()
                .when(Panes.isShown(this))
                .subscribe(this::showPackets);
    }

    private void showPackets(List<PacketRow> packetRows) {
        Panes.keepFocusWithin(this);
        getItems().setAll(packetRows);
    }

    private Optional<Instance> modelInstance() {
        return viewModel.configuredModel().map(configuredModel -> configuredModel.instance());
    }

    private final class PacketCell extends ListCell<PacketRow> {

        private PacketCell() {
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable PacketRow packetRow, boolean isEmpty) {
            super.updateItem(packetRow, isEmpty);
            setText(null);
            setGraphic(
                    isEmpty || packetRow == null
                            ? null
                            : modelInstance()
                                    .map(instance -> createRow(packetRow, instance))
                                    .orElse(null));
        }

        private Node createRow(PacketRow packetRow, Instance instance) {
            var messageLabel = styledLabel(packetRow.messageText(), "packet-message");
            Buttons.setHelpText(messageLabel, packetRow.messageText());
            var labelColumn =
                    new VBox(1, messageLabel, styledLabel(routeText(packetRow), "packet-route"));
            if (!packetRow.blockReason().isEmpty()) {
                var blockReasonLabel =
                        styledLabel("Not received: " + packetRow.blockReason(), "packet-route");
                Buttons.setHelpText(blockReasonLabel, packetRow.blockReason());
                labelColumn.getChildren().add(blockReasonLabel);
            }
            labelColumn.setMinWidth(0);
            HBox.setHgrow(labelColumn, Priority.ALWAYS);
            var row = new HBox(6, changeMarker(packetRow.changeKind()), labelColumn);
            if (packetRow.changeKind() != FieldDiff.ChangeKind.REMOVED) {
                row.getChildren().add(createPacketButtons(packetRow, instance));
            }
            row.setAlignment(Pos.CENTER_LEFT);
            row.getStyleClass()
                    .addAll(
                            "packet",
                            "field-" + packetRow.changeKind().name().toLowerCase(Locale.ROOT));
            return row;
        }

        private HBox createPacketButtons(PacketRow packetRow, Instance instance) {
            var dropButton =
                    Buttons.iconButton(
                            Feather.TRASH_2,
                            "Drop this packet",
                            () -> viewModel.hosts().dropPacket(packetRow.packet()));
            var buttons = new HBox(2, createDeliverControl(packetRow, instance), dropButton);
            buttons.setAlignment(Pos.CENTER_RIGHT);
            buttons.setMinWidth(USE_PREF_SIZE);
            return buttons;
        }

        private Node createDeliverControl(PacketRow packetRow, Instance instance) {
            var callFormatter = CallFormatter.of(instance);
            if (packetRow.deliverySteps().size() > 1) {
                var menu = new MenuButton("Deliver");
                menu.getStyleClass().addAll("small", "deliver");
                packetRow
                        .deliverySteps()
                        .forEach(step ->
                                menu.getItems().add(createDeliveryItem(step, callFormatter)));
                return menu;
            }
            var deliveryStep = packetRow.deliverySteps().stream().findFirst();
            var tooltipText =
                    deliveryStep
                            .map(step -> "Received by " + stepName(step, callFormatter))
                            .orElse("No enabled action receives this packet");
            var button =
                    Buttons.labelledButton(
                            Feather.LOG_IN, "Deliver", tooltipText, () -> takeStep(deliveryStep));
            button.getStyleClass().addAll("small", "deliver");
            button.setDisable(deliveryStep.isEmpty());
            return withTooltipWhenDisabled(button);
        }

        private MenuItem createDeliveryItem(Trace.Transition step, CallFormatter callFormatter) {
            var menuItem = new MenuItem(stepName(step, callFormatter));
            menuItem.setOnAction(_ -> viewModel.takeStep(step));
            return menuItem;
        }

        private void takeStep(Optional<Trace.Transition> step) {
            step.ifPresent(viewModel::takeStep);
        }
    }

    private static String stepName(Trace.Transition transition, CallFormatter callFormatter) {
        return switch (transition.step()) {
            case Step.Taken takenStep -> callFormatter.formatCall(takenStep.action());
            case Step.Shared(var action) -> callFormatter.formatCall(action);
            case Step.Drop _ -> "loss";
            case Step.Environmental environmentStep -> environmentStep.words();
        };
    }

    private static String routeText(PacketRow packetRow) {
        var routeText = packetRow.packet().source() + " → " + packetRow.packet().destination();
        return packetRow.copyCount() == 1 ? routeText : routeText + "  × " + packetRow.copyCount();
    }

    /// Wraps a button in a pane that shows its tooltip, because a disabled button shows none.
    private static Node withTooltipWhenDisabled(Button button) {
        var tooltipPane = new StackPane(button);
        var helpText = button.getAccessibleHelp();
        if (helpText != null && button.isDisabled()) {
            Tooltip.install(tooltipPane, Buttons.createTooltip(helpText));
        }
        return tooltipPane;
    }

    private static Node changeMarker(FieldDiff.ChangeKind changeKind) {
        var markerText =
                switch (changeKind) {
                    case ADDED -> "+";
                    case REMOVED -> "−";
                    case SAME, CHANGED -> "";
                };
        var changeMarker = styledLabel(markerText, "packet-sign");
        changeMarker.setMinWidth(10);
        return changeMarker;
    }

    private static Label styledLabel(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
