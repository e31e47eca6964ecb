package dev.ironwright.workbench.explore;

import dev.ironwright.invariants.scenario.QuizQuestion;
import dev.ironwright.workbench.explore.scenario.ScenarioQuiz;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationTree;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Moves through an exploration like a slide show. A scenario's question is a slide of its own,
/// between the state before its last step and the state that shows the answer. Only a
/// presenter can skip a question.
public final class PresentationViewModel {

    /// What is shown in addition to the current state.
    ///
    /// @param askedQuestion the question about the next state that is being asked
    /// @param answeredQuestions the questions whose answers are shown
    record Slide(Optional<QuizQuestion> askedQuestion, List<QuizQuestion> answeredQuestions) {}

    private final ExploreViewModel exploreViewModel;
    private final ScenarioQuiz quiz;
    private final Map<ExplorationTree, Runnable> nextParts = new HashMap<>();
    private Optional<Runnable> pendingNextPart = Optional.empty();
    private Runnable onLectureStart = () -> {};
    private final ReadOnlyObjectWrapper<Slide> slide =
            new ReadOnlyObjectWrapper<>(new Slide(Optional.empty(), List.of()));

    PresentationViewModel(ExploreViewModel exploreViewModel) {
        this.exploreViewModel = exploreViewModel;
        quiz = exploreViewModel.scenario().questions();
        exploreViewModel.positionChangeCountProperty().subscribe(_ -> showCurrentState());
        exploreViewModel
                .sessionProperty()
                .subscribe(session ->
                        session.ifPresent(it -> {
                            pendingNextPart.ifPresent(part -> nextParts.put(it.tree(), part));
                            pendingNextPart = Optional.empty();
                        }));
        quiz.openedScenarioProperty().subscribe(_ -> showCurrentState());
        exploreViewModel.presentationModeProperty().subscribe(_ -> showCurrentState());
    }

    ReadOnlyObjectProperty<Slide> slideProperty() {
        return slide.getReadOnlyProperty();
    }

    /// Reveals the answer to the asked question, or else shows the next question or state.
    public void goForward() {
        if (isPresenting() && isAtEnd()) {
            exploreViewModel.explorationTree().map(nextParts::get).ifPresent(Runnable::run);
            return;
        }
        var askedQuestion = slide.get().askedQuestion();
        if (askedQuestion.isEmpty()) {
            quiz.unlockLeadingSteps();
            showQuestionOrNextState(0);
        } else if (!isPresenting() && askedQuestion.equals(quiz.currentQuestion())) {
            quiz.requestAnswer();
        } else if (quiz.revealAnswer(askedQuestion.get())) {
            quiz.clearFeedback();
            continueAfter(askedQuestion.get());
        }
    }

    /// Shows the previous slide. A question that has been answered is asked again.
    public void goBack() {
        quiz.clearFeedback();
        var askedQuestion = slide.get().askedQuestion();
        if (askedQuestion.isPresent()) {
            showQuestion(upcomingQuestions().indexOf(askedQuestion.get()) - 1);
        } else if (currentNode().flatMap(ExplorationNode::parent).isPresent()) {
            exploreViewModel.stepBack();
            showQuestion(upcomingQuestions().size() - 1);
        }
    }

    /// Lets the exploration that opens next continue, after its last slide, with another part.
    public void setNextPart(Runnable openPart) {
        pendingNextPart = Optional.of(openPart);
    }

    /// Resets the choices of an earlier exploration, which a presenter cannot change.
    public void startLecture() {
        onLectureStart.run();
    }

    void setOnLectureStart(Runnable listener) {
        onLectureStart = listener;
    }

    boolean canGoForward() {
        return exploreViewModel
                .explorationTree()
                .filter(tree -> !isAtEnd() || isPresenting() && nextParts.containsKey(tree))
                .isPresent();
    }

    private boolean isAtEnd() {
        return quiz.currentQuestion().isEmpty()
                && currentNode().flatMap(ExplorationNode::lastVisitedChild).isEmpty();
    }

    void goToStart() {
        exploreViewModel.goToInitialState();
        showCurrentState();
    }

    /// Judges an answer to the asked question, and continues if it is correct.
    void submitAnswer(String answerText) {
        slide.get()
                .askedQuestion()
                .filter(question -> quiz.submitAnswer(question, answerText))
                .ifPresent(this::continueAfter);
    }

    /// Returns the number of states on the path, including those that a presentation has yet to
    /// uncover.
    int pathLength(ExplorationTree tree) {
        return quiz.currentQuestion().isPresent()
                ? Math.max(tree.activePath().size(), quiz.quizReplay().orElseThrow().stateCount())
                : tree.activePath().size();
    }

    private void continueAfter(QuizQuestion answeredQuestion) {
        if (answeredQuestion.stepCount() > 0) {
            showQuestionOrNextState(upcomingQuestions().indexOf(answeredQuestion) + 1);
        }
    }

    private void showQuestionOrNextState(int questionIndex) {
        if (questionIndex < upcomingQuestions().size()) {
            quiz.clearFeedback();
            showQuestion(questionIndex);
        } else {
            exploreViewModel.stepForward();
        }
    }

    /// Shows one of the quiz questions about the next state, together with the answers to the
    /// preceding ones.
    ///
    /// @param questionIndex an index into [#upcomingQuestions], or -1 to show only the current
    /// state
    private void showQuestion(int questionIndex) {
        if (questionIndex < 0) {
            showCurrentState();
        } else {
            var questions = upcomingQuestions();
            slide.set(
                    new Slide(
                            Optional.of(questions.get(questionIndex)),
                            questions.subList(0, questionIndex)));
        }
    }

    /// Shows the current state with the answers to the quiz questions about it. If no state is
    /// visible yet, shows the question about the initial state instead.
    private void showCurrentState() {
        slide.set(
                currentNode()
                        .map(node ->
                                new Slide(Optional.empty(), questionsAbout(node.depth(), node)))
                        .orElseGet(() -> new Slide(quiz.currentQuestion(), List.of())));
    }

    /// Returns the quiz questions about the state that follows the current one in the
    /// scenario.
    private List<QuizQuestion> upcomingQuestions() {
        return currentNode()
                .map(node -> questionsAbout(node.depth() + 1, node.lastVisitedChild().orElse(node)))
                .orElse(List.of());
    }

    /// Returns the quiz questions about the scenario's state after `stepCount` steps. Returns
    /// none if the steps that lead to `pathNode` deviate from
    /// the scenario.
    private List<QuizQuestion> questionsAbout(int stepCount, ExplorationNode pathNode) {
        return quiz.quizReplay().stream()
                .filter(replay -> replay.startsWith(pathNode.traceFromRoot()))
                .flatMap(replay -> replay.questions().stream())
                .filter(question -> question.stepCount() == stepCount)
                .toList();
    }

    private Optional<ExplorationNode> currentNode() {
        return exploreViewModel.explorationTree().map(ExplorationTree::currentNode);
    }

    private boolean isPresenting() {
        return exploreViewModel.presentationModeProperty().get();
    }
}
