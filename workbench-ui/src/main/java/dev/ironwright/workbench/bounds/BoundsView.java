package dev.ironwright.workbench.bounds;

import dev.ironwright.workbench.bounds.ClaimSelectionViewModel.ClaimChoice;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.CopyableTextField;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.controls.PlaceholderPane;

import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// The search form: bounds, claims, options, the Run button and the equivalent command line.
public final class BoundsView extends VBox {

    private final VBox fieldsBox = new VBox();

    /// @param disabledReason why Run is disabled, or an empty string
    public BoundsView(
            SearchFormViewModel formModel,
            ObservableValue<String> disabledReason,
            Button runButton) {
        getStyleClass().add("bounds");
        var placeholder =
                new PlaceholderPane(
                        Feather.SLIDERS,
                        "No bounds yet",
                        "Open a model that compiles to set its bounds, such as the"
                                + " number of hosts.");
        var scrollPane = new ScrollPane();
        scrollPane.setFitToWidth(true);
        scrollPane.getStyleClass().add("form-scroll");
        VBox.setVgrow(scrollPane, Priority.ALWAYS);
        VBox.setVgrow(placeholder, Priority.ALWAYS);
        fieldsBox.getStyleClass().add("form-fields");
        formModel.bounds().fieldsProperty().subscribe(this::showFields);
        formModel
                .bounds()
                .hasModelProperty()
                .subscribe(hasModel -> {
                    if (hasModel && scrollPane.getContent() == null) {
                        scrollPane.setContent(createForm(formModel));
                    }
                    Panes.setShown(scrollPane, hasModel);
                    Panes.setShown(placeholder, !hasModel);
                });
        Panes.addWhenShown(
                this,
                createHeader(formModel),
                scrollPane,
                placeholder,
                createFooter(formModel.commandLine(), disabledReason, runButton));
    }

    private VBox createForm(SearchFormViewModel formModel) {
        var form =
                new VBox(
                        fieldsBox,
                        new ClaimSelectionView(formModel.claims()),
                        new OptionsView(formModel.options()));
        form.getStyleClass().add("form");
        return form;
    }

    private static HBox createHeader(SearchFormViewModel formModel) {
        var resetButton =
                Buttons.iconButton(
                        Feather.ROTATE_CCW,
                        "Reset bounds, claims and options to their defaults",
                        formModel::reset);
        var header = new HBox(Panes.headingLabel("Bounds"), Panes.spacer(), resetButton);
        header.setAlignment(Pos.CENTER_LEFT);
        header.getStyleClass().add("pane-head");
        return header;
    }

    private static VBox createFooter(
            ObservableValue<String> commandLine,
            ObservableValue<String> disabledReason,
            Button runButton) {
        runButton.setMaxWidth(Double.MAX_VALUE);
        runButton.getStyleClass().add("run-wide");
        var reasonLabel = new Label();
        reasonLabel.setWrapText(true);
        reasonLabel.setMinHeight(USE_PREF_SIZE);
        reasonLabel.getStyleClass().add("hindrance");
        reasonLabel.textProperty().bind(disabledReason);
        disabledReason.subscribe(text -> Panes.setShown(reasonLabel, !text.isEmpty()));
        var commandBox =
                CopyableTextField.singleLine(
                        commandLine, "Runs the same check in a terminal, from the project folder.");
        commandLine.subscribe(text -> Panes.setShown(commandBox, !text.isEmpty()));
        var footer = new VBox();
        Panes.addWhenShown(footer, reasonLabel, runButton, commandBox);
        footer.getStyleClass().add("form-foot");
        return footer;
    }

    private void showFields(List<BoundField> boundFields) {
        Panes.setShown(fieldsBox, !boundFields.isEmpty());
        fieldsBox.getChildren().setAll(boundFields.stream().map(BoundFieldView::new).toList());
    }

    /// A collapsible list of check boxes for selecting the claims to check.
    private static final class ClaimSelectionView extends VBox {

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
}
