package dev.ironwright.workbench.explore;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.platform.Shortcut;
import dev.ironwright.workbench.theme.Icons;

import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Slider;
import javafx.scene.layout.HBox;
import javafx.stage.Window;
import javafx.util.Duration;

import org.kordamp.ikonli.feather.Feather;

/// The controls that take steps automatically: play and pause, speed, "Deliver all" and "Run
/// until quiet".
final class PlaybackBar extends HBox {
    PlaybackBar(PlaybackViewModel viewModel, ObservableValue<Boolean> showsSpeed) {
        super(4);
        setAlignment(Pos.CENTER_LEFT);
        setMinWidth(USE_PREF_SIZE);
        var playingProperty = viewModel.playingProperty();
        var playButton =
                Buttons.iconButton(
                        Feather.PLAY,
                        Shortcut.PLAY.label("Play or pause"),
                        () -> playingProperty.set(!playingProperty.get()));
        playButton.setId("play");
        // The value is the binary logarithm of the steps per second.
        var speedSlider = new Slider(-1, 4, 1);
        speedSlider.setId("play-speed");
        speedSlider.setPrefWidth(70);
        showsSpeed.subscribe(isShown -> Panes.setShown(speedSlider, isShown));
        speedSlider.setBlockIncrement(1);
        speedSlider.getStyleClass().add(Styles.SMALL);
        speedSlider.setAccessibleText("Playback speed");
        Buttons.setHelpText(speedSlider, "Playback speed, from 0.5 to 16 steps per second");
        var tickTimeline =
                new Timeline(new KeyFrame(Duration.seconds(1), _ -> viewModel.playNextStep()));
        tickTimeline.setCycleCount(Animation.INDEFINITE);
        tickTimeline
                .rateProperty()
                .bind(speedSlider.valueProperty().map(it -> Math.pow(2, it.doubleValue())));
        playingProperty.subscribe(isPlaying -> {
            playButton.setGraphic(Icons.of(isPlaying ? Feather.PAUSE : Feather.PLAY));
            if (isPlaying) {
                tickTimeline.play();
            } else {
                tickTimeline.stop();
            }
        });
        sceneProperty()
                .flatMap(Scene::windowProperty)
                .flatMap(Window::showingProperty)
                .orElse(false)
                .subscribe(() -> playingProperty.set(false));
        getChildren()
                .setAll(
                        playButton,
                        speedSlider,
                        createButton(
                                "Deliver all",
                                "deliver-all",
                                Shortcut.DELIVER_ALL.label(
                                        "Deliver the packets that are in flight now"),
                                viewModel::deliverAllPackets),
                        createButton(
                                "Run until quiet",
                                "run-until-quiet",
                                Shortcut.RUN_UNTIL_QUIET.label(
                                        "Deliver packets and take automatic steps until none is"
                                                + " left"),
                                viewModel::runUntilQuiescent));
    }

    private static Button createButton(
            String text, String id, String tooltipText, Runnable action) {
        var button = new Button(text);
        button.setId(id);
        button.getStyleClass().add("head-button");
        button.setOnAction(_ -> action.run());
        Buttons.setHelpText(button, tooltipText);
        return button;
    }
}
