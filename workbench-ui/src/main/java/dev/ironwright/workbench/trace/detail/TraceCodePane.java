package dev.ironwright.workbench.trace.detail;

import atlantafx.base.theme.Styles;

import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;

import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// The selected step's code in the model and in the implementation, above the trace's claim.
/// If three panes would be cramped, the claim appears only in the last state.
public final class TraceCodePane extends VBox {
    private static final double HEIGHT_FOR_THREE_PANES = 690;
    private static final double MIN_PANE_FRACTION = 0.2;

    private final StepCodeViewModel viewModel;
    private final SplitPane split;
    private final Label failureLabel = new Label();
    private final StepCodeView stepView;
    private final StepCodeView claimView;
    private final StepCodeView generatedView;
    private final ToggleButton generatedButton = new ToggleButton("Show generated code");

    public TraceCodePane(StepCodeViewModel viewModel, ValueOriginViewModel origins, Node bars) {
        this.viewModel = viewModel;
        generatedButton
                .selectedProperty()
                .bindBidirectional(viewModel.showsGeneratedCodeProperty());
        stepView = StepCodeView.ofModel(viewModel, origins);
        claimView = StepCodeView.ofClaim(viewModel);
        generatedView =
                new StepCodeView(
                        "Generated code",
                        viewModel
                                .generatedCodeLocationProperty()
                                .when(generatedButton.selectedProperty()),
                        100);
        generatedView.setId("generated-code");
        generatedView.addToHeader(createStatusLabel());
        generatedButton.setId("show-generated-code");
        generatedButton.setMinWidth(USE_PREF_SIZE);
        generatedButton.getStyleClass().addAll(Styles.FLAT, "heading", "diagram-choice");
        stepView.addToHeader(generatedButton);
        failureLabel.setId("no-generated-code");
        failureLabel.setWrapText(true);
        failureLabel.setMaxSize(Double.MAX_VALUE, 42);
        viewModel
                .generationFailureProperty()
                .subscribe(reason -> {
                    failureLabel.setText(reason);
                    Buttons.setHelpText(failureLabel, reason);
                });
        split = Panes.verticalSplit(stepView);
        VBox.setVgrow(split, Priority.ALWAYS);

        var fairnessLabel = new Label();
        fairnessLabel.setId("missing-fairness");
        fairnessLabel.setWrapText(true);
        fairnessLabel.setMaxWidth(Double.MAX_VALUE);
        fairnessLabel.setMinHeight(USE_PREF_SIZE);
        fairnessLabel.textProperty().bind(viewModel.fairnessProperty());
        viewModel.fairnessProperty().subscribe(it -> Panes.setShown(fairnessLabel, !it.isEmpty()));
        getChildren().addAll(bars, fairnessLabel, split, failureLabel);
        // The headers must not limit the zoom of the window.
        setMinSize(120, 0);
        split.setMinWidth(0);
        split.setPrefHeight(0);
        generatedButton.selectedProperty().subscribe(_ -> updatePanes());
        viewModel.claimCodeLocationProperty().subscribe(_ -> updatePanes());
        viewModel.generationFailureProperty().subscribe(_ -> updatePanes());
        viewModel.lastStateProperty().subscribe(_ -> updatePanes());
        viewModel.runsActionProperty().subscribe(_ -> updatePanes());
        heightProperty().subscribe(_ -> Platform.runLater(this::updatePanes));
        split.heightProperty().subscribe(_ -> shareHeight());
        for (var pane : List.of(stepView, generatedView, claimView)) {
            pane.minHeightProperty().bind(split.heightProperty().multiply(MIN_PANE_FRACTION));
        }
    }

    private Label createStatusLabel() {
        var label = new Label();
        label.setId("generated-code-status");
        label.setMinWidth(USE_PREF_SIZE);
        label.getStyleClass().add(Styles.TEXT_SMALL);
        viewModel
                .generatedCodeStatusProperty()
                .subscribe(status -> {
                    Panes.setShown(label, status.isPresent());
                    status.ifPresent(it -> {
                        label.setText(it.label());
                        label.getStyleClass().removeAll(Styles.SUCCESS, Styles.WARNING);
                        label.getStyleClass().add(it.isProved() ? Styles.SUCCESS : Styles.WARNING);
                        Buttons.setHelpText(label, it.explanation());
                    });
                });
        return label;
    }

    private void updatePanes() {
        boolean hasFailed = !viewModel.generationFailureProperty().get().isEmpty();
        boolean showsGenerated = generatedButton.isSelected() && !hasFailed;
        boolean hasClaim =
                viewModel.claimCodeLocationProperty().get() instanceof StepCodeLocation.Available;
        boolean hasRoom = !showsGenerated || getHeight() >= HEIGHT_FOR_THREE_PANES;
        Panes.setShown(failureLabel, generatedButton.isSelected() && hasFailed);
        // A trace can open at a fault or a tick, which has no code.
        boolean showsOnlyClaim =
                hasClaim
                        && viewModel.lastStateProperty().get()
                        && !viewModel.runsActionProperty().get();
        var panes = new ArrayList<Node>(showsOnlyClaim ? List.of() : List.of(stepView));
        if (showsGenerated && !showsOnlyClaim) {
            panes.add(generatedView);
        }
        if (hasClaim && (hasRoom || viewModel.lastStateProperty().get())) {
            panes.add(claimView);
        }
        if (!panes.equals(split.getItems())) {
            showPanes(panes);
        }
    }

    /// Changes the panes one by one, so that the focus stays on the page and keys still work.
    private void showPanes(List<Node> panes) {
        if (split.getItems().stream().anyMatch(it -> it.isFocusWithin() && !panes.contains(it))) {
            requestFocus();
        }
        Panes.replaceItems(split.getItems(), panes);
        shareHeight();
    }

    /// A split pane overwrites the positions in the first layout of a new item.
    private void shareHeight() {
        Runnable position =
                () -> {
                    int count = split.getItems().size();
                    split.setDividerPositions(
                            IntStream.range(1, count)
                                    .mapToDouble(i -> (double) i / count)
                                    .toArray());
                };
        position.run();
        Panes.runAfterLayout(this, position);
    }
}
