package dev.ironwright.workbench.trace.detail;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.trace.model.FieldDiff;
import dev.ironwright.workbench.trace.model.PacketLine;
import dev.ironwright.workbench.trace.model.TraceSelection;

import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.Locale;

/// Lists the packets in flight at the selected step, marking those that it sent or consumed.
public final class NetworkView extends ListView<PacketLine> {

    public NetworkView(TraceSelection traceSelection) {
        getStyleClass().add("network");
        setFocusTraversable(true);
        setCellFactory(_ -> new PacketCell());
        setPlaceholder(
                new PlaceholderPane(
                        Feather.MAIL,
                        "No packets",
                        "No packets are in flight in the selected state."));
        traceSelection
                .packetLinesProperty()
                .subscribe(packetLines -> getItems().setAll(packetLines));
    }

    private static final class PacketCell extends ListCell<PacketLine> {

        private PacketCell() {
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable PacketLine packetLine, boolean isEmpty) {
            super.updateItem(packetLine, isEmpty);
            setText(null);
            setGraphic(isEmpty || packetLine == null ? null : createRow(packetLine));
            setTooltip(
                    isEmpty || packetLine == null
                            ? null
                            : Buttons.createTooltip(packetLine.messageText()));
        }

        private static Node createRow(PacketLine packetLine) {
            var markerLabel = new Label(changeMarker(packetLine.changeKind()));
            markerLabel.getStyleClass().add("packet-sign");
            markerLabel.setMinWidth(14);
            var routeLabel = new Label(packetLine.source() + " → " + packetLine.destination());
            routeLabel.getStyleClass().add("packet-route");
            var messageLabel = new Label(packetLine.messageText());
            messageLabel.getStyleClass().add("packet-message");
            var labelColumn = new VBox(messageLabel, routeLabel);
            labelColumn.setMinWidth(0);
            var row = new HBox(6, markerLabel, labelColumn);
            row.setAlignment(Pos.TOP_LEFT);
            row.getStyleClass()
                    .addAll(
                            "packet",
                            "field-" + packetLine.changeKind().name().toLowerCase(Locale.ROOT));
            return row;
        }

        private static String changeMarker(FieldDiff.ChangeKind changeKind) {
            return switch (changeKind) {
                case ADDED -> "+";
                case REMOVED -> "−";
                case SAME, CHANGED -> "";
            };
        }
    }
}
