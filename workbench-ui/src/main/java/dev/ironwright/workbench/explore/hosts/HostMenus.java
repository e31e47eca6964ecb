package dev.ironwright.workbench.explore.hosts;

import com.google.common.base.Ascii;

import dev.ironwright.protocols.Trigger;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.explore.steps.AvailableSteps;

import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/// Builds the menus of the host view, which list what a host or packet can do and why it cannot
/// do more.
record HostMenus(HostControls hostControls) {
    private static final int MAX_ITEMS_PER_GROUP = 14;
    private static final int MAX_LABEL_LENGTH = 90;

    /// Returns the enabled steps of a card's host.
    List<ActionListRow.StepEntry> enabledSteps(HostViewContent.CardContent card) {
        return hostControls.actionList().unfilteredRows().stream()
                .filter(ActionListRow.StepEntry.class::isInstance)
                .map(ActionListRow.StepEntry.class::cast)
                .filter(it ->
                        card.host().isPresent()
                                ? it.enabledStep().actingHost().equals(card.host())
                                : it.hostName().equals(HostViewContent.SHARED_CARD_NAME))
                .toList();
    }

    ContextMenu menuForCard(HostViewContent.CardContent card, UserInterventions interventions) {
        var controlItems = new ArrayList<MenuItem>();
        card.host()
                .ifPresent(host -> {
                    controlItems.add(
                            createMenuItem(
                                    interventions.stoppedHosts().contains(host) ? "Resume" : "Stop",
                                    () ->
                                            hostControls.updateInterventions(
                                                    it -> it.withStopToggled(host))));
                    controlItems.add(
                            createMenuItem(
                                    interventions.isolatedHosts().contains(host)
                                            ? "Reconnect"
                                            : "Isolate",
                                    () ->
                                            hostControls.updateInterventions(
                                                    it -> it.withIsolationToggled(host))));
                    if (enabledSteps(card).stream()
                            .anyMatch(it -> it.enabledStep().trigger() == Trigger.TIMEOUT)) {
                        controlItems.add(
                                createMenuItem(
                                        "Fire timeout", () -> hostControls.fireTimeout(host)));
                    }
                    if (interventions.droppedPackets().stream()
                            .anyMatch(packet -> packet.destination().equals(host))) {
                        controlItems.add(
                                createMenuItem(
                                        "Restore dropped packets",
                                        () ->
                                                hostControls.updateInterventions(it ->
                                                        it.withRestoredPackets(packet ->
                                                                packet.destination()
                                                                        .equals(host)))));
                    }
                });
        // An action that refuses several packets is listed once, and only if it accepts none.
        var listedTitles = new HashSet<String>();
        enabledSteps(card).forEach(step -> listedTitles.add(step.title()));
        var disabledItems =
                hostControls.actionList().unfilteredRows().stream()
                        .filter(ActionListRow.DisabledAction.class::isInstance)
                        .map(ActionListRow.DisabledAction.class::cast)
                        .filter(it -> it.hostName().equals(card.name()))
                        .filter(it ->
                                it.rejectedPacketsText().isEmpty() || listedTitles.add(it.title()))
                        .map(it -> disabledItem(it.title() + ": " + it.disabledReason()))
                        .toList();
        return createMenu(List.of(controlItems, stepItems(enabledSteps(card)), disabledItems));
    }

    ContextMenu menuForSteps(List<ActionListRow.StepEntry> steps) {
        return createMenu(List.of(stepItems(steps)));
    }

    /// Returns one submenu for each packet.
    ContextMenu menuForPackets(List<AvailableSteps.PendingPacket> packetsInFlight) {
        var packetSubmenus = new ArrayList<MenuItem>();
        for (var pendingPacket : packetsInFlight) {
            var submenu = new Menu(truncate(describePacket(pendingPacket)));
            submenu.setMnemonicParsing(false);
            submenu.getItems().setAll(packetItems(pendingPacket));
            packetSubmenus.add(submenu);
        }
        var menu = createMenu(List.of());
        menu.getItems().setAll(packetSubmenus);
        return menu;
    }

    ContextMenu menuForPacket(AvailableSteps.PendingPacket pendingPacket) {
        return createMenu(
                List.of(
                        List.of(disabledItem(describePacket(pendingPacket))),
                        packetItems(pendingPacket)));
    }

    static String describePacket(AvailableSteps.PendingPacket pendingPacket) {
        var packet = pendingPacket.packet();
        return "%s → %s: %s"
                .formatted(
                        packet.source(),
                        packet.destination(),
                        ValueText.formatAsCall(packet.message()));
    }

    private List<MenuItem> packetItems(AvailableSteps.PendingPacket pendingPacket) {
        var menuItems =
                new ArrayList<>(
                        stepItems(
                                hostControls.actionList().unfilteredRows().stream()
                                        .filter(it ->
                                                it instanceof ActionListRow.StepEntry step
                                                        && pendingPacket
                                                                .deliverySteps()
                                                                .contains(step.enabledStep()))
                                        .map(ActionListRow.StepEntry.class::cast)
                                        .toList()));
        if (menuItems.isEmpty()) {
            var blockReason =
                    hostControls.actionList().packetRows().get().stream()
                            .filter(it ->
                                    it.packet().equals(pendingPacket.packet())
                                            && !it.blockReason().isEmpty())
                            .map(PacketRow::blockReason)
                            .findFirst();
            menuItems.add(
                    disabledItem(
                            "Cannot be delivered: "
                                    + blockReason.orElse(pendingPacket.blockReason())));
        }
        menuItems.add(
                createMenuItem("Drop", () -> hostControls.dropPacket(pendingPacket.packet())));
        return menuItems;
    }

    private List<MenuItem> stepItems(List<ActionListRow.StepEntry> steps) {
        return steps.stream()
                .map(step -> {
                    var stepDetail =
                            step.isAmbiguous()
                                    ? step.effectSummary()
                                    : step.messageDetail().lines().findFirst().orElse("");
                    return createMenuItem(
                            step.title() + "   " + stepDetail,
                            () -> hostControls.actionList().takeStep(step));
                })
                .toList();
    }

    private static ContextMenu createMenu(List<List<MenuItem>> itemGroups) {
        var menu = new ContextMenu();
        menu.setId("host-menu");
        for (var itemGroup : itemGroups) {
            if (!itemGroup.isEmpty() && !menu.getItems().isEmpty()) {
                menu.getItems().add(new SeparatorMenuItem());
            }
            menu.getItems().addAll(itemGroup.stream().limit(MAX_ITEMS_PER_GROUP).toList());
            if (itemGroup.size() > MAX_ITEMS_PER_GROUP) {
                menu.getItems()
                        .add(
                                disabledItem(
                                        "%s more are listed under Actions"
                                                .formatted(
                                                        itemGroup.size() - MAX_ITEMS_PER_GROUP)));
            }
        }
        return menu;
    }

    private static MenuItem createMenuItem(String text, Runnable action) {
        var menuItem = new MenuItem(truncate(text));
        menuItem.setMnemonicParsing(false);
        menuItem.setOnAction(_ -> action.run());
        return menuItem;
    }

    private static MenuItem disabledItem(String text) {
        var menuItem = createMenuItem(text, () -> {});
        menuItem.setDisable(true);
        return menuItem;
    }

    private static String truncate(String text) {
        return Ascii.truncate(text.strip(), MAX_LABEL_LENGTH, "…");
    }
}
