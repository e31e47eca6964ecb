package dev.ironwright.workbench.explore;

import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.tree.ExplorationHistory;
import dev.ironwright.workbench.services.Choosers;
import dev.ironwright.workbench.services.Exploration.Target;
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

/// The Explore page's toolbar: navigation, undo, shortest-path search and scenario files.
final class ExploreToolbar extends HBox {

    private static final int MAX_INITIAL_STATES = 200;

    /// Below this width, the menus show only their icons.
    private static final double MIN_WIDTH_FOR_LABELS = 1400;

    /// A fixed width keeps the buttons in place while the state number grows.
    private static final double POSITION_WIDTH = 118;

    private final ExploreViewModel model;
    private final Label name = Panes.heading("");
    private final Label positionLabel = new Label();
    private final MenuButton initialStateMenu = new MenuButton("Initial state");
    private final Button back;
    private final Button forward;
    private final Button restart;
    private final Button undo;
    private final Button redo;
    private final MenuButton explorations;

    ExploreToolbar(
            ExploreViewModel model,
            Choosers choosers,
            ObservableValue<List<LibraryEntry>> library,
            ExploreContext context) {
        this.model = model;
        getStyleClass().addAll("pane-head", "explore-head");
        setAlignment(Pos.CENTER_LEFT);
        restart = Buttons.icon(Feather.SKIP_BACK, "Back to the initial state", model::restart);
        back = Buttons.icon(Feather.CHEVRON_LEFT, "Step back (Alt+Left)", model::back);
        forward = Buttons.icon(Feather.CHEVRON_RIGHT, "Step forward (Alt+Right)", model::forward);
        undo = Buttons.icon(Feather.CORNER_UP_LEFT, "Undo (Ctrl+Z)", model::undo);
        redo = Buttons.icon(Feather.CORNER_UP_RIGHT, "Redo (Ctrl+Shift+Z)", model::redo);
        undo.setId("explore-undo");
        redo.setId("explore-redo");
        explorations = explorationsMenu();
        restart.setId("explore-restart");
        back.setId("explore-back");
        forward.setId("explore-forward");
        name.setMinWidth(0);
        positionLabel.getStyleClass().add("badge-quiet");
        positionLabel.setMinWidth(USE_PREF_SIZE);
        positionLabel.setPrefWidth(POSITION_WIDTH);
        initialStateMenu.getStyleClass().add("small");
        initialStateMenu.setOnShowing(_ -> fillInitialStateMenu());
        getChildren()
                .addAll(
                        name,
                        restart,
                        back,
                        forward,
                        undo,
                        redo,
                        positionLabel,
                        explorations,
                        initialStateMenu,
                        Panes.spacer(),
                        new PlaybackBar(model.playback()),
                        Panes.spacer(),
                        searchesAndScenarios(
                                context.searchFromHere(), scenarioMenu(choosers, library)),
                        saveButton(choosers),
                        Buttons.icon(
                                Feather.ROTATE_CCW,
                                "Restart with the current model and bounds",
                                context.restart()));
        model.positionVersionProperty().subscribe(_ -> updateControls());
        model.initialStatesProperty()
                .subscribe(states -> Panes.show(initialStateMenu, states.size() > 1));
        updateControls();
    }

    private HBox searchesAndScenarios(Command search, MenuButton scenarios) {
        var shortestPathMenu = shortestPathMenu();
        var searchFromHereButton = searchFromHereButton(search);
        Runnable updateVisibility =
                () -> {
                    boolean canSearch =
                            !model.isSearchDisabled() && !model.presentingProperty().get();
                    Panes.show(shortestPathMenu, canSearch);
                    Panes.show(searchFromHereButton, canSearch);
                };
        model.presentingProperty().subscribe((_, _) -> updateVisibility.run());
        model.bugHuntProperty().subscribe(_ -> updateVisibility.run());
        model.scenario().questions().openedProperty().subscribe(_ -> updateVisibility.run());
        widthProperty()
                .subscribe(width -> {
                    var display =
                            width.doubleValue() < MIN_WIDTH_FOR_LABELS
                                    ? ContentDisplay.GRAPHIC_ONLY
                                    : ContentDisplay.LEFT;
                    shortestPathMenu.setContentDisplay(display);
                    scenarios.setContentDisplay(display);
                });
        var group = new HBox(4, searchFromHereButton, shortestPathMenu, scenarios);
        group.setAlignment(Pos.CENTER_LEFT);
        return group;
    }

    private void updateControls() {
        var tree = model.tree();
        name.setText(model.subject().map(subject -> subject.name()).orElse(""));
        positionLabel.setText(
                tree.map(current ->
                                "State %d of %d"
                                        .formatted(
                                                TraceTree.number(current.current().depth()),
                                                current.path().size()))
                        .orElse(""));
        boolean atRoot = tree.filter(current -> current.current().parent().isPresent()).isEmpty();
        restart.setDisable(atRoot);
        back.setDisable(atRoot);
        undo.setDisable(!model.explorations().canUndo());
        redo.setDisable(!model.explorations().canRedo());
        Panes.show(explorations, model.explorations().locations().size() > 1);
        forward.setDisable(
                tree.filter(current -> current.current().recentChild().isPresent()).isEmpty());
    }

    private MenuButton explorationsMenu() {
        var menu = menu("", Feather.LAYERS, "explorations");
        menu.setTooltip(Buttons.tooltip("Switch to another exploration"));
        menu.getItems().add(disabledItem(""));
        menu.setOnShowing(_ ->
                menu.getItems()
                        .setAll(
                                model.explorations().locations().stream()
                                        .map(each ->
                                                item(
                                                        label(each),
                                                        () -> model.restorePosition(each)))
                                        .toList()));
        return menu;
    }

    private String label(ExplorationHistory.Location location) {
        var tree = location.session().tree();
        var isCurrent = model.tree().filter(tree::equals).isPresent();
        var title =
                isCurrent ? model.scenario().titleProperty().get() : model.scenario().titleOf(tree);
        return "%s%s: %,d visited%s"
                .formatted(
                        location.session().subject().name(),
                        title.isBlank() ? "" : ", " + title,
                        tree.count(),
                        isCurrent ? " (shown)" : "");
    }

    private void fillInitialStateMenu() {
        var states = model.initialStatesProperty().get();
        var lines = InitialStateLabels.lines(states.stream().limit(MAX_INITIAL_STATES).toList());
        initialStateMenu.getItems().clear();
        for (int i = 0; i < lines.size(); i++) {
            int stateIndex = i;
            initialStateMenu.getItems().add(item(lines.get(i), () -> model.restart(stateIndex)));
        }
        if (states.size() > MAX_INITIAL_STATES) {
            var overflowItem =
                    new MenuItem("and %,d more".formatted(states.size() - MAX_INITIAL_STATES));
            overflowItem.setDisable(true);
            initialStateMenu.getItems().add(overflowItem);
        }
    }

    private static Button searchFromHereButton(Command search) {
        var button = search.button();
        button.setGraphic(null);
        button.getStyleClass().add("head-button");
        button.setId("search-from-here");
        return button;
    }

    private MenuButton shortestPathMenu() {
        var menu = menu("Shortest path to…", Feather.FAST_FORWARD, "ways");
        menu.setTooltip(
                Buttons.tooltip("Find the shortest path from this state to a goal or violation"));
        menu.setOnShowing(_ -> menu.getItems().setAll(targetItems()));
        // A menu without entries does not open, and so would never be filled.
        menu.getItems().add(disabledItem(""));
        return menu;
    }

    private List<MenuItem> targetItems() {
        var targets = model.shortestPath().targets();
        if (targets.isEmpty()) {
            return List.of(disabledItem("The model has neither goals nor claims"));
        }
        return FilteredItems.of(
                targets.stream()
                        .map(target ->
                                item(label(target), () -> model.shortestPath().search(target)))
                        .toList());
    }

    private static String label(Target target) {
        return switch (target) {
            case Target.Goal(var goal) -> "the goal " + goal;
            case Target.Violation(var claim) -> "a violation of " + claim;
            case Target.AnyViolation _ -> "a violation of any claim";
        };
    }

    private MenuButton scenarioMenu(
            Choosers choosers, ObservableValue<List<LibraryEntry>> library) {
        var menu = menu("Scenarios", Feather.BOOK_OPEN, "scenarios");
        menu.setTooltip(Buttons.tooltip("Open a scenario and explore from any of its steps"));
        menu.getItems().add(disabledItem(""));
        menu.setOnShowing(_ -> {
            menu.getItems()
                    .setAll(
                            item(
                                    "Open a file…",
                                    () -> choosers.scenario().ifPresent(model.scenario()::open)));
            addLibraryScenarios(menu, library.getValue());
        });
        return menu;
    }

    /// Adds the current protocol's scenarios to the menu, then a submenu for each other
    /// protocol.
    private void addLibraryScenarios(MenuButton menu, List<LibraryEntry> library) {
        var currentProtocol =
                model.subject()
                        .map(subject -> subject.modelNameOrPath().replaceFirst(":.*$", ""))
                        .orElse("");
        var protocolsWithScenarios =
                library.stream().filter(each -> !each.scenarios().isEmpty()).toList();
        if (!protocolsWithScenarios.isEmpty()) {
            menu.getItems().add(new SeparatorMenuItem());
        }
        protocolsWithScenarios.stream()
                .filter(each -> each.name().equals(currentProtocol))
                .forEach(each -> menu.getItems().addAll(scenarioItems(each)));
        protocolsWithScenarios.stream()
                .filter(each -> !each.name().equals(currentProtocol))
                .forEach(each -> {
                    var submenu = new Menu(each.name());
                    submenu.getItems().addAll(scenarioItems(each));
                    menu.getItems().add(submenu);
                });
    }

    private List<MenuItem> scenarioItems(LibraryEntry protocol) {
        return protocol.scenarios().stream()
                .map(scenario ->
                        item(
                                scenario.title(),
                                () -> model.scenario().open(scenario.name(), scenario.text())))
                .toList();
    }

    private Button saveButton(Choosers choosers) {
        var button =
                Buttons.icon(
                        Feather.SAVE,
                        "Save all branches as a scenario",
                        () -> model.scenario().saveAs(choosers));
        button.setId("save-scenario");
        return button;
    }

    private static MenuButton menu(String text, Feather icon, String id) {
        var menu = new MenuButton(text, Icons.of(icon));
        menu.setId(id);
        menu.getStyleClass().addAll("small", "head-menu");
        menu.setMinWidth(USE_PREF_SIZE);
        return menu;
    }

    private static MenuItem disabledItem(String text) {
        var item = new MenuItem(text);
        item.setDisable(true);
        return item;
    }

    private static MenuItem item(String text, Runnable action) {
        var item = new MenuItem(text);
        // An underscore is part of a name, not a mnemonic.
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> action.run());
        return item;
    }
}
