package dev.ironwright.workbench.cluster;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.services.ServerCluster.ServerStatus;
import dev.ironwright.workbench.theme.Icons;

import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

import java.util.function.Consumer;

/// Shows one server's status, its picture, and its start or stop button. The card is updated in
/// place so that a refresh cannot swallow a click.
final class ServerCard extends VBox {

    private final Label leaderLabel = new Label("LEADER");

    private final FontIcon statusIcon = Icons.of(Feather.CIRCLE);
    private final Label summaryLabel = new Label();
    private final ToggleButton nameButton;
    private final Button startStopButton;
    private ServerStatus server;

    ServerCard(
            ServerStatus server, ToggleGroup selectionGroup, Consumer<ServerStatus> onStartOrStop) {
        this.server = server;
        nameButton = new ToggleButton(server.name(), statusIcon);
        nameButton.setId("show-" + server.name());
        nameButton.setMnemonicParsing(false);
        nameButton.setTooltip(Buttons.createTooltip("Show this server's state"));
        nameButton.setToggleGroup(selectionGroup);
        nameButton.setUserData(server.name());
        nameButton.getStyleClass().addAll(Styles.FLAT, "server-name");
        startStopButton =
                Buttons.labelledButton(
                        Feather.POWER, "Stop", "Kill or restart this server", () -> {});
        startStopButton.setId("toggle-" + server.name());
        startStopButton.setOnAction(_ -> {
            startStopButton.setDisable(true);
            onStartOrStop.accept(this.server);
        });
        summaryLabel.getStyleClass().add("badge-quiet");
        nameButton.setMinWidth(USE_PREF_SIZE);
        startStopButton.setMinWidth(USE_PREF_SIZE);
        leaderLabel.setId("leader-" + server.name());
        leaderLabel.getStyleClass().add("server-leader");
        leaderLabel.setMinWidth(USE_PREF_SIZE);
        var header =
                new HBox(nameButton, leaderLabel, summaryLabel, Panes.spacer(), startStopButton);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("server-row");
        getStyleClass().add("host-card");
        setOnMouseClicked(_ -> nameButton.setSelected(true));
        getChildren().addAll(header, new Region());
        showStatus(server);
    }

    void showPicture(Region picture) {
        picture.getStyleClass().add("host-picture");
        getChildren().set(1, picture);
    }

    private static String summary(ServerStatus status) {
        if (!status.isRunning()) {
            return "stopped";
        }
        if (!status.isResponsive()) {
            return "starting";
        }
        return status.problem().isEmpty() && status.residentMegabytes() > 0
                ? status.residentMegabytes() + " MB"
                : status.problem();
    }

    /// Brings the card up to date.
    void showStatus(ServerStatus newStatus) {
        if (newStatus.isRunning() != server.isRunning()) {
            startStopButton.setDisable(false);
        }
        server = newStatus;
        Panes.setShown(leaderLabel, newStatus.isLeader());
        pseudoClassStateChanged(PseudoClass.getPseudoClass("stopped"), !newStatus.isRunning());
        pseudoClassStateChanged(PseudoClass.getPseudoClass("leader"), newStatus.isLeader());
        boolean isServing = newStatus.isRunning() && newStatus.problem().isEmpty();
        statusIcon.getStyleClass().setAll("ikonli-font-icon", isServing ? "icon-good" : "icon-bad");
        summaryLabel.setText(summary(newStatus));
        nameButton.setAccessibleText(
                newStatus.name()
                        + ", "
                        + (newStatus.isRunning() ? "running" : "stopped")
                        + (newStatus.isLeader() ? ", leader" : ""));
        startStopButton.setText(newStatus.isRunning() ? "Stop" : "Start");
        startStopButton.setAccessibleText(startStopButton.getText() + " " + newStatus.name());
        ((FontIcon) startStopButton.getGraphic())
                .setIconCode(newStatus.isRunning() ? Feather.POWER : Feather.PLAY);
    }
}
