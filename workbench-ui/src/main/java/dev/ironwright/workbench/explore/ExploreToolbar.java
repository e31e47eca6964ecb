package dev.ironwright.workbench.explore;

import dev.ironwright.protocols.internal.ModelArgument;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.tree.ExplorationHistory;
import dev.ironwright.workbench.platform.Shortcut;
import dev.ironwright.workbench.services.FileChoosers;
import dev.ironwright.workbench.services.InteractiveExplorer.SearchTarget;
import dev.ironwright.workbench.services.LibraryEntry;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.layout.HBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;
import java.util.Locale;

/// The Explore page's toolbar: navigation, undo, shortest-path search and scenario files.
final class ExploreToolbar extends HBox {

    private static final int MAX_INITIAL_STATES_SHOWN = 200;

    /// Below these widths, the two menus show only their icons.
    private static final double MIN_WIDTH_FOR_SHORTEST_PATH_LABEL = 1400;

    private static final double MIN_WIDTH_FOR_SCENARIOS_LABEL = 1050;

    /// A fixed width keeps the buttons in place while the state number grows.
    private static final double POSITION_LABEL_WIDTH = 118;

    private final ExploreViewModel viewModel;
    private final Label modelNameLabel = Panes.headingLabel("");
    private final Label positionLabel = new Label();
    private final MenuButton initialStateMenu = new MenuButton("Initial state");
    private final Button backButton;
    private final Button forwardButton;
    private final Button restartButton;
    private final Button undoButton;
    private final Button redoButton;
    private final MenuButton explorationsMenu;
    private final PresentationViewModel presentation;

    ExploreToolbar(
            ExploreViewModel viewModel,
            PresentationViewModel presentation,
            FileChoosers fileChoosers,
            ObservableValue<List<LibraryEntry>> libraryEntries,
            ExploreContext context) {
        this.viewModel = viewModel;
        this.presentation = presentation;
        getStyleClass().addAll("pane-head", "explore-head");
        setAlignment(Pos.CENTER_LEFT);
        restartButton =
                Buttons.iconButton(
                        Feather.SKIP_BACK,
                        "Back to the initial state",
                        viewModel::goToInitialState);
        backButton =
                Buttons.iconButton(
                        Feather.CHEVRON_LEFT,
                        Shortcut.STEP_BACK.label("Step back"),
                        presentation::goBack);
        forwardButton =
                Buttons.iconButton(
                        Feather.CHEVRON_RIGHT,
                        Shortcut.STEP_FORWARD.label("Step forward"),
                        presentation::goForward);
        undoButton =
                Buttons.iconButton(
                        Feather.CORNER_UP_LEFT, Shortcut.UNDO.label("Undo"), viewModel::undo);
        redoButton =
                Buttons.iconButton(
                        Feather.CORNER_UP_RIGHT, Shortcut.REDO.label("Redo"), viewModel::redo);
        explorationsMenu = createExplorationsMenu();
        modelNameLabel.setMinWidth(0);
        positionLabel.getStyleClass().add("badge-quiet");
        positionLabel.setMinWidth(USE_PREF_SIZE);
        positionLabel.setPrefWidth(POSITION_LABEL_WIDTH);
        initialStateMenu.getStyleClass().add("small");
        initialStateMenu.setOnShowing(_ -> fillInitialStateMenu());
        getChildren()
                .addAll(
                        modelNameLabel,
                        restartButton,
                        backButton,
                        forwardButton,
                        undoButton,
                        redoButton,
                        positionLabel,
                        new PlaybackBar(viewModel.playback()),
                        createNetworkButton(),
                        initialStateMenu,
                        Panes.spacer(),
                        explorationsMenu,
                        createSearchAndScenarioBar(
                                context.searchFromHereCommand(),
                                createScenarioMenu(fileChoosers, libraryEntries)),
                        createSaveButton(fileChoosers),
                        Buttons.iconButton(
                                Feather.ROTATE_CCW,
                                "Restart with the current model and bounds",
                                context.onRestart()),
                        createLeaveButton());
        assignIds();
        subscribeToChanges();
    }

    private void assignIds() {
        undoButton.setId("explore-undo");
        redoButton.setId("explore-redo");
        restartButton.setId("explore-restart");
        backButton.setId("explore-back");
        forwardButton.setId("explore-forward");
    }

    private void subscribeToChanges() {
        viewModel.scenario().questions().openedScenarioProperty().subscribe(this::updateControls);
        viewModel.positionChangeCountProperty().subscribe(_ -> updateControls());
        viewModel
                .initialStatesProperty()
                .subscribe(initialStates ->
                        Panes.setShown(initialStateMenu, initialStates.size() > 1));
        updateControls();
    }

    private Button createNetworkButton() {
        var button =
                Buttons.iconButton(
                        Feather.SCISSORS,
                        Shortcut.EDIT_NETWORK.label("Partition the hosts or cut a link"),
                        viewModel.network()::toggleEditor);
        button.setId("edit-network");
        return button;
    }

    private Button createLeaveButton() {
        var presentationMode = viewModel.presentationModeProperty();
        var leaveButton =
                Buttons.iconButton(
                        Feather.X,
                        "Leave presentation mode (Esc)",
                        () -> presentationMode.set(false));
        leaveButton.setId("leave-presentation");
        presentationMode.subscribe(isPresenting -> Panes.setShown(leaveButton, isPresenting));
        return leaveButton;
    }

    private HBox createSearchAndScenarioBar(Command searchCommand, MenuButton scenariosMenu) {
        var shortestPathMenu = createShortestPathMenu();
        var searchFromHereButton = searchFromHereButton(searchCommand);
        Runnable updateVisibility =
                () -> {
                    boolean canSearch =
                            !viewModel.isSearchDisabled()
                                    && !viewModel.presentationModeProperty().get();
                    Panes.setShown(shortestPathMenu, canSearch);
                    Panes.setShown(searchFromHereButton, canSearch);
                };
        viewModel.presentationModeProperty().subscribe((_, _) -> updateVisibility.run());
        viewModel.bugHuntModeProperty().subscribe(_ -> updateVisibility.run());
        viewModel
                .scenario()
                .questions()
                .openedScenarioProperty()
                .subscribe(_ -> updateVisibility.run());
        showLabelFromWidth(shortestPathMenu, MIN_WIDTH_FOR_SHORTEST_PATH_LABEL);
        showLabelFromWidth(scenariosMenu, MIN_WIDTH_FOR_SCENARIOS_LABEL);
        var buttonBar = new HBox(4, searchFromHereButton, shortestPathMenu, scenariosMenu);
        buttonBar.setAlignment(Pos.CENTER_LEFT);
        return buttonBar;
    }

    private void showLabelFromWidth(MenuButton menu, double minToolbarWidth) {
        widthProperty()
                .subscribe(width ->
                        menu.setContentDisplay(
                                width.doubleValue() < minToolbarWidth
                                        ? ContentDisplay.GRAPHIC_ONLY
                                        : ContentDisplay.LEFT));
    }

    private void updateControls() {
        var tree = viewModel.explorationTree();
        modelNameLabel.setText(
                viewModel
                        .configuredModel()
                        .map(configuredModel -> configuredModel.name())
                        .orElse(""));
        positionLabel.setText(
                tree.map(currentTree ->
                                "State %s of %s"
                                        .formatted(
                                                TraceTree.displayNumber(
                                                        currentTree.currentNode().depth()),
                                                presentation.pathLength(currentTree)))
                        .orElse(""));
        boolean atRoot =
                tree.filter(currentTree -> currentTree.currentNode().parent().isPresent())
                        .isEmpty();
        restartButton.setDisable(atRoot);
        backButton.setDisable(atRoot);
        undoButton.setDisable(!viewModel.explorationHistory().canUndo());
        redoButton.setDisable(!viewModel.explorationHistory().canRedo());
        Panes.setShown(
                explorationsMenu, viewModel.explorationHistory().explorationLocations().size() > 1);
        forwardButton.setDisable(!presentation.canGoForward());
    }

    private MenuButton createExplorationsMenu() {
        var menu = createMenuButton("", Feather.LAYERS, "explorations");
        menu.setTooltip(Buttons.createTooltip("Switch to another exploration"));
        menu.getItems().add(disabledMenuItem(""));
        menu.setOnShowing(_ ->
                menu.getItems()
                        .setAll(
                                viewModel.explorationHistory().explorationLocations().stream()
                                        .map(location ->
                                                createMenuItem(
                                                        menuLabel(location),
                                                        () -> viewModel.restorePosition(location)))
                                        .toList()));
        return menu;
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

    private void fillInitialStateMenu() {
        var initialStates = viewModel.initialStatesProperty().get();
        var stateLabels =
                InitialStateLabels.labelsFor(
                        initialStates.stream().limit(MAX_INITIAL_STATES_SHOWN).toList());
        initialStateMenu.getItems().clear();
        for (int i = 0; i < stateLabels.size(); i++) {
            int stateIndex = i;
            initialStateMenu
                    .getItems()
                    .add(
                            createMenuItem(
                                    stateLabels.get(i),
                                    () -> viewModel.goToInitialState(stateIndex)));
        }
        if (initialStates.size() > MAX_INITIAL_STATES_SHOWN) {
            var overflowItem =
                    new MenuItem(
                            String.format(
                                    Locale.ROOT,
                                    "and %,d more",
                                    initialStates.size() - MAX_INITIAL_STATES_SHOWN));
            overflowItem.setDisable(true);
            initialStateMenu.getItems().add(overflowItem);
        }
    }

    private static Button searchFromHereButton(Command searchCommand) {
        var button = searchCommand.createButton();
        button.setGraphic(null);
        button.getStyleClass().add("head-button");
        button.setId("search-from-here");
        return button;
    }

    private MenuButton createShortestPathMenu() {
        var menu = createMenuButton("Shortest path to…", Feather.FAST_FORWARD, "ways");
        menu.setTooltip(
                Buttons.createTooltip(
                        "Find the shortest path from this state to a goal or violation"));
        menu.setOnShowing(_ -> menu.getItems().setAll(searchTargetItems()));
        // A menu without entries does not open, and so would never be filled.
        menu.getItems().add(disabledMenuItem(""));
        return menu;
    }

    private List<MenuItem> searchTargetItems() {
        var searchTargets = viewModel.shortestPath().searchTargets();
        if (searchTargets.isEmpty()) {
            return List.of(disabledMenuItem("The model has neither goals nor claims"));
        }
        return MenuFilter.withFilterField(
                searchTargets.stream()
                        .map(searchTarget ->
                                createMenuItem(
                                        menuLabel(searchTarget),
                                        () -> viewModel.shortestPath().startSearch(searchTarget)))
                        .toList());
    }

    private static String menuLabel(SearchTarget searchTarget) {
        return switch (searchTarget) {
            case SearchTarget.Goal(var goalName) -> "the goal " + goalName;
            case SearchTarget.Violation(var claimName) -> "a violation of " + claimName;
            case SearchTarget.AnyViolation _ -> "a violation of any claim";
        };
    }

    private MenuButton createScenarioMenu(
            FileChoosers fileChoosers, ObservableValue<List<LibraryEntry>> libraryEntries) {
        var menu = createMenuButton("Scenarios", Feather.BOOK_OPEN, "scenarios");
        menu.setTooltip(Buttons.createTooltip("Open a scenario and explore from any of its steps"));
        menu.getItems().add(disabledMenuItem(""));
        menu.setOnShowing(_ -> {
            menu.getItems()
                    .setAll(
                            createMenuItem(
                                    "Open a file…",
                                    () ->
                                            fileChoosers
                                                    .chooseScenario()
                                                    .ifPresent(
                                                            viewModel.scenario()::openScenario)));
            addLibraryScenarios(menu, libraryEntries.getValue());
        });
        return menu;
    }

    /// Adds the current protocol's scenarios to the menu, then a submenu for each other
    /// protocol.
    private void addLibraryScenarios(MenuButton menu, List<LibraryEntry> libraryEntries) {
        var currentProtocol =
                viewModel
                        .configuredModel()
                        .map(it -> ModelArgument.split(it.modelNameOrPath()).location())
                        .orElse("");
        var protocolsWithScenarios =
                libraryEntries.stream()
                        .filter(protocol -> !protocol.scenarios().isEmpty())
                        .toList();
        if (!protocolsWithScenarios.isEmpty()) {
            menu.getItems().add(new SeparatorMenuItem());
        }
        protocolsWithScenarios.stream()
                .filter(protocol -> protocol.name().equals(currentProtocol))
                .forEach(protocol -> menu.getItems().addAll(scenarioMenuItems(protocol)));
        protocolsWithScenarios.stream()
                .filter(protocol -> !protocol.name().equals(currentProtocol))
                .forEach(protocol -> {
                    var submenu = new Menu(protocol.name());
                    submenu.getItems().addAll(scenarioMenuItems(protocol));
                    menu.getItems().add(submenu);
                });
    }

    private List<MenuItem> scenarioMenuItems(LibraryEntry protocol) {
        return protocol.scenarios().stream()
                .map(scenario ->
                        createMenuItem(
                                scenario.title(),
                                () ->
                                        viewModel
                                                .scenario()
                                                .openScenario(
                                                        scenario.name(), scenario.sourceText())))
                .toList();
    }

    private Button createSaveButton(FileChoosers fileChoosers) {
        var button =
                Buttons.iconButton(
                        Feather.SAVE,
                        "Save all branches as a scenario",
                        () -> viewModel.scenario().saveAs(fileChoosers));
        button.setId("save-scenario");
        return button;
    }

    private static MenuButton createMenuButton(String text, Feather icon, String id) {
        var menu = new MenuButton(text, Icons.of(icon));
        menu.setId(id);
        menu.getStyleClass().addAll("small", "head-menu");
        menu.setMinWidth(USE_PREF_SIZE);
        return menu;
    }

    private static MenuItem disabledMenuItem(String text) {
        var menuItem = new MenuItem(text);
        menuItem.setDisable(true);
        return menuItem;
    }

    private static MenuItem createMenuItem(String text, Runnable action) {
        var menuItem = new MenuItem(text);
        // An underscore is part of a name, not a mnemonic.
        menuItem.setMnemonicParsing(false);
        menuItem.setOnAction(_ -> action.run());
        return menuItem;
    }
}
