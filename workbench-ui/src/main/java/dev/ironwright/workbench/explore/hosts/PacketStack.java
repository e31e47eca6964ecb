package dev.ironwright.workbench.explore.hosts;

import atlantafx.base.theme.Styles;

import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Shape;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.steps.AvailableSteps;
import dev.ironwright.workbench.theme.Icons;

import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The packets in flight to one host, below its card. A click delivers a packet, and its cross
/// drops it.
final class PacketStack extends VBox {
    private static final int MAX_PACKETS_SHOWN = 4;

    PacketStack(
            HostControls hostControls,
            List<AvailableSteps.PendingPacket> pendingPackets,
            Map<Packet<?>, Shape> packetLabels) {
        super(2);
        setMinWidth(0);
        var menus = new HostMenus(hostControls);
        var sortedPackets =
                pendingPackets.stream()
                        .sorted(Comparator.comparing(it -> it.deliverySteps().isEmpty()))
                        .toList();
        int visibleCount =
                sortedPackets.size() > MAX_PACKETS_SHOWN
                        ? MAX_PACKETS_SHOWN - 1
                        : sortedPackets.size();
        for (var pendingPacket : sortedPackets.subList(0, visibleCount)) {
            getChildren()
                    .add(
                            createPacketChip(
                                    hostControls,
                                    pendingPacket,
                                    ShapeNodeFactory.labelText(
                                            Objects.requireNonNull(
                                                    packetLabels.get(pendingPacket.packet())))));
        }
        if (visibleCount < sortedPackets.size()) {
            var overflowButton =
                    new Button("%d more…".formatted(sortedPackets.size() - visibleCount));
            overflowButton.getStyleClass().addAll(Styles.FLAT, "packet-more");
            overflowButton.setOnAction(_ ->
                    menus.menuForPackets(sortedPackets.subList(visibleCount, sortedPackets.size()))
                            .show(overflowButton, Side.BOTTOM, 0, 0));
            getChildren().add(overflowButton);
        }
    }

    private static HBox createPacketChip(
            HostControls hostControls, AvailableSteps.PendingPacket pendingPacket, String label) {
        var menus = new HostMenus(hostControls);
        boolean isUndeliverable = pendingPacket.deliverySteps().isEmpty();
        var deliverButton =
                new Button(
                        label
                                + " · "
                                + pendingPacket.packet().source()
                                + (pendingPacket.statusText().isEmpty()
                                        ? ""
                                        : "\n" + pendingPacket.statusText()),
                        Icons.of(
                                !isUndeliverable
                                        ? Feather.MAIL
                                        : pendingPacket.statusText().isEmpty()
                                                ? Feather.CLOCK
                                                : Feather.SLASH));
        deliverButton.setMnemonicParsing(false);
        deliverButton.setWrapText(true);
        deliverButton.setMinWidth(0);
        deliverButton.setMaxWidth(Double.MAX_VALUE);
        deliverButton
                .getStyleClass()
                .addAll(Styles.FLAT, isUndeliverable ? "packet-waiting" : "packet-deliver");
        Buttons.setHelpText(
                deliverButton,
                HostMenus.describePacket(pendingPacket)
                        + "\n"
                        + (isUndeliverable ? pendingPacket.blockReason() : "Click to deliver."));
        deliverButton.setOnAction(_ -> {
            if (pendingPacket.deliverySteps().size() == 1) {
                hostControls.takeStep(pendingPacket.deliverySteps().getFirst().transition());
            } else {
                menus.menuForPacket(pendingPacket).show(deliverButton, Side.BOTTOM, 0, 0);
            }
        });
        HBox.setHgrow(deliverButton, Priority.ALWAYS);
        var dropButton =
                Buttons.iconButton(
                        Feather.X,
                        "Drop " + HostMenus.describePacket(pendingPacket),
                        () -> hostControls.dropPacket(pendingPacket.packet()));
        dropButton.getStyleClass().add("packet-drop");
        dropButton.setFocusTraversable(false);
        Panes.setShown(dropButton, hostControls.allowsSteps());
        var packetChip = new HBox(deliverButton, dropButton);
        packetChip.setAlignment(Pos.CENTER_LEFT);
        packetChip.setMinWidth(0);
        packetChip.setOnKeyPressed(event -> {
            if (event.getCode() == KeyCode.DELETE && dropButton.isVisible()) {
                dropButton.fire();
                event.consume();
            }
        });
        packetChip.getStyleClass().add("packet-chip");
        packetChip.pseudoClassStateChanged(PseudoClass.getPseudoClass("waiting"), isUndeliverable);
        packetChip.setOnContextMenuRequested(
                _ -> menus.menuForPacket(pendingPacket).show(packetChip, Side.BOTTOM, 0, 0));
        return packetChip;
    }
}
