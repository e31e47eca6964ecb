package dev.ironwright.workbench.trace.detail;

import dev.ironwright.invariants.liveness.ChainPosition;
import dev.ironwright.invariants.liveness.HelpfulStepStatus;
import dev.ironwright.workbench.controls.EmptyPane;
import dev.ironwright.workbench.theme.Icons;
import dev.ironwright.workbench.trace.detail.ChainsViewModel.Answer;
import dev.ironwright.workbench.trace.detail.ChainsViewModel.Standing;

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
        model.answerProperty().subscribe(this::show);
    }

    private void show(Answer answer) {
        getChildren()
                .setAll(
                        switch (answer) {
                            case Answer.Nothing(boolean unshown) ->
                                    new EmptyPane(Feather.LINK, "No proof chain", nothing(unshown));
                            case Answer.Waiting _ -> new Label("Evaluating proof chains…");
                            case Answer.Refused(var reason) ->
                                    new EmptyPane(
                                            Feather.ALERT_TRIANGLE, "Evaluation failed", reason);
                            case Answer.Known(var standings) -> filled(standings);
                        });
    }

    private static String nothing(boolean unshown) {
        return unshown
                ? "Select a step to see the current link of each liveness proof chain"
                        + " and the action that it waits for."
                : "A proof chain splits a liveness argument into steps. This model has"
                        + " none within these bounds.";
    }

    private ScrollPane filled(List<Standing> standings) {
        double place = scroll.getVvalue();
        cards.getChildren().setAll(standings.stream().map(ChainsView::card).toList());
        scroll.setVvalue(place);
        return scroll;
    }

    private static VBox card(Standing standing) {
        var name = label(standing.chain(), "card-name");
        var box = new VBox(4, name);
        if (!standing.tuple().isEmpty()) {
            box.getChildren().add(label(standing.tuple(), "chain-tuple"));
        }
        switch (standing.where()) {
            case ChainPosition.Outside() -> {
                box.getChildren()
                        .add(label("No link of the chain applies to this state.", "quiet"));
                box.getStyleClass().addAll("card", "card-same");
            }
            case ChainPosition.InLink(int at, var _, var waiting) -> {
                links(box, standing.links(), at, waiting(waiting));
                box.getStyleClass().addAll("card", "card-changed");
            }
            case ChainPosition.Reached() -> {
                links(box, standing.links(), standing.links().size(), new VBox());
                box.getChildren()
                        .add(sign(Feather.FLAG, "icon-good", "Target reached.", "chain-now"));
                box.getStyleClass().addAll("card", "card-same");
            }
        }
        return box;
    }

    /// @param here what to say of the link that the state is in
    private static void links(VBox box, List<String> links, int at, Node here) {
        for (int i = 0; i < links.size(); i++) {
            var name = (i + 1) + "  " + links.get(i);
            if (i < at) {
                box.getChildren().add(sign(Feather.CHECK, "icon-good", name, "chain-past"));
            } else if (i == at) {
                box.getChildren().add(sign(Feather.ARROW_RIGHT, "icon-here", name, "chain-now"));
                box.getChildren().add(here);
            } else {
                box.getChildren().add(sign(Feather.CIRCLE, "icon-later", name, "chain-later"));
            }
        }
    }

    private static VBox waiting(HelpfulStepStatus waiting) {
        var lines = new VBox(2, label("waits for " + waiting.step(), "chain-step"));
        waiting.fairness()
                .ifPresentOrElse(
                        by -> lines.getChildren().add(label("guaranteed by " + by, "quiet")),
                        () ->
                                lines.getChildren()
                                        .add(
                                                label(
                                                        "no fairness assumption covers this step",
                                                        "chain-unfair")));
        if (waiting.enabled()) {
            lines.getChildren().add(label("enabled now", "quiet"));
        } else {
            var why = String.join("; ", waiting.reasons());
            lines.getChildren()
                    .add(label("not enabled yet" + (why.isEmpty() ? "" : ": " + why), "quiet"));
        }
        lines.getStyleClass().add("chain-waiting");
        return lines;
    }

    private static HBox sign(Feather icon, String look, String text, String styleClass) {
        var holder = new StackPane(Icons.of(icon, look));
        holder.setMinSize(16, 16);
        holder.setMaxHeight(USE_PREF_SIZE);
        var label = label(text, styleClass);
        HBox.setHgrow(label, Priority.ALWAYS);
        return new HBox(6, holder, label);
    }

    private static Label label(String text, String styleClass) {
        var label = new Label(text);
        label.getStyleClass().add(styleClass);
        label.setWrapText(true);
        label.setMinHeight(USE_PREF_SIZE);
        return label;
    }
}
