package dev.ironwright.workbench.explore.hosts;

import com.google.common.base.Ascii;

import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.workbench.explore.steps.Interventions;
import dev.ironwright.workbench.explore.steps.Situation;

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
        return model.choices().all().stream()
                .filter(Choice.Step.class::isInstance)
                .map(Choice.Step.class::cast)
                .filter(it ->
                        card.host().isPresent()
                                ? it.offer().host().equals(card.host())
                                : it.host().equals(HostScene.SHARED))
                .toList();
    }

    ContextMenu ofCard(HostScene.Card card, Interventions now) {
        var controls = new ArrayList<MenuItem>();
        card.host()
                .ifPresent(host -> {
                    controls.add(
                            item(
                                    now.stopped().contains(host) ? "Resume" : "Stop",
                                    () -> model.intervene(it -> it.togglingStopped(host))));
                    controls.add(
                            item(
                                    now.isolated().contains(host) ? "Reconnect" : "Isolate",
                                    () -> model.intervene(it -> it.togglingIsolated(host))));
                    if (steps(card).stream()
                            .anyMatch(it -> it.offer().trigger() == Trigger.TIMEOUT)) {
                        controls.add(item("Fire timeout", () -> model.fireTimeout(host)));
                    }
                    if (now.dropped().stream()
                            .anyMatch(packet -> packet.destination().equals(host))) {
                        controls.add(
                                item(
                                        "Restore dropped packets",
                                        () ->
                                                model.intervene(it ->
                                                        it.restoring(packet ->
                                                                packet.destination()
                                                                        .equals(host)))));
                    }
                });
        var refused =
                model.choices().all().stream()
                        .filter(Choice.Refused.class::isInstance)
                        .map(Choice.Refused.class::cast)
                        .filter(it -> it.host().equals(card.name()) && it.packets().isEmpty())
                        .map(it -> note(it.title() + ": " + it.reason()))
                        .toList();
        return menu(List.of(controls, items(steps(card)), refused));
    }

    ContextMenu ofSteps(List<Choice.Step> steps) {
        return menu(List.of(items(steps)));
    }

    /// Returns one submenu for each packet.
    ContextMenu ofFlights(List<Situation.Flight> flights) {
        var packets = new ArrayList<MenuItem>();
        for (var flight : flights) {
            var each = new Menu(shortened(describe(flight)));
            each.setMnemonicParsing(false);
            each.getItems().setAll(choices(flight));
            packets.add(each);
        }
        var menu = menu(List.of());
        menu.getItems().setAll(packets);
        return menu;
    }

    ContextMenu ofFlight(Situation.Flight flight) {
        return menu(List.of(List.of(note(describe(flight))), choices(flight)));
    }

    static String describe(Situation.Flight flight) {
        var packet = flight.packet();
        return "%s → %s: %s"
                .formatted(packet.source(), packet.destination(), ValueText.call(packet.message()));
    }

    private List<MenuItem> choices(Situation.Flight flight) {
        var items =
                new ArrayList<>(
                        items(
                                model.choices().all().stream()
                                        .filter(it ->
                                                it instanceof Choice.Step step
                                                        && flight.deliveries()
                                                                .contains(step.offer()))
                                        .map(Choice.Step.class::cast)
                                        .toList()));
        if (items.isEmpty()) {
            var reason =
                    model.choices().packets().get().stream()
                            .filter(it ->
                                    it.packet().equals(flight.packet())
                                            && !it.hindrance().isEmpty())
                            .map(InFlight::hindrance)
                            .findFirst();
            items.add(note("Cannot be delivered: " + reason.orElse(flight.obstacle())));
        }
        items.add(item("Drop", () -> model.drop(flight.packet())));
        return items;
    }

    private List<MenuItem> items(List<Choice.Step> steps) {
        return steps.stream()
                .map(step -> {
                    var detail =
                            step.twin()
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
                                note(
                                        "%d more are listed under Actions"
                                                .formatted(group.size() - MAX_ITEMS)));
            }
        }
        return menu;
    }

    private static MenuItem item(String text, Runnable action) {
        var item = new MenuItem(shortened(text));
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> action.run());
        return item;
    }

    private static MenuItem note(String text) {
        var item = item(text, () -> {});
        item.setDisable(true);
        return item;
    }

    private static String shortened(String text) {
        return Ascii.truncate(text.strip(), MAX_LENGTH, "…");
    }
}
