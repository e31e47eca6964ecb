package dev.ironwright.workbench.cluster;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.services.ServerCluster.Server;
import dev.ironwright.workbench.theme.Icons;

import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;

import org.kordamp.ikonli.feather.Feather;
import org.kordamp.ikonli.javafx.FontIcon;

import java.util.function.Consumer;

/// Shows one server's status and its start or stop button. The row is updated in place so that
/// a refresh cannot swallow a click.
final class ServerRow extends HBox {

    private final FontIcon statusIcon = Icons.of(Feather.CIRCLE);
    private final Label memory = new Label();
    private final ToggleButton name;
    private final Button toggle;
    private Server server;

    ServerRow(Server server, ToggleGroup selection, Consumer<Server> onToggle) {
        this.server = server;
        name = new ToggleButton(server.name(), statusIcon);
        name.setId("show-" + server.name());
        name.setMnemonicParsing(false);
        name.setTooltip(Buttons.tooltip("Show this server's state"));
        name.setToggleGroup(selection);
        name.setUserData(server.name());
        name.getStyleClass().addAll(Styles.FLAT, "server-name");
        toggle = Buttons.labelled(Feather.SQUARE, "Stop", "Kill or restart this server", () -> {});
        toggle.setId("toggle-" + server.name());
        toggle.setOnAction(_ -> {
            toggle.setDisable(true);
            onToggle.accept(this.server);
        });
        memory.getStyleClass().add("badge-quiet");
        setAlignment(Pos.CENTER_LEFT);
        getStyleClass().add("server-row");
        getChildren().addAll(name, memory, Panes.spacer(), toggle);
        show(server);
    }

    /// Brings the row up to date.
    void show(Server newStatus) {
        if (newStatus.running() != server.running()) {
            toggle.setDisable(false);
        }
        server = newStatus;
        statusIcon
                .getStyleClass()
                .setAll("ikonli-font-icon", newStatus.running() ? "icon-good" : "icon-bad");
        boolean isStarting = newStatus.running() && !newStatus.responsive();
        memory.setText(
                !newStatus.running()
                        ? "stopped"
                        : isStarting
                                ? "starting"
                                : newStatus.megabytes() == 0 ? "" : newStatus.megabytes() + " MB");
        name.setAccessibleText(
                newStatus.name() + ", " + (newStatus.running() ? "running" : "stopped"));
        toggle.setText(newStatus.running() ? "Stop" : "Start");
        toggle.setAccessibleText(toggle.getText() + " " + newStatus.name());
        ((FontIcon) toggle.getGraphic())
                .setIconCode(newStatus.running() ? Feather.SQUARE : Feather.PLAY);
    }
}
