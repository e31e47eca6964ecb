package dev.ironwright.workbench;

import dev.ironwright.workbench.controls.Command;

import javafx.scene.Scene;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

import java.util.ArrayList;
import java.util.List;

/// The menu bar, which lists every command. On macOS, it appears in the system menu bar.
final class MainMenu extends MenuBar {

    private final List<Command> menuCommands = new ArrayList<>();

    MainMenu(Commands commands) {
        setUseSystemMenuBar(true);
        setMinWidth(USE_PREF_SIZE);
        var fileCommands = commands.files();
        var runCommands = commands.runs();
        var model = commands.modelCommands();
        var viewCommands = commands.views();
        add(
                "_File",
                List.of(
                        List.of(
                                fileCommands.newProtocol(),
                                fileCommands.open(),
                                fileCommands.openFolder()),
                        List.of(fileCommands.save(), fileCommands.saveCopy()),
                        List.of(fileCommands.saveTrace(), fileCommands.compareStored()),
                        List.of(model.generate()),
                        List.of(viewCommands.close())));
        add("_Edit", List.of(viewCommands.editCommands(), viewCommands.findCommands()));
        add(
                "_View",
                List.of(
                        commands.pages().all(),
                        List.of(viewCommands.library(), viewCommands.theme()),
                        viewCommands.zoomCommands(),
                        List.of(viewCommands.fullScreen(), viewCommands.present())));
        add(
                "_Run",
                List.of(
                        List.of(runCommands.start(), runCommands.pause(), runCommands.stop()),
                        List.of(runCommands.checkOne(), runCommands.checkAll()),
                        List.of(
                                runCommands.estimate(),
                                runCommands.simulate(),
                                model.mutate(),
                                model.reduce()),
                        List.of(
                                runCommands.startCluster(),
                                runCommands.followLogs(),
                                runCommands.stopCluster())));
        add(
                "E_xplore",
                List.of(
                        commands.navigation().all(),
                        commands.navigation().playback(),
                        List.of(model.bugHunt())));
        add("_Help", List.of(List.of(model.manual())));
    }

    /// Registers all shortcuts, including the alternatives that the menus do not show.
    void install(Scene scene) {
        menuCommands.forEach(command -> command.install(scene));
        // JavaFX would let Alt activate a hidden menu bar, which then captures the arrow keys.
        scene.addEventFilter(
                KeyEvent.KEY_RELEASED,
                event -> {
                    if (event.getCode() == KeyCode.ALT && !getParent().isVisible()) {
                        event.consume();
                    }
                });
    }

    private void add(String title, List<List<Command>> sections) {
        var menu = new Menu(title);
        // A modal question disables this node, which does not affect the system menu bar.
        menu.disableProperty().bind(disabledProperty());
        for (var section : sections) {
            if (!menu.getItems().isEmpty()) {
                menu.getItems().add(new SeparatorMenuItem());
            }
            section.forEach(command -> menu.getItems().add(command.menuItem()));
            menuCommands.addAll(section);
        }
        getMenus().add(menu);
    }
}
