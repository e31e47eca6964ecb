package dev.ironwright.workbench.cluster;

import dev.ironwright.workbench.cluster.ClusterViewModel.Phase;
import dev.ironwright.workbench.controls.Command;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Palette;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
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

/// The Cluster page, which shows the model's generated servers, their clients and their steps.
public final class ClusterView extends StackPane {

    private static final Duration POLL_INTERVAL = Duration.millis(500);

    private final ClusterViewModel model;

    /// @param exploreCommand starts a manual exploration at the selected step
    /// @param openTrace opens a trace
    /// @param buttons the buttons in the page's header
    public ClusterView(
            ClusterViewModel model,
            ObservableValue<Palette> palette,
            Command exploreCommand,
            Consumer<DisplayedTrace> openTrace,
            Button... buttons) {
        this.model = model;
        getStyleClass().add("cluster-page");
        var placeholder =
                new EmptyPane(
                        Feather.SERVER,
                        "No cluster is running",
                        "Press F10 to run the model as local servers. You can then"
                                + " stop a server, watch the others react, and explore from any"
                                + " step.");
        var servers = new SplitPane(new ServersView(model), new ClientsView(model));
        servers.setOrientation(Orientation.VERTICAL);
        servers.setDividerPositions(0.65);
        servers.setMinWidth(300);
        var steps = new StepsPane(model.steps(), palette, exploreCommand, openTrace);
        steps.setMinWidth(360);
        var split = new SplitPane(servers, steps);
        var body = new StackPane(split, placeholder);
        VBox.setVgrow(body, Priority.ALWAYS);
        getChildren().add(new VBox(header(buttons), progressBar(), problemLabel(), body));
        // Externally started servers cannot be controlled.
        model.serversProperty()
                .subscribe(current -> {
                    if (current.isEmpty()) {
                        split.getItems().remove(servers);
                    } else if (!split.getItems().contains(servers)) {
                        split.getItems().addFirst(servers);
                        split.setDividerPositions(0.38);
                    }
                });
        model.phaseProperty()
                .subscribe(phase -> {
                    Panes.show(placeholder, phase == Phase.NONE || phase == Phase.STARTING);
                    Panes.show(split, phase == Phase.RUNNING || phase == Phase.STOPPING);
                });
        var poller = new Timeline(new KeyFrame(POLL_INTERVAL, _ -> model.poll()));
        poller.setCycleCount(Animation.INDEFINITE);
        // A running animation keeps JavaFX busy even when hidden.
        Runnable playWhenNeeded =
                () -> {
                    if (isVisible() && model.phaseProperty().get() == Phase.RUNNING) {
                        poller.play();
                    } else {
                        poller.stop();
                    }
                };
        visibleProperty().subscribe(playWhenNeeded);
        model.phaseProperty().subscribe(playWhenNeeded);
        playWhenNeeded.run();
    }

    private HBox header(Button... buttons) {
        var title = Panes.heading("Cluster");
        model.titleProperty()
                .subscribe(
                        name -> title.setText(name.isEmpty() ? "Cluster" : "Cluster of " + name));
        var header = new HBox(title, Panes.spacer());
        header.getChildren().addAll(buttons);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        return header;
    }

    private HBox progressBar() {
        var spinner = new ProgressIndicator();
        spinner.setMaxSize(16, 16);
        var progressLabel = new Label();
        var line = new HBox(8, spinner, progressLabel);
        line.setAlignment(Pos.CENTER_LEFT);
        line.getStyleClass().add("claims-progress");
        model.phaseProperty()
                .subscribe(phase -> {
                    progressLabel.setText(
                            phase == Phase.STOPPING
                                    ? "Stopping the servers…"
                                    : "Generating, compiling and starting the servers…");
                    Panes.show(line, phase == Phase.STARTING || phase == Phase.STOPPING);
                });
        return line;
    }

    private Label problemLabel() {
        var problemLabel = new Label();
        problemLabel.setId("cluster-problem");
        problemLabel.setWrapText(true);
        problemLabel.setMinHeight(USE_PREF_SIZE);
        problemLabel.setMaxWidth(Double.MAX_VALUE);
        problemLabel.getStyleClass().add("claims-remark");
        problemLabel.textProperty().bind(model.problemProperty());
        model.problemProperty().subscribe(text -> Panes.show(problemLabel, !text.isEmpty()));
        return problemLabel;
    }
}
