package dev.ironwright.workbench.explore;

import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.CopyableTextField;
import dev.ironwright.workbench.platform.Shortcut;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.trace.CompareMenu;

import javafx.beans.binding.Bindings;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.input.KeyCombination;

/// The commands of the Explore page that are needed too rarely for a button.
final class MoreMenu extends MenuButton {

    MoreMenu(
            ExploreViewModel viewModel,
            FileChoosers fileChoosers,
            ExploreContext context,
            ExploreSidebar sidebar,
            DiagramPane diagrams) {
        super("More");
        setId("explore-more");
        getStyleClass().addAll("small", "head-menu");
        setMinWidth(USE_PREF_SIZE);
        var commands = context.commands();
        var trace = viewModel.traceViewModel();
        var undo = item("explore-undo", Shortcut.UNDO.label("Undo"), viewModel::undo);
        var redo = item("explore-redo", Shortcut.REDO.label("Redo"), viewModel::redo);
        var search = item("search-from-here", commands.searchFromHere());
        var compare = new CompareMenu(trace, commands.compareWithFile());
        var chains = item("chains", "Chains", sidebar::showChains);
        var suspects = new CheckMenuItem("Find suspects");
        suspects.setId("suspects-enabled");
        suspects.selectedProperty().bindBidirectional(viewModel.suspects().enabledProperty());
        getItems()
                .addAll(
                        undo,
                        redo,
                        item(
                                "start-again",
                                "Restart with the current model and bounds",
                                context.onRestart()),
                        new HostCountMenu(commands.hostCounts()),
                        new SeparatorMenuItem(),
                        search,
                        compare,
                        suspects,
                        item("state-machine", "State machine", diagrams::showStateMachine),
                        chains,
                        item("atomic-steps", commands.reduceTrace()),
                        new SeparatorMenuItem(),
                        item("scenario-notes", "Title and notes", sidebar::showScenario),
                        item(
                                "save-scenario",
                                "Save all branches as a scenario…",
                                () -> viewModel.scenario().saveAs(fileChoosers)),
                        item("save-trace", commands.saveTrace()),
                        item(
                                "copy-trace",
                                "Copy the trace as text",
                                () -> CopyableTextField.copyToClipboard(trace.traceAsText())),
                        item("present", commands.present()));
        setOnShowing(_ -> {
            undo.setDisable(!viewModel.explorationHistory().canUndo());
            redo.setDisable(!viewModel.explorationHistory().canRedo());
            search.setVisible(!viewModel.isSearchDisabled());
            compare.setVisible(!viewModel.isSearchDisabled());
            suspects.setVisible(viewModel.suspects().isOffered());
            chains.setVisible(sidebar.hasChains());
        });
    }

    /// The item has no accelerator, because that would replace the one of the menu bar.
    private static MenuItem item(String id, Command command) {
        var keys =
                command.shortcuts().stream()
                        .findFirst()
                        .map(it -> " (" + KeyCombination.valueOf(it).getDisplayText() + ")");
        var item = item(id, command.name() + keys.orElse(""), command::run);
        item.disableProperty().bind(Bindings.not(command.enabled()));
        return item;
    }

    private static MenuItem item(String id, String text, Runnable action) {
        var item = MenuItems.of(text, action);
        item.setId(id);
        return item;
    }
}
