package dev.ironwright.workbench.trace.detail;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.controls.Panes;

import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/// The selected step's code above that of the trace's claim. The generated code replaces the
/// claim on request.
public final class TraceCodePane extends VBox {
    private final StepCodeViewModel viewModel;
    private final SplitPane split;
    private final StackPane lowerPane = new StackPane();
    private final StepCodeView claimView;
    private final StepCodeView generatedView;
    private final ToggleButton generatedButton = new ToggleButton("Show generated code");

    public TraceCodePane(StepCodeViewModel viewModel) {
        this.viewModel = viewModel;
        var stepView = StepCodeView.ofModel(viewModel.modelCodeLocationProperty());
        claimView = StepCodeView.ofClaim(viewModel.claimCodeLocationProperty());
        generatedView =
                new StepCodeView(
                        "Generated code",
                        viewModel
                                .generatedCodeLocationProperty()
                                .when(generatedButton.selectedProperty()),
                        100);
        generatedView.setId("generated-code");
        generatedButton.setId("show-generated-code");
        generatedButton.getStyleClass().addAll(Styles.FLAT, "heading", "diagram-choice");
        stepView.addToHeader(generatedButton);
        lowerPane.getChildren().addAll(claimView, generatedView);
        split = Panes.verticalSplit(stepView);
        VBox.setVgrow(split, Priority.ALWAYS);

        var fairnessLabel = new Label();
        fairnessLabel.setId("missing-fairness");
        fairnessLabel.setWrapText(true);
        fairnessLabel.setMaxWidth(Double.MAX_VALUE);
        fairnessLabel.setMinHeight(USE_PREF_SIZE);
        fairnessLabel.textProperty().bind(viewModel.fairnessProperty());
        viewModel.fairnessProperty().subscribe(it -> Panes.setShown(fairnessLabel, !it.isEmpty()));
        getChildren().addAll(fairnessLabel, split);
        // The headers must not limit the zoom of the window.
        setMinSize(120, 0);
        split.setMinWidth(0);
        lowerPane.setMinWidth(0);
        generatedButton.selectedProperty().subscribe(_ -> updateLowerPane());
        viewModel.claimCodeLocationProperty().subscribe(_ -> updateLowerPane());
    }

    private void updateLowerPane() {
        boolean showsGenerated = generatedButton.isSelected();
        boolean hasClaim =
                viewModel.claimCodeLocationProperty().get() instanceof StepCodeLocation.Available;
        Panes.setShown(generatedView, showsGenerated);
        Panes.setShown(claimView, !showsGenerated);
        if (!showsGenerated && !hasClaim) {
            split.getItems().remove(lowerPane);
        } else if (!split.getItems().contains(lowerPane)) {
            split.getItems().add(lowerPane);
            split.setDividerPositions(0.5);
        }
    }
}
