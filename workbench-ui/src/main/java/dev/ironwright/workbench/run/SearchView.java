package dev.ironwright.workbench.run;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.CopyField;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.run.StatisticTiles.Statistic;
import dev.ironwright.workbench.theme.Palette;

import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.ArrayList;
import java.util.List;

/// The Search page: statistics, a progress chart, coverage and analysis tabs.
public final class SearchView extends VBox {

    private final List<Label> values = new ArrayList<>();
    private final SplitPane body = new SplitPane();
    private boolean chartCollapsed;

    /// @param extraTabs the analysis tabs that follow the Coverage tab
    public SearchView(RunViewModel model, ObservableValue<Palette> palette, Tab... extraTabs) {
        getStyleClass().add("search");
        var chart = new SearchChart(palette);
        var placeholder =
                new EmptyPane(
                        Feather.ACTIVITY,
                        "No search yet",
                        "Press F5 to run a search. This chart plots its state count,"
                                + " queue size and depth.");
        var top = new StackPane(chart, placeholder);
        top.setMinHeight(0);
        body.getItems().addAll(top, tabs(model, extraTabs));
        body.setOrientation(Orientation.VERTICAL);
        Panes.setInitialDividers(body, 0.5);
        VBox.setVgrow(body, Priority.ALWAYS);
        var command = new ReadOnlyStringWrapper("");
        getChildren().addAll(tiles(), commandLine(command), body);
        model.stateProperty()
                .subscribe(state -> {
                    show(StatisticTiles.of(state));
                    chart.show(model.history().points());
                    Panes.show(placeholder, state instanceof RunState.Idle);
                    command.set(state.subjectOfRun().map(Subject::command).orElse(""));
                    if (chartCollapsed && state.running()) {
                        chartCollapsed = false;
                        Panes.setInitialDividers(body, 0.5);
                    }
                });
    }

    /// Gives the chart's space to the tabs, until the user drags the divider or runs a search.
    public void collapseChart() {
        chartCollapsed = true;
        Panes.setInitialDividers(body, 0);
    }

    /// Takes the focus, which would otherwise go to the command field and select its text.
    public void focus() {
        requestFocus();
    }

    private static TabPane tabs(RunViewModel model, Tab... extraTabs) {
        var tabs = new TabPane(new Tab("Coverage", new CoverageView(model)));
        tabs.getTabs().addAll(extraTabs);
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabs.getStyleClass().addAll("state-tabs", "search-tabs");
        return tabs;
    }

    private static HBox commandLine(ReadOnlyStringWrapper command) {
        var field =
                CopyField.line(
                        command, "Runs the same check in a terminal, from the project folder.");
        HBox.setHgrow(field, Priority.ALWAYS);
        var line = new HBox(10, Panes.heading("Equivalent command"), field);
        line.setAlignment(Pos.CENTER_LEFT);
        line.getStyleClass().add("command-line");
        command.subscribe(text -> Panes.show(line, !text.isEmpty()));
        return line;
    }

    private HBox tiles() {
        var tiles = new HBox();
        tiles.getStyleClass().add("tiles");
        for (var statistic : StatisticTiles.of(new RunState.Idle())) {
            var name = new Label(statistic.name());
            name.getStyleClass().add("tile-name");
            var value = new Label(statistic.value());
            value.getStyleClass().add("tile-value");
            value.setMinWidth(USE_PREF_SIZE);
            values.add(value);
            var tile = new VBox(2, name, value);
            tile.getStyleClass().add("tile");
            tile.setPrefWidth(0);
            HBox.setHgrow(tile, Priority.ALWAYS);
            name.setTooltip(Buttons.tooltip(statistic.tooltip()));
            value.setTooltip(Buttons.tooltip(statistic.tooltip()));
            tiles.getChildren().add(tile);
        }
        return tiles;
    }

    private void show(List<Statistic> statistics) {
        for (int i = 0; i < statistics.size(); i++) {
            values.get(i).setText(statistics.get(i).value());
        }
    }
}
