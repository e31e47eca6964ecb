package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.workbench.controls.Buttons;

import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.TitledPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// Lists inferred lemmas with their details, and lets the user choose those to insert.
final class LemmaChecklist extends VBox {
    private final Set<String> selectedNames;
    private final List<CheckBox> lemmaCheckBoxes = new ArrayList<>();

    /// @param selectedNames the selection, which this view updates
    LemmaChecklist(
            List<InferredLemma> lemmas,
            Set<String> selectedNames,
            boolean isSourceEditable,
            Function<InferredLemma, List<ReportLineView>> detailsOf) {
        super(6);
        this.selectedNames = selectedNames;
        getChildren()
                .add(
                        new FlowPane(
                                8,
                                6,
                                createSelectionLink("Select all", true),
                                createSelectionLink("Select none", false)));
        if (!isSourceEditable) {
            getChildren()
                    .add(
                            InductionView.wrappedLabel(
                                    "To insert the lemmas into a built-in protocol, first save a"
                                            + " copy on the Model page.",
                                    "quiet"));
        }
        for (var lemma : lemmas) {
            var detailsBox = new VBox(6);
            detailsBox.getChildren().setAll(detailsOf.apply(lemma));
            var lemmaPane = new TitledPane(lemma.name(), detailsBox);
            lemmaPane.setGraphic(createLemmaCheckBox(lemma.name()));
            lemmaPane.setMnemonicParsing(false);
            lemmaPane.setAnimated(false);
            lemmaPane.setMinWidth(0);
            lemmaPane.setExpanded(lemma.equals(lemmas.getFirst()));
            lemmaPane.getStyleClass().addAll("lemma", "dense");
            getChildren().add(lemmaPane);
        }
    }

    private Button createSelectionLink(String text, boolean isSelected) {
        return Buttons.linkButton(
                text, () -> lemmaCheckBoxes.forEach(it -> it.setSelected(isSelected)));
    }

    private CheckBox createLemmaCheckBox(String lemmaName) {
        var checkBox = new CheckBox();
        checkBox.setAccessibleText("Insert " + lemmaName);

        checkBox.setSelected(selectedNames.contains(lemmaName));
        checkBox.selectedProperty()
                .subscribe(isSelected -> {
                    if (isSelected) {
                        selectedNames.add(lemmaName);
                    } else {
                        selectedNames.remove(lemmaName);
                    }
                });
        lemmaCheckBoxes.add(checkBox);
        return checkBox;
    }
}
