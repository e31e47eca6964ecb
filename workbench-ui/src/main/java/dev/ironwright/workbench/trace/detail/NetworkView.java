package dev.ironwright.workbench.trace.detail;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.trace.model.Field;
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

    public NetworkView(TraceSelection model) {
        getStyleClass().add("network");
        setFocusTraversable(true);
        setCellFactory(_ -> new Cell());
        setPlaceholder(
                new EmptyPane(
                        Feather.MAIL,
                        "No packets",
                        "No packets are in flight in the selected state."));
        model.networkProperty().subscribe(lines -> getItems().setAll(lines));
    }

    private static final class Cell extends ListCell<PacketLine> {

        private Cell() {
            setPrefWidth(0);
        }

        @Override
        protected void updateItem(@Nullable PacketLine packet, boolean empty) {
            super.updateItem(packet, empty);
            setText(null);
            setGraphic(empty || packet == null ? null : line(packet));
            setTooltip(empty || packet == null ? null : Buttons.tooltip(packet.message()));
        }

        private static Node line(PacketLine packet) {
            var marker = new Label(changeMarker(packet.kind()));
            marker.getStyleClass().add("packet-sign");
            marker.setMinWidth(14);
            var route = new Label(packet.source() + " → " + packet.destination());
            route.getStyleClass().add("packet-route");
            var message = new Label(packet.message());
            message.getStyleClass().add("packet-message");
            var texts = new VBox(message, route);
            texts.setMinWidth(0);
            var line = new HBox(6, marker, texts);
            line.setAlignment(Pos.TOP_LEFT);
            line.getStyleClass()
                    .addAll("packet", "field-" + packet.kind().name().toLowerCase(Locale.ROOT));
            return line;
        }

        private static String changeMarker(Field.Kind kind) {
            return switch (kind) {
                case ADDED -> "+";
                case REMOVED -> "−";
                case SAME, CHANGED -> "";
            };
        }
    }
}
