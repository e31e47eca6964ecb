package dev.ironwright.workbench.bounds;

import dev.ironwright.workbench.bounds.ClaimSelectionViewModel.Choice;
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
    private final VBox list = new VBox();
    private final Label count = new Label();

    ClaimSelectionView(ClaimSelectionViewModel model) {
        this.model = model;
        getStyleClass().add("form-fields");
        list.getStyleClass().add("claims");
        count.getStyleClass().add("form-hint");
        var expandButton = new ToggleButton("", Icons.of(Feather.CHEVRON_DOWN));
        expandButton.getStyleClass().add("fold");
        Buttons.setHelp(expandButton, "Select the claims to check");
        expandButton.setAccessibleText("Select the claims to check");
        expandButton.setId("fold-claims");
        var header = new HBox(8, Panes.heading("Claims"), count, Panes.spacer(), expandButton);
        header.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(header, list);
        expandButton.selectedProperty().subscribe(open -> Panes.show(list, open));
        model.choicesProperty().subscribe(this::showChoices);
        model.selectedClaimsProperty().subscribe(_ -> updateCount());
    }

    private void showChoices(List<Choice> choices) {
        list.getChildren().setAll(choices.stream().map(ClaimSelectionView::box).toList());
        Panes.show(this, !choices.isEmpty());
        updateCount();
    }

    private void updateCount() {
        int total = model.choicesProperty().get().size();
        int selectedCount = total - model.deselected().size();
        count.setText(selectedCount == total ? "all " + total : selectedCount + " of " + total);
    }

    private static CheckBox box(Choice choice) {
        var box = new CheckBox(choice.name());
        box.selectedProperty().bindBidirectional(choice.chosen());
        box.setId("claim-" + choice.name());
        Buttons.setHelp(
                box,
                choice.doc().isEmpty()
                        ? choice.kind()
                        : choice.kind() + ": " + choice.doc().strip());
        return box;
    }
}
