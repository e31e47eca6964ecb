package dev.ironwright.workbench.trace.detail;

import dev.ironwright.invariants.liveness.HelpfulStepStatus;
import dev.ironwright.invariants.liveness.ProofChainPosition;
import dev.ironwright.workbench.controls.PlaceholderPane;
import dev.ironwright.workbench.theme.Icons;
import dev.ironwright.workbench.trace.detail.ProofChainsViewModel.ChainState;
import dev.ironwright.workbench.trace.detail.ProofChainsViewModel.EvaluationStatus;

import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.kordamp.ikonli.feather.Feather;

import java.util.List;

/// Shows the selected state's progress along each liveness proof chain, and the action it waits
/// for.
public final class ProofChainsView extends StackPane {

    private final VBox cardsBox = new VBox();
    private final ScrollPane scrollPane = new ScrollPane(cardsBox);

    public ProofChainsView(ProofChainsViewModel viewModel) {
        getStyleClass().add("chains");
        cardsBox.getStyleClass().add("cards");
        scrollPane.setFitToWidth(true);
        scrollPane.setFocusTraversable(true);
        scrollPane.getStyleClass().add("cards-scroll");
        viewModel.statusProperty().subscribe(this::showStatus);
    }

    private void showStatus(EvaluationStatus status) {
        getChildren()
                .setAll(
                        switch (status) {
                            case EvaluationStatus.NoChains(boolean hasNoTrace) ->
                                    new PlaceholderPane(
                                            Feather.LINK, "No proof chain", emptyHint(hasNoTrace));
                            case EvaluationStatus.Evaluating _ ->
                                    new Label("Evaluating proof chains…");
                            case EvaluationStatus.Failed(var reason) ->
                                    new PlaceholderPane(
                                            Feather.ALERT_TRIANGLE, "Evaluation failed", reason);
                            case EvaluationStatus.Evaluated(var chainStates) ->
                                    showCards(chainStates);
                        });
    }

    private static String emptyHint(boolean hasNoTrace) {
        return hasNoTrace
                ? "Select a step to see the current link of each liveness proof chain"
                        + " and the action that it waits for."
                : "A proof chain splits a liveness argument into steps. This model has"
                        + " none within these bounds.";
    }

    private ScrollPane showCards(List<ChainState> chainStates) {
        double scrollPosition = scrollPane.getVvalue();
        cardsBox.getChildren()
                .setAll(chainStates.stream().map(ProofChainsView::createChainCard).toList());
        scrollPane.setVvalue(scrollPosition);
        return scrollPane;
    }

    private static VBox createChainCard(ChainState chainState) {
        var nameLabel = wrappingLabel(chainState.chainName(), "card-name");
        var cardBox = new VBox(4, nameLabel);
        if (!chainState.argumentsText().isEmpty()) {
            cardBox.getChildren().add(wrappingLabel(chainState.argumentsText(), "chain-tuple"));
        }
        switch (chainState.position()) {
            case ProofChainPosition.OutsideChain() -> {
                cardBox.getChildren()
                        .add(wrappingLabel("No link of the chain applies to this state.", "quiet"));
                cardBox.getStyleClass().addAll("card", "card-same");
            }
            case ProofChainPosition.InLink(int currentStageIndex, var _, var helpfulStep) -> {
                addStages(
                        cardBox,
                        chainState.stageNames(),
                        currentStageIndex,
                        helpfulStepDetails(helpfulStep));
                cardBox.getStyleClass().addAll("card", "card-changed");
            }
            case ProofChainPosition.GoalReached() -> {
                addStages(
                        cardBox,
                        chainState.stageNames(),
                        chainState.stageNames().size(),
                        new VBox());
                cardBox.getChildren()
                        .add(iconRow(Feather.FLAG, "icon-good", "Target reached.", "chain-now"));
                cardBox.getStyleClass().addAll("card", "card-same");
            }
        }
        return cardBox;
    }

    /// Adds a row for each of the successive conditions (stages) of a liveness proof, marked
    /// as completed, current or still to come.
    ///
    /// @param currentStageDetails the node to show below the current stage
    private static void addStages(
            VBox cardBox,
            List<String> stageNames,
            int currentStageIndex,
            Node currentStageDetails) {
        for (int i = 0; i < stageNames.size(); i++) {
            var stageLabel = (i + 1) + "  " + stageNames.get(i);
            if (i < currentStageIndex) {
                cardBox.getChildren()
                        .add(iconRow(Feather.CHECK, "icon-good", stageLabel, "chain-past"));
            } else if (i == currentStageIndex) {
                cardBox.getChildren()
                        .add(iconRow(Feather.ARROW_RIGHT, "icon-here", stageLabel, "chain-now"));
                cardBox.getChildren().add(currentStageDetails);
            } else {
                cardBox.getChildren()
                        .add(iconRow(Feather.CIRCLE, "icon-later", stageLabel, "chain-later"));
            }
        }
    }

    private static VBox helpfulStepDetails(HelpfulStepStatus helpfulStep) {
        var detailsBox =
                new VBox(
                        2,
                        wrappingLabel("waits for " + helpfulStep.stepDescription(), "chain-step"));
        helpfulStep
                .coveringFairness()
                .ifPresentOrElse(
                        fairnessAssumption ->
                                detailsBox
                                        .getChildren()
                                        .add(
                                                wrappingLabel(
                                                        "guaranteed by " + fairnessAssumption,
                                                        "quiet")),
                        () ->
                                detailsBox
                                        .getChildren()
                                        .add(
                                                wrappingLabel(
                                                        "no fairness assumption covers this step",
                                                        "chain-unfair")));
        if (helpfulStep.isEnabled()) {
            detailsBox.getChildren().add(wrappingLabel("enabled now", "quiet"));
        } else {
            var disabledReasons = String.join("; ", helpfulStep.disabledReasons());
            detailsBox
                    .getChildren()
                    .add(
                            wrappingLabel(
                                    "not enabled yet"
                                            + (disabledReasons.isEmpty()
                                                    ? ""
                                                    : ": " + disabledReasons),
                                    "quiet"));
        }
        detailsBox.getStyleClass().add("chain-waiting");
        return detailsBox;
    }

    private static HBox iconRow(
            Feather icon, String iconStyleClass, String text, String styleClass) {
        var iconBox = new StackPane(Icons.of(icon, iconStyleClass));
        iconBox.setMinSize(16, 16);
        iconBox.setMaxHeight(USE_PREF_SIZE);
        var label = wrappingLabel(text, styleClass);
        HBox.setHgrow(label, Priority.ALWAYS);
        return new HBox(6, iconBox, label);
    }

    private static Label wrappingLabel(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        return label;
    }
}
