package dev.ironwright.workbench.explore;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.theme.Icons;

import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.geometry.Pos;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Slider;
import javafx.scene.layout.HBox;
import javafx.stage.Window;
import javafx.util.Duration;

import org.kordamp.ikonli.feather.Feather;

/// The controls that take steps automatically: play and pause, speed, "Deliver all" and "Run until quiet".
final class PlaybackBar extends HBox {
    PlaybackBar(PlaybackViewModel model) {
        super(4);
        setAlignment(Pos.CENTER_LEFT);
        setMinWidth(USE_PREF_SIZE);
        var playing = model.playingProperty();
        var play =
                Buttons.icon(
                        Feather.PLAY, "Play or pause (Ctrl+P)", () -> playing.set(!playing.get()));
        play.setId("play");
        // The value is the binary logarithm of the steps per second.
        var speed = new Slider(-1, 4, 1);
        speed.setId("play-speed");
        speed.setPrefWidth(70);
        speed.setBlockIncrement(1);
        speed.getStyleClass().add(Styles.SMALL);
        speed.setAccessibleText("Playback speed");
        Buttons.setHelp(speed, "Playback speed, from 0.5 to 16 steps per second");
        var clock = new Timeline(new KeyFrame(Duration.seconds(1), _ -> model.tick()));
        clock.setCycleCount(Animation.INDEFINITE);
        clock.rateProperty().bind(speed.valueProperty().map(it -> Math.pow(2, it.doubleValue())));
        playing.subscribe(isPlaying -> {
            play.setGraphic(Icons.of(isPlaying ? Feather.PAUSE : Feather.PLAY));
            if (isPlaying) {
                clock.play();
            } else {
                clock.stop();
            }
        });
        sceneProperty()
                .flatMap(Scene::windowProperty)
                .flatMap(Window::showingProperty)
                .orElse(false)
                .subscribe(() -> playing.set(false));
        getChildren()
                .setAll(
                        play,
                        speed,
                        button(
                                "Deliver all",
                                "deliver-all",
                                "Deliver the packets that are in flight now (Ctrl+D)",
                                model::deliverAll),
                        button(
                                "Run until quiet",
                                "run-until-quiet",
                                "Deliver packets and take automatic steps until none is left"
                                        + " (Ctrl+U)",
                                model::runUntilQuiet));
    }

    private static Button button(String text, String id, String tip, Runnable action) {
        var button = new Button(text);
        button.setId(id);
        button.getStyleClass().add("head-button");
        button.setOnAction(_ -> action.run());
        Buttons.setHelp(button, tip);
        return button;
    }
}
