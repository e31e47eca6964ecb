package dev.ironwright.workbench.explore;

import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.tree.Explorations;
import dev.ironwright.workbench.services.Choosers;
import dev.ironwright.workbench.services.Exploration.Aim;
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

    private static final int MOST_STARTS = 200;

    /// Below this width, the menus show only their icons.
    private static final double WIDE = 1400;

    /// A fixed width keeps the buttons in place while the state number grows.
    private static final double PLACE_WIDTH = 118;

    private final ExploreViewModel model;
    private final Label name = Panes.heading("");
    private final Label place = new Label();
    private final MenuButton starts = new MenuButton("Initial state");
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
        explorations = explorations();
        restart.setId("explore-restart");
        back.setId("explore-back");
        forward.setId("explore-forward");
        name.setMinWidth(0);
        place.getStyleClass().add("badge-quiet");
        place.setMinWidth(USE_PREF_SIZE);
        place.setPrefWidth(PLACE_WIDTH);
        starts.getStyleClass().add("small");
        starts.setOnShowing(_ -> offerStarts());
        getChildren()
                .addAll(
                        name,
                        restart,
                        back,
                        forward,
                        undo,
                        redo,
                        place,
                        explorations,
                        starts,
                        Panes.spacer(),
                        new PlaybackBar(model.playback()),
                        Panes.spacer(),
                        searchesAndScenarios(context.onward(), scenarios(choosers, library)),
                        saveButton(choosers),
                        Buttons.icon(
                                Feather.ROTATE_CCW,
                                "Restart with the current model and bounds",
                                context.begin()));
        model.movesProperty().subscribe(_ -> tell());
        model.initialProperty().subscribe(states -> Panes.show(starts, states.size() > 1));
        tell();
    }

    private HBox searchesAndScenarios(Command search, MenuButton scenarios) {
        var ways = ways();
        var onward = onward(search);
        Runnable hold =
                () -> {
                    boolean searches = !model.isHeld() && !model.presentingProperty().get();
                    Panes.show(ways, searches);
                    Panes.show(onward, searches);
                };
        model.presentingProperty().subscribe((_, _) -> hold.run());
        model.huntingProperty().subscribe(_ -> hold.run());
        model.scenario().questions().openedProperty().subscribe(_ -> hold.run());
        widthProperty()
                .subscribe(width -> {
                    var display =
                            width.doubleValue() < WIDE
                                    ? ContentDisplay.GRAPHIC_ONLY
                                    : ContentDisplay.LEFT;
                    ways.setContentDisplay(display);
                    scenarios.setContentDisplay(display);
                });
        var group = new HBox(4, onward, ways, scenarios);
        group.setAlignment(Pos.CENTER_LEFT);
        return group;
    }

    private void tell() {
        var visits = model.visits();
        name.setText(model.subject().map(subject -> subject.name()).orElse(""));
        place.setText(
                visits.map(now ->
                                "State %d of %d"
                                        .formatted(
                                                TraceTree.number(now.current().depth()),
                                                now.path().size()))
                        .orElse(""));
        boolean first = visits.filter(now -> now.current().parent().isPresent()).isEmpty();
        restart.setDisable(first);
        back.setDisable(first);
        undo.setDisable(!model.explorations().canUndo());
        redo.setDisable(!model.explorations().canRedo());
        Panes.show(explorations, model.explorations().all().size() > 1);
        forward.setDisable(visits.filter(now -> now.current().recent().isPresent()).isEmpty());
    }

    private MenuButton explorations() {
        var menu = menu("", Feather.LAYERS, "explorations");
        menu.setTooltip(Buttons.tooltip("Switch to another exploration"));
        menu.getItems().add(none(""));
        menu.setOnShowing(_ ->
                menu.getItems()
                        .setAll(
                                model.explorations().all().stream()
                                        .map(each -> item(words(each), () -> model.stand(each)))
                                        .toList()));
        return menu;
    }

    private String words(Explorations.Place place) {
        var tree = place.session().visits();
        var here = model.visits().filter(tree::equals).isPresent();
        var title = here ? model.scenario().titleProperty().get() : model.scenario().titleOf(tree);
        return "%s%s: %,d visited%s"
                .formatted(
                        place.session().subject().name(),
                        title.isBlank() ? "" : ", " + title,
                        tree.count(),
                        here ? " (shown)" : "");
    }

    private void offerStarts() {
        var states = model.initialProperty().get();
        var lines = InitialStateLabels.lines(states.stream().limit(MOST_STARTS).toList());
        starts.getItems().clear();
        for (int i = 0; i < lines.size(); i++) {
            int chosen = i;
            starts.getItems().add(item(lines.get(i), () -> model.restart(chosen)));
        }
        if (states.size() > MOST_STARTS) {
            var more = new MenuItem("and %,d more".formatted(states.size() - MOST_STARTS));
            more.setDisable(true);
            starts.getItems().add(more);
        }
    }

    private static Button onward(Command search) {
        var button = search.button();
        button.setGraphic(null);
        button.getStyleClass().add("head-button");
        button.setId("search-from-here");
        return button;
    }

    private MenuButton ways() {
        var menu = menu("Shortest path to…", Feather.FAST_FORWARD, "ways");
        menu.setTooltip(
                Buttons.tooltip("Find the shortest path from this state to a goal or violation"));
        menu.setOnShowing(_ -> menu.getItems().setAll(aims()));
        // A menu without entries does not open, and so would never be filled.
        menu.getItems().add(none(""));
        return menu;
    }

    private List<MenuItem> aims() {
        var aims = model.way().aims();
        if (aims.isEmpty()) {
            return List.of(none("The model has neither goals nor claims"));
        }
        return FilteredItems.of(
                aims.stream().map(aim -> item(words(aim), () -> model.way().seek(aim))).toList());
    }

    private static String words(Aim aim) {
        return switch (aim) {
            case Aim.Goal(var goal) -> "the goal " + goal;
            case Aim.Failure(var claim) -> "a violation of " + claim;
            case Aim.AnyFailure _ -> "a violation of any claim";
        };
    }

    private MenuButton scenarios(Choosers choosers, ObservableValue<List<LibraryEntry>> library) {
        var menu = menu("Scenarios", Feather.BOOK_OPEN, "scenarios");
        menu.setTooltip(Buttons.tooltip("Open a scenario and explore from any of its steps"));
        menu.getItems().add(none(""));
        menu.setOnShowing(_ -> {
            menu.getItems()
                    .setAll(
                            item(
                                    "Open a file…",
                                    () -> choosers.scenario().ifPresent(model.scenario()::open)));
            offer(menu, library.getValue());
        });
        return menu;
    }

    /// Those of the protocol that is explored, then the others, a menu for each protocol.
    private void offer(MenuButton menu, List<LibraryEntry> library) {
        var mine =
                model.subject().map(subject -> subject.spec().replaceFirst(":.*$", "")).orElse("");
        var told = library.stream().filter(each -> !each.tales().isEmpty()).toList();
        if (!told.isEmpty()) {
            menu.getItems().add(new SeparatorMenuItem());
        }
        told.stream()
                .filter(each -> each.name().equals(mine))
                .forEach(each -> menu.getItems().addAll(tales(each)));
        told.stream()
                .filter(each -> !each.name().equals(mine))
                .forEach(each -> {
                    var others = new Menu(each.name());
                    others.getItems().addAll(tales(each));
                    menu.getItems().add(others);
                });
    }

    private List<MenuItem> tales(LibraryEntry protocol) {
        return protocol.tales().stream()
                .map(tale ->
                        item(tale.title(), () -> model.scenario().open(tale.name(), tale.text())))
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

    private static MenuItem none(String text) {
        var item = new MenuItem(text);
        item.setDisable(true);
        return item;
    }

    private static MenuItem item(String text, Runnable action) {
        var item = new MenuItem(text);
        // What looks like a mnemonic is part of a name.
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> action.run());
        return item;
    }
}
