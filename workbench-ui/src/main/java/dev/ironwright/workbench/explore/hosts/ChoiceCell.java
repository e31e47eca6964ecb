package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Icons;

import javafx.beans.binding.Bindings;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;

import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.feather.Feather;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Renders one row of the Explore page's action list.
final class ChoiceCell extends ListCell<Choice> {

    /// An action name shorter than this is never truncated.
    private static final int MAX_UNTRUNCATED_LENGTH = 28;

    /// The padding of a cell and the width of the scroll bar.
    private static final int REASON_MARGIN = 44;

    private static final PseudoClass HEADER = PseudoClass.getPseudoClass("head");
    private static final PseudoClass DISABLED = PseudoClass.getPseudoClass("refused");

    ChoiceCell(ChoicesViewModel model) {
        setPrefWidth(0);
        // Dim the outdated rows while the next state's actions load.
        model.statusProperty()
                .subscribe(status ->
                        setOpacity(status == ChoicesViewModel.LoadStatus.WAITING ? 0.85 : 1));
    }

    @Override
    protected void updateItem(@Nullable Choice choice, boolean empty) {
        super.updateItem(choice, empty);
        setText(null);
        var item = empty ? null : choice;
        setGraphic(item == null ? null : graphic(item));
        setTooltip(
                item == null || tooltipText(item).isEmpty()
                        ? null
                        : Buttons.tooltip(tooltipText(item)));
        pseudoClassStateChanged(HEADER, item instanceof Choice.Header);
        pseudoClassStateChanged(DISABLED, item instanceof Choice.DisabledAction);
    }

    private Node graphic(Choice choice) {
        return switch (choice) {
            case Choice.Header(var name, var role, var enabled) -> header(name, role, enabled);
            case Choice.Step step -> stepRow(step);
            case Choice.DisabledAction(var _, var title, var packets, var reason) ->
                    new VBox(disabledRow(title, packets), reasonText(reason));
        };
    }

    private static Node header(String name, int role, int enabled) {
        var label = label(name, "step-host");
        if (role >= 0) {
            label.getStyleClass().add("lane-" + Math.floorMod(role, 6));
        }
        var count = label(enabled == 0 ? "" : String.valueOf(enabled), "badge-quiet");
        var line = new HBox(8, label, Panes.spacer(), count);
        line.setAlignment(Pos.CENTER_LEFT);
        return line;
    }

    private static Node stepRow(Choice.Step step) {
        var texts = new VBox(1, label(step.title(), "step-title"));
        step.detail().lines().forEach(line -> texts.getChildren().add(label(line, "step-detail")));
        if (step.ambiguous() || step.detail().isEmpty()) {
            texts.getChildren().add(label(step.effect(), "step-effect"));
        }
        if (step.marker() == Choice.Marker.LEAVES_BOUNDS) {
            texts.getChildren().add(label("leaves the checked bounds", "step-beyond"));
        }
        texts.setMinWidth(0);
        HBox.setHgrow(texts, Priority.ALWAYS);
        var line = new HBox(6, texts);
        if (step.marker() == Choice.Marker.VISITED) {
            var visitedIcon = new HBox(Icons.of(Feather.CHECK, "visited-sign"));
            visitedIcon.setMinWidth(USE_PREF_SIZE);
            line.getChildren().add(visitedIcon);
        }
        return line;
    }

    private Text reasonText(String reason) {
        var text = new Text(reason);
        text.getStyleClass().add("step-reason");
        text.wrappingWidthProperty()
                .bind(
                        Bindings.max(
                                REASON_MARGIN,
                                getListView().widthProperty().subtract(REASON_MARGIN)));
        return text;
    }

    private static Node disabledRow(String title, String packets) {
        var name = label(title, "step-title");
        name.setMinWidth(title.length() < MAX_UNTRUNCATED_LENGTH ? USE_PREF_SIZE : 0);
        var line = new HBox(8, name);
        if (!packets.isEmpty()) {
            line.getChildren().add(label(packets, "step-detail"));
        }
        line.setAlignment(Pos.BASELINE_LEFT);
        line.setMinWidth(0);
        return line;
    }

    private static String tooltipText(Choice choice) {
        return switch (choice) {
            case Choice.Header _ -> "";
            case Choice.Step step ->
                    Stream.of(
                                    step.title(),
                                    step.detail(),
                                    step.effect(),
                                    step.marker() == Choice.Marker.VISITED
                                            ? "Already explored."
                                            : "")
                            .filter(text -> !text.isEmpty())
                            .collect(Collectors.joining("\n"));
            case Choice.DisabledAction(var _, var title, var packets, var reason) ->
                    Stream.of(title + " is disabled: " + reason, packets)
                            .filter(text -> !text.isEmpty())
                            .collect(Collectors.joining("\n"));
        };
    }

    private static Label label(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
