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

    private final List<Command> listed = new ArrayList<>();

    MainMenu(Commands commands) {
        setUseSystemMenuBar(true);
        setMinWidth(USE_PREF_SIZE);
        var files = commands.files();
        var runs = commands.runs();
        var model = commands.modelCommands();
        var views = commands.views();
        add(
                "_File",
                List.of(
                        List.of(files.newProtocol(), files.open(), files.openFolder()),
                        List.of(files.save(), files.saveCopy()),
                        List.of(files.saveTrace(), files.compareStored()),
                        List.of(model.generate()),
                        List.of(views.close())));
        add("_Edit", List.of(views.editCommands(), views.findCommands()));
        add(
                "_View",
                List.of(
                        commands.pages().all(),
                        List.of(views.library(), views.theme()),
                        views.zoomCommands(),
                        List.of(views.fullScreen(), views.present())));
        add(
                "_Run",
                List.of(
                        List.of(runs.start(), runs.pause(), runs.stop()),
                        List.of(runs.checkOne(), runs.checkAll()),
                        List.of(runs.estimate(), runs.simulate(), model.mutate(), model.reduce()),
                        List.of(runs.startCluster(), runs.followLogs(), runs.stopCluster())));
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
        listed.forEach(command -> command.install(scene));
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
            listed.addAll(section);
        }
        getMenus().add(menu);
    }
}
