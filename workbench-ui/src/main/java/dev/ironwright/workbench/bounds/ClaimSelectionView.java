package dev.ironwright.workbench.bounds;

import dev.ironwright.workbench.bounds.ClaimSelectionViewModel.ClaimChoice;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.VBox;

import java.util.List;

/// A collapsible list of check boxes for selecting the claims to check.
final class ClaimSelectionView extends VBox {

    private final ClaimSelectionViewModel model;
    private final VBox checkBoxList = new VBox();
    private final StringProperty selectionCount = new SimpleStringProperty("");

    ClaimSelectionView(ClaimSelectionViewModel model) {
        this.model = model;
        getStyleClass().add("form-fields");
        checkBoxList.getStyleClass().add("claims");
        var header =
                new FoldHeader(
                        "Claims", selectionCount, "Select the claims to check", checkBoxList);
        getChildren().addAll(header, checkBoxList);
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
        selectionCount.set(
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
