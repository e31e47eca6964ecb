package dev.ironwright.workbench.notices;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.CopyableTextField;
import dev.ironwright.workbench.notices.NoticesViewModel.Notice;
import dev.ironwright.workbench.notices.NoticesViewModel.NoticeKind;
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

/// Displays the newest notification; earlier ones wait behind it. It floats above the page, so
/// that nothing moves under the mouse when it appears or expires.
public final class NoticesView extends VBox {

    private static final int TICK_MILLIS = 250;
    private static final double MAX_WIDTH = 560;
    private static final double MAX_TEXT_HEIGHT = 110;

    private final NoticesViewModel viewModel;
    private final Timeline expiryTimer = new Timeline();

    public NoticesView(NoticesViewModel viewModel) {
        this.viewModel = viewModel;
        getStyleClass().add("notices");
        setMaxSize(MAX_WIDTH, USE_PREF_SIZE);
        setPickOnBounds(false);
        expiryTimer
                .getKeyFrames()
                .add(
                        new KeyFrame(
                                javafx.util.Duration.millis(TICK_MILLIS),
                                _ -> viewModel.ageNotices(Duration.ofMillis(TICK_MILLIS))));
        expiryTimer.setCycleCount(Animation.INDEFINITE);
        // Notices wait while the user points at them, answers a question or is in another window.
        var windowActive =
                sceneProperty().flatMap(Scene::windowProperty).flatMap(Window::focusedProperty);
        viewModel
                .expiryPausedProperty()
                .bind(
                        BooleanExpression.booleanExpression(windowActive.orElse(false))
                                .not()
                                .or(hoverProperty())
                                .or(disabledProperty()));
        viewModel.expiryPausedProperty().subscribe(_ -> updateExpiryTimer());
        viewModel.notices().addListener((ListChangeListener<Notice>) _ -> showNotices());
        showNotices();
    }

    private void showNotices() {
        getChildren()
                .setAll(viewModel.notices().stream().limit(1).map(this::createNoticeRow).toList());
        updateExpiryTimer();
    }

    /// Starts the timer that removes expired notifications, or stops it if none can currently
    /// expire. A running timer would keep JavaFX busy.
    private void updateExpiryTimer() {
        if (!viewModel.expiryPausedProperty().get()
                && viewModel.notices().stream()
                        .limit(1)
                        .anyMatch(it -> it.kind() == NoticeKind.INFORMATION)) {
            expiryTimer.play();
        } else {
            expiryTimer.stop();
        }
    }

    private Node createNoticeRow(Notice notice) {
        var textLabel = new Label(notice.text());
        textLabel.setWrapText(true);
        textLabel.setMaxSize(Double.MAX_VALUE, MAX_TEXT_HEIGHT);
        HBox.setHgrow(textLabel, Priority.ALWAYS);
        var isError = notice.kind() == NoticeKind.ERROR;
        var row =
                new HBox(10, Icons.of(isError ? Feather.ALERT_TRIANGLE : Feather.INFO), textLabel);
        row.setAlignment(Pos.CENTER_LEFT);
        row.getStyleClass().addAll("notice", isError ? "notice-fault" : "notice-information");
        if (!notice.stackTrace().isEmpty()) {
            row.getChildren()
                    .add(
                            Buttons.linkButton(
                                    "Copy details",
                                    () -> CopyableTextField.copyToClipboard(notice.stackTrace())));
        }
        int waitingCount = viewModel.notices().size() - 1;
        if (waitingCount > 0) {
            row.getChildren()
                    .add(
                            Buttons.linkButton(
                                    waitingCount + " more", () -> viewModel.dismiss(notice)));
        }
        row.getChildren()
                .add(Buttons.iconButton(Feather.X, "Dismiss", () -> viewModel.dismiss(notice)));
        return row;
    }
}
