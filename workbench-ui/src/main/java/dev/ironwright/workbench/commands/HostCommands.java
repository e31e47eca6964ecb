package dev.ironwright.workbench.commands;

import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.explore.hosts.HostCommand;
import dev.ironwright.workbench.session.WorkbenchViewModel;
import dev.ironwright.workbench.state.Page;

import javafx.beans.binding.Bindings;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// The commands that select, stop, isolate and time out the hosts of an exploration.
record HostCommands(WorkbenchViewModel workbench) {

    List<Command> allCommands() {
        return List.of(
                createCommand("Next host", Feather.ARROW_RIGHT, "F4", HostCommand.FOCUS_NEXT_HOST),
                createCommand(
                        "Previous host",
                        Feather.ARROW_LEFT,
                        "Shift+F4",
                        HostCommand.FOCUS_PREVIOUS_HOST),
                createCommand(
                        "Stop or resume a host…",
                        Feather.POWER,
                        "Shortcut+Shift+X",
                        HostCommand.CHOOSE_HOST_TO_STOP),
                createCommand(
                        "Isolate or reconnect a host…",
                        Feather.WIFI_OFF,
                        "Shortcut+Shift+I",
                        HostCommand.CHOOSE_HOST_TO_ISOLATE),
                createCommand(
                        "Fire a timeout…",
                        Feather.CLOCK,
                        "Shortcut+Shift+T",
                        HostCommand.CHOOSE_HOST_TO_TIME_OUT));
    }

    private Command createCommand(
            String name, Feather icon, String shortcut, HostCommand hostCommand) {
        return new Command(
                name,
                icon,
                List.of(shortcut),
                Bindings.createBooleanBinding(
                        () -> workbench.pageProperty().get() == Page.EXPLORE,
                        workbench.pageProperty()),
                () -> workbench.explore().actionList().runHostCommand(hostCommand));
    }
}
