package dev.ironwright.workbench.commands;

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
public final class MainMenu extends MenuBar {

    private final List<Command> menuCommands = new ArrayList<>();
    private boolean wasAltPressedLast;

    public MainMenu(WorkbenchCommands commands, EditCommands editCommands) {
        setUseSystemMenuBar(true);
        setMinWidth(USE_PREF_SIZE);
        var runCommands = commands.runCommands();
        var modelCommands = commands.modelCommands();
        var viewCommands = commands.viewCommands();
        addFileMenu(commands, editCommands.codeCommands().newFile());
        addEditMenu(editCommands, viewCommands);
        addMenu(
                "_View",
                List.of(
                        commands.pageCommands().allCommands(),
                        List.of(viewCommands.toggleLibrary(), viewCommands.toggleTheme()),
                        viewCommands.zoomCommands(),
                        List.of(
                                viewCommands.toggleFullScreen(),
                                viewCommands.togglePresentation())));
        addMenu(
                "_Run",
                List.of(
                        List.of(
                                runCommands.check(),
                                modelCommands.prove(),
                                runCommands.pauseSearch(),
                                runCommands.stopSearch()),
                        List.of(modelCommands.gradeLab()),
                        List.of(
                                runCommands.estimateSize(),
                                runCommands.simulate(),
                                modelCommands.runMutationTesting(),
                                modelCommands.reduceTrace()),
                        List.of(
                                runCommands.startCluster(),
                                runCommands.followLogs(),
                                runCommands.stopCluster())));
        addMenu(
                "E_xplore",
                List.of(
                        commands.navigationCommands().allCommands(),
                        commands.navigationCommands().playbackCommands(),
                        commands.navigationCommands().columnCommands(),
                        List.of(modelCommands.toggleBugHunt())));
        addSubmenu("Hosts", commands.navigationCommands().hostCommands().allCommands());
        addSubmenu("Network", commands.navigationCommands().faultCommands().networkCommands());
        addSubmenu("Events", commands.navigationCommands().faultCommands().storyCommands());
        // These shortcuts lead to the Claims page, which has their controls.
        menuCommands.addAll(
                List.of(runCommands.checkSelectedClaim(), runCommands.checkAllClaims()));
        addMenu("_Help", List.of(List.of(modelCommands.openManual())));
    }

    private void addFileMenu(WorkbenchCommands commands, Command newFile) {
        var fileCommands = commands.fileCommands();
        addMenu(
                "_File",
                List.of(
                        List.of(
                                fileCommands.newProtocol(),
                                newFile,
                                fileCommands.openFile(),
                                fileCommands.openFolder()),
                        List.of(fileCommands.save(), fileCommands.saveCopy()),
                        List.of(fileCommands.saveTrace(), fileCommands.compareWithStoredTrace()),
                        List.of(commands.modelCommands().generateCode()),
                        List.of(commands.viewCommands().closeWindow())));
    }

    private void addEditMenu(EditCommands editCommands, ViewCommands viewCommands) {
        addMenu("_Edit", editCommands.menuSections(viewCommands));
        var codeCommands = new ArrayList<>(editCommands.codeCommands().assistanceCommands());
        codeCommands.addAll(editCommands.codeCommands().fileSwitchCommands());
        addSubmenu("Code", codeCommands);
    }

    /// Registers all shortcuts, including the alternatives that the menus do not show.
    public void installShortcuts(Scene scene) {
        menuCommands.forEach(command -> command.installShortcuts(scene));
        // JavaFX would let Alt activate a hidden menu bar, which then captures the arrow keys.
        // It would also activate the bar after a shortcut with Alt that a control has consumed.
        scene.addEventFilter(
                KeyEvent.KEY_PRESSED, event -> wasAltPressedLast = event.getCode() == KeyCode.ALT);
        scene.addEventFilter(
                KeyEvent.KEY_RELEASED,
                event -> {
                    if (event.getCode() == KeyCode.ALT
                            && !(wasAltPressedLast && getParent().isVisible())) {
                        event.consume();
                    }
                });
    }

    /// Appends a submenu to the menu that was added last.
    private void addSubmenu(String title, List<Command> submenuCommands) {
        var submenu = new Menu(title);
        submenuCommands.forEach(command -> submenu.getItems().add(command.createMenuItem()));
        menuCommands.addAll(submenuCommands);
        getMenus().getLast().getItems().add(submenu);
    }

    private void addMenu(String title, List<List<Command>> sections) {
        var menu = new Menu(title);
        // A modal question disables this node, which does not affect the system menu bar.
        menu.disableProperty().bind(disabledProperty());
        for (var section : sections) {
            if (!menu.getItems().isEmpty()) {
                menu.getItems().add(new SeparatorMenuItem());
            }
            section.forEach(command -> menu.getItems().add(command.createMenuItem()));
            menuCommands.addAll(section);
        }
        getMenus().add(menu);
    }
}
