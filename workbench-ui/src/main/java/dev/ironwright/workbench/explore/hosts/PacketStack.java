package dev.ironwright.workbench.explore.hosts;

import atlantafx.base.theme.Styles;

import dev.ironwright.diagrams.picture.StatePictures;
import dev.ironwright.protocols.Values;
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
import java.util.Objects;
import java.util.stream.Collectors;

/// The packets in flight to one host, below its card. A click delivers a packet, and its cross
/// drops it.
final class PacketStack extends VBox {
    private static final int MAX_PACKETS_SHOWN = 3;
    private static final int MAX_PACKETS_IN_TOOLTIP = 8;

    PacketStack(
            HostControls hostControls,
            List<AvailableSteps.PendingPacket> pendingPackets,
            HostViewContent content) {
        super(2);
        setMinWidth(0);
        var menus = new HostMenus(hostControls);
        var refused =
                Values.filter(
                        pendingPackets, it -> content.earlierRefusals().contains(it.packet()));
        var sortedPackets =
                pendingPackets.stream()
                        .filter(it -> !refused.contains(it))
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
                                    StatePictures.textOf(
                                            Objects.requireNonNull(
                                                    content.packetLabels()
                                                            .get(pendingPacket.packet())))));
        }
        var counts = new HBox();
        if (visibleCount < sortedPackets.size()) {
            var others = sortedPackets.subList(visibleCount, sortedPackets.size());
            counts.getChildren().add(createCount(menus, others, " more…", "packet-more"));
        }
        if (!refused.isEmpty()) {
            counts.getChildren().add(createCount(menus, refused, " refused", "packet-refused"));
        }
        getChildren().add(counts);
    }

    /// Creates a button that counts packets, and lists them in a menu.
    private static Button createCount(
            HostMenus menus,
            List<AvailableSteps.PendingPacket> packets,
            String suffix,
            String styleClass) {
        var button = new Button(packets.size() + suffix);
        button.getStyleClass().addAll(Styles.FLAT, styleClass);
        button.setOnAction(_ -> menus.menuForPackets(packets).show(button, Side.BOTTOM, 0, 0));
        Buttons.setHelpText(
                button,
                packets.stream()
                        .limit(MAX_PACKETS_IN_TOOLTIP)
                        .map(it -> HostMenus.describePacket(it) + "  " + it.blockReason())
                        .collect(Collectors.joining("\n")));
        return button;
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
