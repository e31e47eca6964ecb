package dev.ironwright.workbench.explore;

import dev.ironwright.operations.explore.Answer;
import dev.ironwright.operations.explore.SearchScope;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.workbench.controls.Buttons;
import dev.ironwright.workbench.controls.Panes;
import dev.ironwright.workbench.explore.AskViewModel.Status;

import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;

import java.util.ArrayList;
import java.util.List;

/// The line in which the user asks what can happen after the current state, and reads the answer.
final class AskBar extends HBox {
    private final AskViewModel viewModel;
    private final Label answerLabel = new Label();
    private final HBox links = new HBox();

    AskBar(ExploreViewModel explore) {
        super(8);
        viewModel = explore.ask();
        setId("ask");
        getStyleClass().add("ask-bar");
        setAlignment(Pos.CENTER_LEFT);
        setMinWidth(0);
        var prompt = new Label("Can it happen that");
        prompt.setMinWidth(USE_PREF_SIZE);
        var field = new QuestionField(viewModel);
        field.prefWidthProperty().bind(widthProperty().multiply(0.26));
        field.setMinWidth(USE_PREF_SIZE);
        answerLabel.setId("answer");
        answerLabel.setMinWidth(0);
        answerLabel.setWrapText(true);
        Buttons.showHelpOnHover(answerLabel);
        links.setAlignment(Pos.CENTER_LEFT);
        links.setMinWidth(USE_PREF_SIZE);
        getChildren().addAll(prompt, field, answerLabel, links);
        viewModel.statusProperty().subscribe(this::showStatus);
        var isShownInPresentation = viewModel.shownInPresentationProperty();
        Runnable updateVisibility =
                () ->
                        Panes.setShown(
                                this,
                                explore.explorationTree().isPresent()
                                        && !explore.isSearchDisabled()
                                        && (!explore.presentationModeProperty().get()
                                                || isShownInPresentation.get()));
        List.<ObservableValue<?>>of(
                        explore.positionChangeCountProperty(),
                        explore.presentationModeProperty(),
                        explore.bugHuntModeProperty(),
                        explore.scenario().questions().openedScenarioProperty())
                .forEach(it -> it.subscribe(_ -> updateVisibility.run()));
        explore.presentationModeProperty().subscribe(() -> isShownInPresentation.set(false));
        isShownInPresentation.subscribe((_, isShown) -> {
            if (!isShown && isFocusWithin()) {
                // The keys of the presentation need the focus on the page.
                getParent().requestFocus();
            }
            updateVisibility.run();
            if (isShown) {
                field.focusField();
            } else {
                viewModel.cancel();
            }
        });
    }

    private void showStatus(Status status) {
        switch (status) {
            case Status.Unasked _ -> show("", "ask-detail");
            case Status.Rejected(var problem) -> show("Cannot ask: " + problem, "ask-problem");
            case Status.Searching(var _, var states) ->
                    show(
                            "Searching…"
                                    + (states == 0
                                            ? ""
                                            : " " + TextFormat.formatCount(states, "state")),
                            "ask-detail",
                            link("Cancel (Esc)", "cancel-question", viewModel::cancel));
            case Status.Earlier(var answer) ->
                    show(
                            "Earlier answer: " + answer + ".",
                            "ask-detail",
                            link("Ask again", "ask-again", viewModel::ask));
            case Status.Answered answered ->
                    show(
                            answered.answer().text() + ".",
                            answered.answer() instanceof Answer.Failed
                                    ? "ask-problem"
                                    : "ask-answer",
                            linksOf(answered.answer()));
        }
    }

    private Button[] linksOf(Answer answer) {
        var buttons = new ArrayList<Button>();
        if (!answer.steps().isEmpty()) {
            buttons.add(link("Play", "play-answer", viewModel::play));
            buttons.add(link("Go there", "end-of-answer", viewModel::goToEnd));
        }
        if (answer instanceof Answer.No no) {
            no.widerScope()
                    .ifPresent(it ->
                            buttons.add(link(labelOf(it), "widen-question", viewModel::widen)));
        }
        return buttons.toArray(Button[]::new);
    }

    private static String labelOf(SearchScope scope) {
        return switch (scope) {
            case SearchScope.Within(var raised) -> "Try " + raised.getLast().text();
            case SearchScope.BeyondBounds _ -> "Search beyond the bounds";
        };
    }

    private void show(String text, String styleClass, Button... newLinks) {
        answerLabel.setText(text);
        answerLabel.getStyleClass().setAll("label", styleClass);
        answerLabel.setAccessibleHelp(text);
        answerLabel.setTooltip(null);
        Panes.setShown(answerLabel, !text.isEmpty());
        Panes.keepFocusWithin(links);
        links.getChildren().setAll(newLinks);
    }

    private static Button link(String text, String id, Runnable action) {
        var link = Buttons.linkButton(text, action);
        link.setId(id);
        return link;
    }
}
