package dev.ironwright.workbench.commands;

import dev.ironwright.reports.intervention.NetworkFaults;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.explore.StoryEvents;
import dev.ironwright.workbench.platform.Shortcut;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.state.Page;

import javafx.beans.binding.Bindings;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// The commands that interrupt and heal the network of an exploration, and that find its events.
record FaultCommands(List<Command> networkCommands, List<Command> storyCommands) {

    static FaultCommands of(WorkbenchViewModel workbench) {
        var explore = workbench.explore();
        var network = explore.network();
        var storyEvents = new StoryEvents(explore);
        var isOnExplorePage =
                Bindings.createBooleanBinding(
                        () -> workbench.pageProperty().get() == Page.EXPLORE,
                        workbench.pageProperty());
        var canHeal =
                isOnExplorePage.and(
                        Bindings.createBooleanBinding(
                                () -> !network.networkFaults().equals(NetworkFaults.NONE),
                                explore.positionChangeCountProperty()));
        return new FaultCommands(
                List.of(
                        new Command(
                                "Partition or cut a link",
                                Feather.DIVIDE,
                                List.of(Shortcut.EDIT_NETWORK.keys()),
                                isOnExplorePage,
                                network::toggleEditor),
                        new Command(
                                "Heal and deliver",
                                Feather.LINK_2,
                                List.of("Shortcut+J"),
                                canHeal,
                                network::healAndDeliver),
                        new Command(
                                "Heal and discard",
                                Feather.TRASH_2,
                                List.of("Shortcut+Shift+J"),
                                canHeal,
                                network::healAndDiscard),
                        new Command("Heal only", Feather.WIFI, List.of(), canHeal, network::heal)),
                List.of(
                        new Command(
                                "Previous fault or role change",
                                Feather.ARROW_UP,
                                List.of("Alt+Up"),
                                isOnExplorePage,
                                storyEvents::goToPreviousEvent),
                        new Command(
                                "Next fault or role change",
                                Feather.ARROW_DOWN,
                                List.of("Alt+Down"),
                                isOnExplorePage,
                                storyEvents::goToNextEvent),
                        new Command(
                                "Hide hosts or actions…",
                                Feather.EYE_OFF,
                                List.of(),
                                isOnExplorePage,
                                explore.traceViewModel()::requestVisibilityMenu)));
    }
}
