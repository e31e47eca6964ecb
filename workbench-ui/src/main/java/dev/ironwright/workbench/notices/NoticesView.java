package dev.ironwright.workbench.notices;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.CopyField;
import dev.ironwright.workbench.notices.NoticesViewModel.Kind;
import dev.ironwright.workbench.notices.NoticesViewModel.Notice;
import dev.ironwright.workbench.theme.Icons;

import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.beans.binding.BooleanExpression;
import javafx.collections.ListChangeListener;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

import org.kordamp.ikonli.feather.Feather;

import java.time.Duration;

/// Displays dismissible notifications. They float above the page, so that nothing moves under
/// the mouse when one appears or expires.
public final class NoticesView extends VBox {

    private static final int TICK_MILLIS = 250;
    private static final double MAX_WIDTH = 560;
    private static final double MAX_TEXT_HEIGHT = 110;

    private final NoticesViewModel model;
    private final Timeline expiryTimer = new Timeline();

    public NoticesView(NoticesViewModel model) {
        this.model = model;
        getStyleClass().add("notices");
        setMaxSize(MAX_WIDTH, USE_PREF_SIZE);
        setPickOnBounds(false);
        expiryTimer
                .getKeyFrames()
                .add(
                        new KeyFrame(
                                javafx.util.Duration.millis(TICK_MILLIS),
                                _ -> model.elapse(Duration.ofMillis(TICK_MILLIS))));
        expiryTimer.setCycleCount(Animation.INDEFINITE);
        // Notices wait while the user points at them, answers a question or is in another window.
        var windowActive =
                sceneProperty().flatMap(Scene::windowProperty).flatMap(Window::focusedProperty);
        model.pausedProperty()
                .bind(
                        BooleanExpression.booleanExpression(windowActive.orElse(false))
                                .not()
                                .or(hoverProperty())
                                .or(disabledProperty()));
        model.pausedProperty().subscribe(_ -> updateClock());
        model.notices().addListener((ListChangeListener<Notice>) _ -> show());
        show();
    }

    private void show() {
        getChildren().setAll(model.notices().stream().map(this::line).toList());
        updateClock();
    }

    /// Runs the expiry timer only while a notice can expire, because a running timer keeps
    /// JavaFX busy.
    private void updateClock() {
        if (!model.pausedProperty().get()
                && model.notices().stream().anyMatch(it -> it.kind() == Kind.INFORMATION)) {
            expiryTimer.play();
        } else {
            expiryTimer.stop();
        }
    }

    private Node line(Notice notice) {
        var text = new Label(notice.text());
        text.setWrapText(true);
        text.setMaxSize(Double.MAX_VALUE, MAX_TEXT_HEIGHT);
        HBox.setHgrow(text, Priority.ALWAYS);
        var isError = notice.kind() == Kind.ERROR;
        var line = new HBox(10, Icons.of(isError ? Feather.ALERT_TRIANGLE : Feather.INFO), text);
        line.setAlignment(Pos.CENTER_LEFT);
        line.getStyleClass().addAll("notice", isError ? "notice-fault" : "notice-information");
        if (!notice.details().isEmpty()) {
            line.getChildren()
                    .add(Buttons.link("Copy details", () -> CopyField.copy(notice.details())));
        }
        line.getChildren().add(Buttons.icon(Feather.X, "Dismiss", () -> model.dismiss(notice)));
        return line;
    }
}
