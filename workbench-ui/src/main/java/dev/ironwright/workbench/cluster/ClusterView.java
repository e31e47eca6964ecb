package dev.ironwright.workbench.cluster;

import dev.ironwright.workbench.cluster.ClusterViewModel.Phase;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressIndicator;
import javafx.scene.control.SplitPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import javafx.util.Duration;

import org.kordamp.ikonli.feather.Feather;

import java.util.function.Consumer;

/// Shows the model's generated servers, their clients and their steps.
public final class ClusterView extends StackPane {

    private static final Duration POLL_INTERVAL = Duration.millis(500);

    private final ClusterViewModel model;

    /// @param exploreCommand starts a manual exploration at the selected step
    /// @param openTrace opens a trace
    public ClusterView(
            ClusterViewModel model,
            ObservableValue<Palette> palette,
            Command exploreCommand,
            Consumer<DisplayedTrace> openTrace) {
        this.model = model;
        getStyleClass().add("cluster-page");
        var placeholder =
                new PlaceholderPane(
                        Feather.SERVER,
                        "No cluster is running",
                        "Press F10 to run the model as local servers. You can then"
                                + " stop a server, watch the others react, and explore from any"
                                + " step.");
        var serversPane = new ServersView(model, palette);
        serversPane.setMinWidth(300);
        var stepsPane = new StepsPane(model.stepsViewModel(), palette, exploreCommand, openTrace);
        stepsPane.setMinWidth(360);
        var splitPane = new SplitPane(serversPane, stepsPane);
        var body = new StackPane(splitPane, placeholder);
        VBox.setVgrow(body, Priority.ALWAYS);
        getChildren().add(new VBox(createProgressRow(), createErrorLabel(), body));

        // Externally started servers cannot be controlled.
        model.serversProperty()
                .subscribe(currentServers -> {
                    if (currentServers.isEmpty()) {
                        splitPane.getItems().remove(serversPane);
                    } else if (!splitPane.getItems().contains(serversPane)) {
                        splitPane.getItems().addFirst(serversPane);
                        splitPane.setDividerPositions(0.38);
                    }
                });
        model.phaseProperty()
                .subscribe(phase -> {
                    Panes.setShown(placeholder, phase == Phase.NONE || phase == Phase.STARTING);
                    Panes.setShown(splitPane, phase == Phase.RUNNING || phase == Phase.STOPPING);
                });
        var pollTimeline = new Timeline(new KeyFrame(POLL_INTERVAL, _ -> model.pollServers()));
        pollTimeline.setCycleCount(Animation.INDEFINITE);
        // A running animation keeps JavaFX busy even when hidden.
        Runnable updatePolling =
                () -> {
                    if (isVisible() && model.phaseProperty().get() == Phase.RUNNING) {
                        pollTimeline.play();
                    } else {
                        pollTimeline.stop();
                    }
                };
        visibleProperty().subscribe(updatePolling);
        model.phaseProperty().subscribe(updatePolling);
        updatePolling.run();
    }

    private HBox createProgressRow() {
        var spinner = new ProgressIndicator();
        spinner.setMaxSize(16, 16);
        var progressLabel = new Label();
        var progressRow = new HBox(8, spinner, progressLabel);
        progressRow.setAlignment(Pos.CENTER_LEFT);
        progressRow.getStyleClass().add("claims-progress");
        model.phaseProperty()
                .subscribe(phase -> {
                    progressLabel.setText(
                            phase == Phase.STOPPING
                                    ? "Stopping the servers…"
                                    : "Generating, compiling and starting the servers…");
                    Panes.setShown(progressRow, phase == Phase.STARTING || phase == Phase.STOPPING);
                });
        return progressRow;
    }

    private Label createErrorLabel() {
        var errorLabel = new Label();
        errorLabel.setId("cluster-problem");
        errorLabel.setWrapText(true);
        errorLabel.setMinHeight(USE_PREF_SIZE);
        errorLabel.setMaxWidth(Double.MAX_VALUE);
        errorLabel.getStyleClass().add("claims-remark");
        errorLabel.textProperty().bind(model.startupErrorProperty());
        model.startupErrorProperty().subscribe(text -> Panes.setShown(errorLabel, !text.isEmpty()));
        return errorLabel;
    }
}
