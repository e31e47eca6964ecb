package dev.ironwright.workbench.trace.detail;

import dev.ironwright.invariants.liveness.ChainPosition;
import dev.ironwright.invariants.liveness.HelpfulStepStatus;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.theme.Icons;
import dev.ironwright.workbench.trace.detail.ChainsViewModel.ChainState;
import dev.ironwright.workbench.trace.detail.ChainsViewModel.Status;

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
public final class ChainsView extends StackPane {

    private final VBox cards = new VBox();
    private final ScrollPane scroll = new ScrollPane(cards);

    public ChainsView(ChainsViewModel model) {
        getStyleClass().add("chains");
        cards.getStyleClass().add("cards");
        scroll.setFitToWidth(true);
        scroll.getStyleClass().add("cards-scroll");
        model.statusProperty().subscribe(this::show);
    }

    private void show(Status status) {
        getChildren()
                .setAll(
                        switch (status) {
                            case Status.Empty(boolean noTrace) ->
                                    new EmptyPane(
                                            Feather.LINK, "No proof chain", emptyHint(noTrace));
                            case Status.Waiting _ -> new Label("Evaluating proof chains…");
                            case Status.Failed(var reason) ->
                                    new EmptyPane(
                                            Feather.ALERT_TRIANGLE, "Evaluation failed", reason);
                            case Status.Result(var chains) -> showCards(chains);
                        });
    }

    private static String emptyHint(boolean noTrace) {
        return noTrace
                ? "Select a step to see the current link of each liveness proof chain"
                        + " and the action that it waits for."
                : "A proof chain splits a liveness argument into steps. This model has"
                        + " none within these bounds.";
    }

    private ScrollPane showCards(List<ChainState> chains) {
        double scrollPosition = scroll.getVvalue();
        cards.getChildren().setAll(chains.stream().map(ChainsView::card).toList());
        scroll.setVvalue(scrollPosition);
        return scroll;
    }

    private static VBox card(ChainState chain) {
        var name = label(chain.chain(), "card-name");
        var box = new VBox(4, name);
        if (!chain.argumentsText().isEmpty()) {
            box.getChildren().add(label(chain.argumentsText(), "chain-tuple"));
        }
        switch (chain.position()) {
            case ChainPosition.Outside() -> {
                box.getChildren()
                        .add(label("No link of the chain applies to this state.", "quiet"));
                box.getStyleClass().addAll("card", "card-same");
            }
            case ChainPosition.InLink(int currentStage, var _, var helpfulStep) -> {
                addStages(box, chain.stageNames(), currentStage, helpfulStepDetails(helpfulStep));
                box.getStyleClass().addAll("card", "card-changed");
            }
            case ChainPosition.Reached() -> {
                addStages(box, chain.stageNames(), chain.stageNames().size(), new VBox());
                box.getChildren()
                        .add(iconRow(Feather.FLAG, "icon-good", "Target reached.", "chain-now"));
                box.getStyleClass().addAll("card", "card-same");
            }
        }
        return box;
    }

    /// Adds a row for each stage of a liveness proof chain, marked as completed, current or
    /// still to come.
    ///
    /// @param currentDetails the node to show below the current stage
    private static void addStages(
            VBox box, List<String> stageNames, int currentStage, Node currentDetails) {
        for (int i = 0; i < stageNames.size(); i++) {
            var name = (i + 1) + "  " + stageNames.get(i);
            if (i < currentStage) {
                box.getChildren().add(iconRow(Feather.CHECK, "icon-good", name, "chain-past"));
            } else if (i == currentStage) {
                box.getChildren().add(iconRow(Feather.ARROW_RIGHT, "icon-here", name, "chain-now"));
                box.getChildren().add(currentDetails);
            } else {
                box.getChildren().add(iconRow(Feather.CIRCLE, "icon-later", name, "chain-later"));
            }
        }
    }

    private static VBox helpfulStepDetails(HelpfulStepStatus helpfulStep) {
        var lines = new VBox(2, label("waits for " + helpfulStep.step(), "chain-step"));
        helpfulStep
                .fairness()
                .ifPresentOrElse(
                        assumption ->
                                lines.getChildren()
                                        .add(label("guaranteed by " + assumption, "quiet")),
                        () ->
                                lines.getChildren()
                                        .add(
                                                label(
                                                        "no fairness assumption covers this step",
                                                        "chain-unfair")));
        if (helpfulStep.enabled()) {
            lines.getChildren().add(label("enabled now", "quiet"));
        } else {
            var reason = String.join("; ", helpfulStep.reasons());
            lines.getChildren()
                    .add(
                            label(
                                    "not enabled yet" + (reason.isEmpty() ? "" : ": " + reason),
                                    "quiet"));
        }
        lines.getStyleClass().add("chain-waiting");
        return lines;
    }

    private static HBox iconRow(Feather icon, String iconClass, String text, String styleClass) {
        var iconBox = new StackPane(Icons.of(icon, iconClass));
        iconBox.setMinSize(16, 16);
        iconBox.setMaxHeight(USE_PREF_SIZE);
        var label = label(text, styleClass);
        HBox.setHgrow(label, Priority.ALWAYS);
        return new HBox(6, iconBox, label);
    }

    private static Label label(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        return label;
    }
}
