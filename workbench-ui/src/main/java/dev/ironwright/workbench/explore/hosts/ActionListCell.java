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
final class ActionListCell extends ListCell<ActionListRow> {

    /// An action name shorter than this is never truncated.
    private static final int MAX_UNTRUNCATED_LENGTH = 28;

    /// The padding of a cell and the width of the scroll bar.
    private static final int REASON_TEXT_MARGIN = 44;

    private static final PseudoClass HEADER_PSEUDO_CLASS = PseudoClass.getPseudoClass("head");
    private static final PseudoClass DISABLED_PSEUDO_CLASS = PseudoClass.getPseudoClass("refused");

    ActionListCell() {
        setPrefWidth(0);
        Buttons.showHelpOnHover(this);
    }

    @Override
    protected void updateItem(@Nullable ActionListRow actionRow, boolean isEmpty) {
        super.updateItem(actionRow, isEmpty);
        setText(null);
        var shownRow = isEmpty ? null : actionRow;
        setGraphic(shownRow == null ? null : createGraphic(shownRow));
        var helpText = shownRow == null ? "" : tooltipText(shownRow);
        setAccessibleHelp(helpText.isEmpty() ? null : helpText);
        pseudoClassStateChanged(HEADER_PSEUDO_CLASS, shownRow instanceof ActionListRow.GroupHeader);
        pseudoClassStateChanged(
                DISABLED_PSEUDO_CLASS, shownRow instanceof ActionListRow.DisabledAction);
    }

    private Node createGraphic(ActionListRow actionRow) {
        return switch (actionRow) {
            case ActionListRow.GroupHeader(var groupName, var roleIndex, var enabledCount) ->
                    headerRow(groupName, roleIndex, enabledCount);
            case ActionListRow.StepEntry step -> stepRow(step);
            case ActionListRow.DisabledAction(
                            var _,
                            var title,
                            var rejectedPacketsText,
                            var disabledReason) ->
                    new VBox(disabledRow(title, rejectedPacketsText), reasonText(disabledReason));
        };
    }

    private static Node headerRow(String groupName, int roleIndex, int enabledCount) {
        var label = styledLabel(groupName, "step-host");
        if (roleIndex >= 0) {
            label.getStyleClass().add("lane-" + Math.floorMod(roleIndex, 6));
        }
        var countLabel =
                styledLabel(enabledCount == 0 ? "" : String.valueOf(enabledCount), "badge-quiet");
        var row = new HBox(8, label, Panes.spacer(), countLabel);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    private static Node stepRow(ActionListRow.StepEntry step) {
        var labelColumn = new VBox(1, styledLabel(step.title(), "step-title"));
        step.messageDetail()
                .lines()
                .forEach(line -> labelColumn.getChildren().add(styledLabel(line, "step-detail")));
        if (step.isAmbiguous() || step.messageDetail().isEmpty()) {
            labelColumn.getChildren().add(styledLabel(step.effectSummary(), "step-effect"));
        }
        if (step.marker() == ActionListRow.StepMarker.LEAVES_BOUNDS) {
            labelColumn.getChildren().add(styledLabel("leaves the checked bounds", "step-beyond"));
        }
        labelColumn.setMinWidth(0);
        HBox.setHgrow(labelColumn, Priority.ALWAYS);
        var line = new HBox(6, labelColumn);
        if (step.marker() == ActionListRow.StepMarker.VISITED) {
            var visitedIcon = new HBox(Icons.of(Feather.CHECK, "visited-sign"));
            visitedIcon.setMinWidth(USE_PREF_SIZE);
            line.getChildren().add(visitedIcon);
        }
        return line;
    }

    private Text reasonText(String disabledReason) {
        var text = new Text(disabledReason);
        text.getStyleClass().add("step-reason");
        text.wrappingWidthProperty()
                .bind(
                        Bindings.max(
                                REASON_TEXT_MARGIN,
                                getListView().widthProperty().subtract(REASON_TEXT_MARGIN)));
        return text;
    }

    private static Node disabledRow(String title, String rejectedPacketsText) {
        var titleLabel = styledLabel(title, "step-title");
        titleLabel.setMinWidth(title.length() < MAX_UNTRUNCATED_LENGTH ? USE_PREF_SIZE : 0);
        var row = new HBox(8, titleLabel);
        if (!rejectedPacketsText.isEmpty()) {
            row.getChildren().add(styledLabel(rejectedPacketsText, "step-detail"));
        }
        row.setAlignment(Pos.BASELINE_LEFT);
        row.setMinWidth(0);
        return row;
    }

    private static String tooltipText(ActionListRow actionRow) {
        return switch (actionRow) {
            case ActionListRow.GroupHeader _ -> "";
            case ActionListRow.StepEntry step ->
                    Stream.of(
                                    step.title(),
                                    step.messageDetail(),
                                    step.effectSummary(),
                                    step.marker() == ActionListRow.StepMarker.VISITED
                                            ? "Already explored."
                                            : "")
                            .filter(text -> !text.isEmpty())
                            .collect(Collectors.joining("\n"));
            case ActionListRow.DisabledAction(
                            var _,
                            var title,
                            var rejectedPacketsText,
                            var disabledReason) ->
                    Stream.of(title + " is disabled: " + disabledReason, rejectedPacketsText)
                            .filter(text -> !text.isEmpty())
                            .collect(Collectors.joining("\n"));
        };
    }

    private static Label styledLabel(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        return label;
    }
}
