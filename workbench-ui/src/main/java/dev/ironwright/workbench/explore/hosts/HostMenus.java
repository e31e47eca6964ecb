package dev.ironwright.workbench.explore.hosts;

import com.google.common.base.Ascii;

import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.workbench.explore.steps.AvailableSteps;
import dev.ironwright.workbench.explore.steps.Interventions;

import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

import java.util.ArrayList;
import java.util.List;

/// Builds the menus of the host view, which list what a host or packet can do and why it cannot do more.
record HostMenus(HostControls model) {
    private static final int MAX_ITEMS = 14;
    private static final int MAX_LENGTH = 90;

    /// Returns the enabled steps of a card's host.
    List<Choice.Step> steps(HostScene.Card card) {
        return model.choices().unfilteredRows().stream()
                .filter(Choice.Step.class::isInstance)
                .map(Choice.Step.class::cast)
                .filter(it ->
                        card.host().isPresent()
                                ? it.offer().host().equals(card.host())
                                : it.host().equals(HostScene.SHARED))
                .toList();
    }

    ContextMenu ofCard(HostScene.Card card, Interventions interventions) {
        var controls = new ArrayList<MenuItem>();
        card.host()
                .ifPresent(host -> {
                    controls.add(
                            item(
                                    interventions.stopped().contains(host) ? "Resume" : "Stop",
                                    () -> model.intervene(it -> it.withStopToggled(host))));
                    controls.add(
                            item(
                                    interventions.isolated().contains(host)
                                            ? "Reconnect"
                                            : "Isolate",
                                    () -> model.intervene(it -> it.withIsolationToggled(host))));
                    if (steps(card).stream()
                            .anyMatch(it -> it.offer().trigger() == Trigger.TIMEOUT)) {
                        controls.add(item("Fire timeout", () -> model.fireTimeout(host)));
                    }
                    if (interventions.dropped().stream()
                            .anyMatch(packet -> packet.destination().equals(host))) {
                        controls.add(
                                item(
                                        "Restore dropped packets",
                                        () ->
                                                model.intervene(it ->
                                                        it.withRestored(packet ->
                                                                packet.destination()
                                                                        .equals(host)))));
                    }
                });
        var disabled =
                model.choices().unfilteredRows().stream()
                        .filter(Choice.DisabledAction.class::isInstance)
                        .map(Choice.DisabledAction.class::cast)
                        .filter(it -> it.host().equals(card.name()) && it.packets().isEmpty())
                        .map(it -> disabledItem(it.title() + ": " + it.reason()))
                        .toList();
        return menu(List.of(controls, items(steps(card)), disabled));
    }

    ContextMenu ofSteps(List<Choice.Step> steps) {
        return menu(List.of(items(steps)));
    }

    /// Returns one submenu for each packet.
    ContextMenu ofPackets(List<AvailableSteps.PendingPacket> packetsInFlight) {
        var packets = new ArrayList<MenuItem>();
        for (var inFlight : packetsInFlight) {
            var submenu = new Menu(truncate(describe(inFlight)));
            submenu.setMnemonicParsing(false);
            submenu.getItems().setAll(packetItems(inFlight));
            packets.add(submenu);
        }
        var menu = menu(List.of());
        menu.getItems().setAll(packets);
        return menu;
    }

    ContextMenu ofPacket(AvailableSteps.PendingPacket inFlight) {
        return menu(List.of(List.of(disabledItem(describe(inFlight))), packetItems(inFlight)));
    }

    static String describe(AvailableSteps.PendingPacket inFlight) {
        var packet = inFlight.packet();
        return "%s → %s: %s"
                .formatted(packet.source(), packet.destination(), ValueText.call(packet.message()));
    }

    private List<MenuItem> packetItems(AvailableSteps.PendingPacket inFlight) {
        var items =
                new ArrayList<>(
                        items(
                                model.choices().unfilteredRows().stream()
                                        .filter(it ->
                                                it instanceof Choice.Step step
                                                        && inFlight.deliveries()
                                                                .contains(step.offer()))
                                        .map(Choice.Step.class::cast)
                                        .toList()));
        if (items.isEmpty()) {
            var reason =
                    model.choices().packets().get().stream()
                            .filter(it ->
                                    it.packet().equals(inFlight.packet())
                                            && !it.blockReason().isEmpty())
                            .map(PacketRow::blockReason)
                            .findFirst();
            items.add(
                    disabledItem("Cannot be delivered: " + reason.orElse(inFlight.blockReason())));
        }
        items.add(item("Drop", () -> model.drop(inFlight.packet())));
        return items;
    }

    private List<MenuItem> items(List<Choice.Step> steps) {
        return steps.stream()
                .map(step -> {
                    var detail =
                            step.ambiguous()
                                    ? step.effect()
                                    : step.detail().lines().findFirst().orElse("");
                    return item(step.title() + "   " + detail, () -> model.choices().take(step));
                })
                .toList();
    }

    private static ContextMenu menu(List<List<MenuItem>> groups) {
        var menu = new ContextMenu();
        menu.setId("host-menu");
        for (var group : groups) {
            if (!group.isEmpty() && !menu.getItems().isEmpty()) {
                menu.getItems().add(new SeparatorMenuItem());
            }
            menu.getItems().addAll(group.stream().limit(MAX_ITEMS).toList());
            if (group.size() > MAX_ITEMS) {
                menu.getItems()
                        .add(
                                disabledItem(
                                        "%d more are listed under Actions"
                                                .formatted(group.size() - MAX_ITEMS)));
            }
        }
        return menu;
    }

    private static MenuItem item(String text, Runnable action) {
        var item = new MenuItem(truncate(text));
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> action.run());
        return item;
    }

    private static MenuItem disabledItem(String text) {
        var item = item(text, () -> {});
        item.setDisable(true);
        return item;
    }

    private static String truncate(String text) {
        return Ascii.truncate(text.strip(), MAX_LENGTH, "…");
    }
}
