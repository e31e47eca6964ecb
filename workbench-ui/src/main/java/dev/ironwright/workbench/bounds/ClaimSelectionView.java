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
        var fold = new ToggleButton("", Icons.of(Feather.CHEVRON_DOWN));
        fold.getStyleClass().add("fold");
        Buttons.explain(fold, "Select the claims to check");
        fold.setAccessibleText("Select the claims to check");
        fold.setId("fold-claims");
        var head = new HBox(8, Panes.heading("Claims"), count, Panes.spacer(), fold);
        head.setAlignment(Pos.CENTER_LEFT);
        getChildren().addAll(head, list);
        fold.selectedProperty().subscribe(open -> Panes.show(list, open));
        model.choicesProperty().subscribe(this::fill);
        model.onlyProperty().subscribe(_ -> tell());
    }

    private void fill(List<Choice> choices) {
        list.getChildren().setAll(choices.stream().map(ClaimSelectionView::box).toList());
        Panes.show(this, !choices.isEmpty());
        tell();
    }

    private void tell() {
        int all = model.choicesProperty().get().size();
        int chosen = all - model.without().size();
        count.setText(chosen == all ? "all " + all : chosen + " of " + all);
    }

    private static CheckBox box(Choice choice) {
        var box = new CheckBox(choice.name());
        box.selectedProperty().bindBidirectional(choice.chosen());
        box.setId("claim-" + choice.name());
        Buttons.explain(
                box,
                choice.doc().isEmpty()
                        ? choice.kind()
                        : choice.kind() + ": " + choice.doc().strip());
        return box;
    }
}
