package dev.ironwright.workbench.run;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.CopyableTextField;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;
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

    private final List<Label> statisticValueLabels = new ArrayList<>();
    private final SplitPane bodySplit = new SplitPane();
    private boolean chartCollapsed;

    /// @param extraTabs the analysis tabs that follow the Coverage tab
    public SearchView(
            RunViewModel runViewModel, ObservableValue<Palette> palette, Tab... extraTabs) {
        getStyleClass().add("search");
        var chart = new SearchChart(palette);
        var placeholder =
                new PlaceholderPane(
                        Feather.ACTIVITY,
                        "No search yet",
                        "Press F5 to check the model. This chart plots the state count,"
                                + " queue size and depth. A long search includes a random"
                                + " search for deep bugs and stalls.");
        var chartPane = new StackPane(chart, placeholder);
        chartPane.setMinHeight(0);
        bodySplit.getItems().addAll(chartPane, createTabs(runViewModel, extraTabs));
        bodySplit.setOrientation(Orientation.VERTICAL);
        Panes.setInitialDividers(bodySplit, 0.5);
        VBox.setVgrow(bodySplit, Priority.ALWAYS);
        var commandLine = new ReadOnlyStringWrapper("");
        getChildren().addAll(createStatisticTiles(), createCommandLineRow(commandLine), bodySplit);
        runViewModel
                .stateProperty()
                .subscribe(runState -> {
                    showStatistics(StatisticTiles.of(runState));
                    chart.showSamples(runViewModel.searchHistory().samples());
                    Panes.setShown(placeholder, runState instanceof RunState.Idle);
                    commandLine.set(
                            runState instanceof RunState.Restored(var summary)
                                    ? summary.commandLine()
                                    : runState.searchedModel()
                                            .map(ConfiguredModel::commandLine)
                                            .orElse(""));
                    if (chartCollapsed && runState.isRunning()) {
                        chartCollapsed = false;
                        Panes.setInitialDividers(bodySplit, 0.5);
                    }
                });
    }

    /// Gives the chart's space to the tabs, until the user drags the divider or runs a search.
    public void collapseChart() {
        chartCollapsed = true;
        Panes.setInitialDividers(bodySplit, 0);
    }

    /// Takes the focus, which would otherwise go to the command field and select its text.
    public void takeFocus() {
        requestFocus();
    }

    private static TabPane createTabs(RunViewModel runViewModel, Tab... extraTabs) {
        var tabPane = new TabPane(new Tab("Coverage", new CoverageView(runViewModel)));
        tabPane.getTabs().addAll(extraTabs);
        tabPane.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabPane.getStyleClass().addAll("state-tabs", "search-tabs");
        return tabPane;
    }

    private static HBox createCommandLineRow(ReadOnlyStringWrapper commandLine) {
        var commandField =
                CopyableTextField.singleLine(
                        commandLine, "Runs the same check in a terminal, from the project folder.");
        HBox.setHgrow(commandField, Priority.ALWAYS);
        var row = new HBox(10, Panes.headingLabel("Equivalent command"), commandField);
        row.setAlignment(Pos.CENTER_LEFT);
        row.getStyleClass().add("command-line");
        commandLine.subscribe(text -> Panes.setShown(row, !text.isEmpty()));
        return row;
    }

    private HBox createStatisticTiles() {
        var tileRow = new HBox();
        tileRow.getStyleClass().add("tiles");
        for (var statistic : StatisticTiles.of(new RunState.Idle())) {
            var nameLabel = new Label(statistic.name());
            nameLabel.getStyleClass().add("tile-name");
            var valueLabel = new Label(statistic.formattedValue());
            valueLabel.getStyleClass().add("tile-value");
            valueLabel.setMinWidth(USE_PREF_SIZE);
            statisticValueLabels.add(valueLabel);
            var tile = new VBox(2, nameLabel, valueLabel);
            tile.getStyleClass().add("tile");
            tile.setPrefWidth(0);
            HBox.setHgrow(tile, Priority.ALWAYS);
            nameLabel.setTooltip(Buttons.createTooltip(statistic.tooltip()));
            valueLabel.setTooltip(Buttons.createTooltip(statistic.tooltip()));
            tileRow.getChildren().add(tile);
        }
        return tileRow;
    }

    private void showStatistics(List<Statistic> statistics) {
        for (int i = 0; i < statistics.size(); i++) {
            statisticValueLabels.get(i).setText(statistics.get(i).formattedValue());
        }
    }
}
