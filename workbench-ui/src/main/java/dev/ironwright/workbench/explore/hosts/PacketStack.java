package dev.ironwright.workbench.explore.hosts;

import atlantafx.base.theme.Styles;

import dev.ironwright.reports.TextFormat;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.steps.AvailableSteps.PendingPacket;

import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.OverrunStyle;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The packets in flight to one host, below its card. A click delivers a packet, and its cross
/// drops it.
final class PacketStack extends VBox {
    private static final int MAX_PACKETS_SHOWN = 2;
    private static final int MAX_PACKETS_IN_TOOLTIP = 8;

    /// A longer text lists the fields of a message, so it wraps instead of being truncated.
    private static final int MAX_SHORT_TEXT_LENGTH = 36;

    private final HostControls hostControls;
    private final HostMenus menus;
    private final List<Chip> chips = new ArrayList<>();
    private final Button moreButton = new Button();
    private List<PendingPacket> packets = List.of();

    PacketStack(HostControls hostControls) {
        super(2);
        this.hostControls = hostControls;
        menus = new HostMenus(hostControls);
        setMinWidth(0);
        moreButton.getStyleClass().addAll(Styles.FLAT, "packet-more");
        moreButton.setMinWidth(USE_PREF_SIZE);
        moreButton.setOnAction(
                _ -> menus.menuForPackets(otherPackets()).show(moreButton, Side.BOTTOM, 0, 0));
        Buttons.showHelpOnHover(moreButton);
        IntStream.range(0, MAX_PACKETS_SHOWN).forEach(_ -> chips.add(new Chip()));
        getChildren().addAll(chips);
        chips.getLast().getChildren().add(moreButton);
    }

    /// Shows the first packets, deliverable ones first, and counts the others.
    void show(List<PendingPacket> pendingPackets, HostViewContent content) {
        packets =
                pendingPackets.stream()
                        .sorted(Comparator.comparing(it -> it.deliverySteps().isEmpty()))
                        .toList();
        for (int i = 0; i < chips.size(); i++) {
            Panes.setShown(chips.get(i), i < packets.size());
            if (i < packets.size()) {
                chips.get(i).show(packets.get(i), content.labelOf(packets.get(i).packet()));
            }
        }
        var others = otherPackets();
        Panes.setShown(moreButton, !others.isEmpty());
        moreButton.setText("+" + others.size());
        moreButton.setAccessibleText(TextFormat.formatCount(others.size(), "more packet"));
        moreButton.setAccessibleHelp(
                others.stream()
                        .limit(MAX_PACKETS_IN_TOOLTIP)
                        .map(it -> HostMenus.describePacket(it) + "  " + it.blockReason())
                        .collect(Collectors.joining("\n")));
    }

    private List<PendingPacket> otherPackets() {
        return packets.stream().skip(MAX_PACKETS_SHOWN).toList();
    }

    /// The buttons of one packet. They are reused for the packets of later states.
    private final class Chip extends HBox {
        private final Button deliverButton = new Button();
        private final Button dropButton =
                Buttons.iconButton(
                        Feather.X, "", () -> hostControls.dropPacket(pending().packet()));

        Chip() {
            super(0);
            deliverButton.setMnemonicParsing(false);
            deliverButton.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
            deliverButton.setMinWidth(0);
            deliverButton.setMaxWidth(Double.MAX_VALUE);
            deliverButton.getStyleClass().addAll(Styles.FLAT, "packet-deliver");
            Buttons.showHelpOnHover(deliverButton);
            deliverButton.setOnAction(_ -> {
                var steps = pending().deliverySteps();
                if (steps.size() == 1) {
                    hostControls.takeStep(steps.getFirst().transition());
                } else {
                    showMenu();
                }
            });
            HBox.setHgrow(deliverButton, Priority.ALWAYS);
            dropButton.getStyleClass().add("packet-drop");
            dropButton.setFocusTraversable(false);

            getChildren().addAll(deliverButton, dropButton);
            getStyleClass().add("packet-chip");
            setAlignment(Pos.CENTER_LEFT);
            setMinWidth(0);
            setOnKeyPressed(event -> {
                if (event.getCode() == KeyCode.DELETE && dropButton.isVisible()) {
                    dropButton.fire();
                    event.consume();
                }
            });
            setOnContextMenuRequested(_ -> showMenu());
        }

        private PendingPacket pending() {
            return packets.get(chips.indexOf(this));
        }

        private void showMenu() {
            menus.menuForPacket(pending()).show(this, Side.BOTTOM, 0, 0);
        }

        void show(PendingPacket pending, String label) {
            boolean isWaiting = pending.deliverySteps().isEmpty();
            boolean isAlone = packets.size() == 1;
            var status = pending.statusText().isEmpty() ? "" : " · " + pending.statusText();
            deliverButton.setText(
                    label + " · " + pending.packet().source() + (isAlone ? status : ""));
            deliverButton.setWrapText(
                    isAlone || deliverButton.getText().length() > MAX_SHORT_TEXT_LENGTH);
            var styleClasses = deliverButton.getStyleClass();
            var styleClass = isWaiting ? "packet-waiting" : "packet-deliver";
            if (!styleClasses.contains(styleClass)) {
                styleClasses.set(styleClasses.size() - 1, styleClass);
            }
            var description = HostMenus.describePacket(pending);
            deliverButton.setAccessibleHelp(
                    description + "\n" + (isWaiting ? pending.blockReason() : "Click to deliver."));
            dropButton.setAccessibleText("Drop " + description);
            dropButton.setAccessibleHelp("Drop " + description);
            Panes.setShown(dropButton, hostControls.allowsSteps());
            pseudoClassStateChanged(PseudoClass.getPseudoClass("waiting"), isWaiting);
        }
    }
}
