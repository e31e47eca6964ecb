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
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The packets in flight to one host, below its card. A click delivers a packet, and its cross drops it.
final class PacketStack extends VBox {
    private static final int MAX_SHOWN = 4;

    PacketStack(
            HostControls model,
            List<AvailableSteps.PendingPacket> pendingPackets,
            Map<Packet<?>, Shape> labels) {
        super(2);
        setMinWidth(0);
        var menus = new HostMenus(model);
        var sortedPackets =
                pendingPackets.stream()
                        .sorted(Comparator.comparing(it -> it.deliveries().isEmpty()))
                        .toList();
        int visibleCount = sortedPackets.size() > MAX_SHOWN ? MAX_SHOWN - 1 : sortedPackets.size();
        for (var pendingPacket : sortedPackets.subList(0, visibleCount)) {
            getChildren()
                    .add(
                            chip(
                                    model,
                                    pendingPacket,
                                    ShapeNodes.text(
                                            Objects.requireNonNull(
                                                    labels.get(pendingPacket.packet())))));
        }
        if (visibleCount < sortedPackets.size()) {
            var overflowButton =
                    new Button("%d more…".formatted(sortedPackets.size() - visibleCount));
            overflowButton.getStyleClass().addAll(Styles.FLAT, "packet-more");
            overflowButton.setOnAction(_ ->
                    menus.ofPackets(sortedPackets.subList(visibleCount, sortedPackets.size()))
                            .show(overflowButton, Side.BOTTOM, 0, 0));
            getChildren().add(overflowButton);
        }
    }

    private static HBox chip(
            HostControls model, AvailableSteps.PendingPacket pendingPacket, String label) {
        var menus = new HostMenus(model);
        boolean undeliverable = pendingPacket.deliveries().isEmpty();
        var deliver =
                new Button(
                        label + " · " + pendingPacket.packet().source(),
                        Icons.of(undeliverable ? Feather.CLOCK : Feather.MAIL));
        deliver.setMnemonicParsing(false);
        deliver.setMinWidth(0);
        deliver.setMaxWidth(Double.MAX_VALUE);
        deliver.getStyleClass()
                .addAll(Styles.FLAT, undeliverable ? "packet-waiting" : "packet-deliver");
        Buttons.setHelp(
                deliver,
                HostMenus.describe(pendingPacket)
                        + "\n"
                        + (undeliverable ? pendingPacket.blockReason() : "Click to deliver."));
        deliver.setOnAction(_ -> {
            if (pendingPacket.deliveries().size() == 1) {
                model.take(pendingPacket.deliveries().getFirst().transition());
            } else {
                menus.ofPacket(pendingPacket).show(deliver, Side.BOTTOM, 0, 0);
            }
        });
        HBox.setHgrow(deliver, Priority.ALWAYS);
        var drop =
                Buttons.icon(
                        Feather.X,
                        "Drop " + HostMenus.describe(pendingPacket),
                        () -> model.drop(pendingPacket.packet()));
        drop.getStyleClass().add("packet-drop");
        Panes.show(drop, model.allowsSteps());
        var chip = new HBox(deliver, drop);
        chip.setAlignment(Pos.CENTER_LEFT);
        chip.getStyleClass().add("packet-chip");
        chip.pseudoClassStateChanged(PseudoClass.getPseudoClass("waiting"), undeliverable);
        chip.setOnContextMenuRequested(
                _ -> menus.ofPacket(pendingPacket).show(chip, Side.BOTTOM, 0, 0));
        return chip;
    }
}
