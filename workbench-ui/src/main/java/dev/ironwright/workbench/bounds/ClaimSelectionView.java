package dev.ironwright.workbench.bounds;

import dev.ironwright.workbench.bounds.ClaimSelectionViewModel.ClaimChoice;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.theme.Icons;

import javafx.geometry.Pos;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// A collapsible list of check boxes for selecting the claims to check.
final class ClaimSelectionView extends VBox {

    private final ClaimSelectionViewModel model;
    private final VBox checkBoxList = new VBox();
    private final Label selectionCountLabel = new Label();

    ClaimSelectionView(ClaimSelectionViewModel model) {
        this.model = model;
        getStyleClass().add("form-fields");
        checkBoxList.getStyleClass().add("claims");
        selectionCountLabel.getStyleClass().add("form-hint");
        var expandButton = new ToggleButton("", Icons.of(Feather.CHEVRON_DOWN));
        expandButton.getStyleClass().add("fold");
        Buttons.setHelpText(expandButton, "Select the claims to check");
        expandButton.setAccessibleText("Select the claims to check");
        expandButton.setId("fold-claims");
        var header =
                new HBox(
                        8,
                        Panes.headingLabel("Claims"),
                        selectionCountLabel,
                        Panes.spacer(),
                        expandButton);
        header.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(header, checkBoxList);
        expandButton
                .selectedProperty()
                .subscribe(isExpanded -> Panes.setShown(checkBoxList, isExpanded));
        model.choicesProperty().subscribe(this::showChoices);
        model.selectedClaimsProperty().subscribe(_ -> updateCountLabel());
    }

    private void showChoices(List<ClaimChoice> choices) {
        checkBoxList
                .getChildren()
                .setAll(choices.stream().map(ClaimSelectionView::createCheckBox).toList());
        Panes.setShown(this, !choices.isEmpty());
        updateCountLabel();
    }

    private void updateCountLabel() {
        int claimCount = model.choicesProperty().get().size();
        int selectedCount = claimCount - model.deselectedNames().size();
        selectionCountLabel.setText(
                selectedCount == claimCount
                        ? "all " + claimCount
                        : selectedCount + " of " + claimCount);
    }

    private static CheckBox createCheckBox(ClaimChoice choice) {
        var checkBox = new CheckBox(choice.name());
        checkBox.selectedProperty().bindBidirectional(choice.selected());
        checkBox.setId("claim-" + choice.name());
        Buttons.setHelpText(
                checkBox,
                choice.docComment().isEmpty()
                        ? choice.kindLabel()
                        : choice.kindLabel() + ": " + choice.docComment().strip());
        return checkBox;
    }
}
