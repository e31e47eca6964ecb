package dev.ironwright.workbench.explore;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.ModelArgument;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.explore.tree.ExplorationHistory;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.services.LibraryEntry;

import javafx.beans.value.ObservableValue;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Names what the Explore page shows, and lists what else it can show: the traces of the last
/// run, earlier explorations, and scenarios.
final class ExplorationMenu extends MenuButton {

    private final ExploreViewModel viewModel;

    ExplorationMenu(
            ExploreViewModel viewModel,
            FileChoosers fileChoosers,
            ObservableValue<List<LibraryEntry>> libraryEntries) {
        this.viewModel = viewModel;
        setId("explorations");
        setMnemonicParsing(false);
        getStyleClass().addAll("small", "head-menu");
        setMinWidth(60);
        setMaxWidth(220);
        Buttons.setHelpText(this, "Show a trace, an earlier exploration or a scenario");
        // A menu without entries does not open, and so would never be filled.
        getItems().add(MenuItems.disabled(""));
        setOnShowing(_ -> {
            getItems()
                    .setAll(
                            MenuItems.of(
                                    "Open a scenario…",
                                    () ->
                                            fileChoosers
                                                    .chooseScenario()
                                                    .ifPresent(
                                                            viewModel.scenario()::openScenario)));
            addSection("Traces of the last run", traceItems());
            addSection("Explorations", explorationItems());
            addSection("Scenarios", scenarioItems(libraryEntries.getValue()));
        });
        viewModel
                .positionChangeCountProperty()
                .subscribe(_ ->
                        setText(
                                viewModel
                                        .configuredModel()
                                        .map(ConfiguredModel::name)
                                        .orElse("Open")));
    }

    private void addSection(String title, List<MenuItem> items) {
        if (!items.isEmpty()) {
            getItems().addAll(new SeparatorMenuItem(), MenuItems.disabled(title));
            getItems().addAll(items);
        }
    }

    private List<MenuItem> traceItems() {
        var trace = viewModel.traceViewModel();
        return Values.map(
                trace.availableTracesProperty().get(),
                it ->
                        MenuItems.of(
                                "%s, %s%s"
                                        .formatted(
                                                it.title(),
                                                TextFormat.formatCount(
                                                        it.trace().length() - 1L, "step"),
                                                trace.displayedTraceProperty()
                                                                .get()
                                                                .equals(Optional.of(it))
                                                        ? " (shown)"
                                                        : ""),
                                () -> viewModel.branches().open(it)));
    }

    private List<MenuItem> explorationItems() {
        var locations = viewModel.explorationHistory().explorationLocations();
        return locations.size() < 2 && viewModel.isOpen()
                ? List.of()
                : Values.map(
                        locations,
                        it -> MenuItems.of(menuLabel(it), () -> viewModel.restorePosition(it)));
    }

    private String menuLabel(ExplorationHistory.Location location) {
        var tree = location.session().tree();
        var isCurrentExploration = viewModel.explorationTree().filter(tree::equals).isPresent();
        var title =
                isCurrentExploration
                        ? viewModel.scenario().titleProperty().get()
                        : viewModel.scenario().titleOf(tree);
        return String.format(
                Locale.ROOT,
                "%s%s: %,d visited%s",
                location.session().configuredModel().name(),
                title.isBlank() ? "" : ", " + title,
                tree.nodeCount(),
                isCurrentExploration ? " (shown)" : "");
    }

    /// Returns the current protocol's scenarios, then a submenu for each other protocol.
    private List<MenuItem> scenarioItems(List<LibraryEntry> libraryEntries) {
        var currentProtocol =
                viewModel
                        .configuredModel()
                        .map(it -> ModelArgument.split(it.modelNameOrPath()).location())
                        .orElse("");
        var items = new ArrayList<MenuItem>();
        for (var protocol : libraryEntries) {
            if (protocol.name().equals(currentProtocol)) {
                items.addAll(0, scenarioMenuItems(protocol));
            } else if (!protocol.scenarios().isEmpty()) {
                var submenu = new Menu(protocol.name());
                submenu.getItems().addAll(scenarioMenuItems(protocol));
                items.add(submenu);
            }
        }
        return items;
    }

    private List<MenuItem> scenarioMenuItems(LibraryEntry protocol) {
        return protocol.scenarios().stream()
                .map(scenario ->
                        MenuItems.of(
                                scenario.title(),
                                () ->
                                        viewModel
                                                .scenario()
                                                .openScenario(
                                                        scenario.name(), scenario.sourceText())))
                .toList();
    }
}
