package dev.ironwright.workbench.explore;

import com.google.common.collect.MapMaker;

import dev.ironwright.explorer.Progress;
import dev.ironwright.operations.explore.Answer;
import dev.ironwright.operations.explore.PossibleSteps.Position;
import dev.ironwright.operations.explore.Question;
import dev.ironwright.operations.explore.Questions;
import dev.ironwright.operations.explore.SearchScope;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.reports.intervention.UserInterventions;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.explore.tree.SavedAnswer;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Answers questions about the current state in the background. An answer stays on its state, and
/// its steps become a branch.
public final class AskViewModel {

    /// What is known about the question in the field.
    public sealed interface Status {
        record Unasked() implements Status {}

        record Rejected(String problem) implements Status {}

        /// A search is running.
        ///
        /// @param states 0 until the first progress report
        record Searching(Question question, long states) implements Status {}

        /// A search has ended.
        ///
        /// @param faults the faults of the state when the question was asked
        record Answered(Question question, Answer answer, UserInterventions faults)
                implements Status {}

        /// An answer that may be outdated, because it was read from a file, or because the model
        /// or the faults have changed.
        record Earlier(String answer) implements Status {}
    }

    /// A question to choose, with its description or its answer in this state.
    record Choice(String question, String detail) {}

    private final ExploreViewModel explore;
    private final BooleanProperty isShownInPresentation = new SimpleBooleanProperty();
    private final BackgroundJob<Progress.Snapshot> searchJob;
    private final StringProperty text = new SimpleStringProperty("");
    private final ReadOnlyObjectWrapper<Status> status =
            new ReadOnlyObjectWrapper<>(new Status.Unasked());
    private final Map<ExplorationNode, Map<String, Status.Answered>> answers =
            new MapMaker().weakKeys().makeMap();
    private Optional<Questions> questions = Optional.empty();
    private Optional<ExplorationNode> shownNode = Optional.empty();

    AskViewModel(ExploreViewModel explore, Threads threads) {
        this.explore = explore;
        searchJob = new BackgroundJob<>(threads);
        text.subscribe(this::refresh);
    }

    /// The question, as the user has written it.
    public StringProperty textProperty() {
        return text;
    }

    public ReadOnlyObjectProperty<Status> statusProperty() {
        return status.getReadOnlyProperty();
    }

    /// Returns true if a stop, a network fault or a drop is in effect in the current state.
    public boolean hasFaults() {
        return currentNode().filter(it -> positionOf(it).hasFaults()).isPresent();
    }

    /// Returns the questions that were asked in this state, then the goals and claims.
    ///
    /// @param filter the words that a goal or claim must have; unless empty, only those are listed
    List<Choice> choices(String filter) {
        var asked =
                currentNode()
                        .filter(_ -> filter.isBlank())
                        .map(SavedAnswer::allOf)
                        .orElse(List.of());
        var others =
                explore
                        .sessionProperty()
                        .get()
                        .map(it -> questionsOf(it).matching(filter))
                        .orElse(List.of())
                        .stream()
                        .map(it -> new Choice(it.question().text(), it.description()))
                        .filter(it ->
                                asked.stream()
                                        .map(SavedAnswer::question)
                                        .noneMatch(it.question::equals));
        return Stream.concat(
                        asked.reversed().stream().map(it -> new Choice(it.question(), it.answer())),
                        others)
                .toList();
    }

    private Questions questionsOf(ExplorationSession session) {
        if (questions.isEmpty()) {
            var model = session.configuredModel();
            questions = Optional.of(new Questions(model.loadedModel(), model.instance()));
        }
        return questions.get();
    }

    /// True while the presenter shows the field, which a presentation otherwise hides.
    public BooleanProperty shownInPresentationProperty() {
        return isShownInPresentation;
    }

    /// Asks the question in the field, in place of any running search.
    public void ask() {
        var session = explore.sessionProperty().get();
        if (session.isEmpty() || explore.isSearchDisabled()) {
            return;
        }
        cancel();
        try {
            var state = session.get().tree().currentNode().state();
            search(questionsOf(session.get()).parse(text.get(), state), SearchScope.CHECKED_BOUNDS);
        } catch (IllegalArgumentException e) {
            status.set(new Status.Rejected(String.valueOf(e.getMessage())));
        }
    }

    public void askForAnyViolation() {
        text.set(new Question.AnyViolation().text());
        ask();
    }

    /// Asks again with the bounds that a negative answer proposes.
    public void widen() {
        if (status.get() instanceof Status.Answered answered
                && answered.answer instanceof Answer.No no) {
            no.widerScope().ifPresent(scope -> search(answered.question, scope));
        }
    }

    private void search(Question question, SearchScope scope) {
        var session = explore.sessionProperty().get().orElseThrow();
        var node = session.tree().currentNode();
        var faults = node.interventions();
        var start = positionOf(node);
        status.set(new Status.Searching(question, 0));
        text.set(question.text());
        if (node.depth() == 0 && !start.hasFaults() && scope.equals(SearchScope.CHECKED_BOUNDS)) {
            explore.scenario().appendSearchOption(commandLineOption(question));
        }
        searchJob.start(
                (control, progress) ->
                        session.exploredModel()
                                .searchFor(question, start, control)
                                .answer(scope, BackgroundJob.snapshotListener(progress)),
                progress ->
                        status.set(new Status.Searching(question, progress.census().distinct())),
                answer -> keep(session.tree(), node, new Status.Answered(question, answer, faults)),
                failure -> status.set(new Status.Rejected(String.valueOf(failure.getMessage()))));
    }

    private static String commandLineOption(Question question) {
        return switch (question) {
            case Question.Goal(var name) -> "--goal " + name;
            case Question.Violation(var name) -> "--violation " + name;
            case Question.AnyViolation _, Question.Condition _ ->
                    "--until " + Shell.current().quote(question.text());
        };
    }

    private void keep(ExplorationTree tree, ExplorationNode node, Status.Answered answered) {
        // The user may have changed the faults of this state during the search.
        if (node.interventions().equals(answered.faults)) {
            var question = answered.question.text();
            answers.computeIfAbsent(node, _ -> new HashMap<>()).put(question, answered);
            new SavedAnswer(question, answered.answer.text()).addTo(node);
            var _ = addBranch(tree, node, answered);
            explore.scenario().clearSavedMessage();
            explore.onNotesChanged();
        }
        cancel();
    }

    /// Returns the nodes of an answer, after adding those that the tree lacks. If the answer ends
    /// the faults, they start in a sibling of its state.
    private static List<ExplorationNode> addBranch(
            ExplorationTree tree, ExplorationNode node, Status.Answered answered) {
        var steps = answered.answer.steps();
        var path =
                new ArrayList<>(
                        List.of(
                                answered.answer.secondAnswer().isPresent() && !steps.isEmpty()
                                        ? withoutFaults(tree, node)
                                        : node));
        int childCount = path.getFirst().children().size();
        for (var step : steps) {
            var faults = path.getLast().interventions().afterStep(step.transition().step());
            path.add(
                    path.getLast().getOrCreateChild(step.transition(), step.outOfBounds(), faults));
        }
        if (steps.size() > 1 && path.getFirst().children().size() > childCount) {
            path.getLast()
                    .setCompletedRun(
                            new ExplorationNode.CommandRun(
                                    "Until " + answered.question.text(), steps.size()));
        }
        return path;
    }

    private static ExplorationNode withoutFaults(ExplorationTree tree, ExplorationNode node) {
        return node.parent()
                .map(it ->
                        it.getOrCreateChild(
                                node.incomingTransition().orElseThrow(),
                                node.isOutOfBounds(),
                                UserInterventions.NONE))
                .orElseGet(() -> tree.getOrCreateRoot(node.state(), UserInterventions.NONE));
    }

    /// Plays the steps of the answer.
    public void play() {
        answerPath().ifPresent(explore.playback()::play);
    }

    /// Moves to the state that the answer leads to.
    public void goToEnd() {
        answerPath().ifPresent(path -> explore.moveTo(path.getLast()));
    }

    private Optional<List<ExplorationNode>> answerPath() {
        return status.get() instanceof Status.Answered answered
                        && !answered.answer.steps().isEmpty()
                ? explore.explorationTree()
                        .map(tree -> addBranch(tree, tree.currentNode(), answered))
                : Optional.empty();
    }

    /// Stops any running search, and discards its result.
    public void cancel() {
        searchJob.discardRun();
        status.set(statusOfText());
    }

    /// Forgets the model, before another exploration is shown.
    void reset() {
        questions = Optional.empty();
        cancel();
        text.set("");
    }

    /// Shows the latest answer of a new current state. A running search continues.
    void onPositionChanged() {
        var saved = currentNode().map(SavedAnswer::allOf).orElse(List.of());
        if (!currentNode().equals(shownNode)
                && !saved.isEmpty()
                && saved.stream().map(SavedAnswer::question).noneMatch(text.get()::equals)) {
            text.set(saved.getLast().question());
        }
        shownNode = currentNode();
        refresh();
    }

    private void refresh() {
        if (!(status.get() instanceof Status.Searching)) {
            status.set(statusOfText());
        }
    }

    private Status statusOfText() {
        var node = currentNode().orElse(null);
        if (node == null) {
            return new Status.Unasked();
        }
        var answered = answers.getOrDefault(node, Map.of()).get(text.get());
        if (answered != null && answered.faults.equals(node.interventions())) {
            return answered;
        }
        return SavedAnswer.allOf(node).stream()
                .filter(it -> it.question().equals(text.get()))
                .<Status>map(it -> new Status.Earlier(it.answer()))
                .findFirst()
                .orElseGet(Status.Unasked::new);
    }

    private Optional<ExplorationNode> currentNode() {
        return explore.explorationTree().map(ExplorationTree::currentNode);
    }

    private static Position positionOf(ExplorationNode node) {
        return new Position(node.state(), node.isOutOfBounds(), node.interventions());
    }
}
