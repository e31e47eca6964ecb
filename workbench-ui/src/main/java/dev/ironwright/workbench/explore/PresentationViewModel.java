package dev.ironwright.workbench.explore;

import dev.ironwright.invariants.scenario.QuizQuestion;
import dev.ironwright.reports.StepCaption;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.workbench.explore.scenario.Lecture;
import dev.ironwright.workbench.explore.scenario.ScenarioQuiz;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Moves through an exploration like a slide show. A scenario's question is a slide of its own,
/// between the state before its last step and the state that shows the answer. Only a
/// presenter can skip a question.
///
/// A lecture is the path of a scenario with notes or questions, or the path that is presented.
/// Any other state is on a detour, and so is a replay under a variant.
public final class PresentationViewModel {

    /// What is shown in addition to the current state.
    ///
    /// @param askedQuestion the question about the next state that is being asked
    /// @param answeredQuestions the questions whose answers are shown
    record Slide(Optional<QuizQuestion> askedQuestion, List<QuizQuestion> answeredQuestions) {}

    private final ExploreViewModel exploreViewModel;
    private final ScenarioQuiz quiz;
    private final Map<ExplorationTree, Runnable> nextParts = new HashMap<>();
    private final Map<ExplorationTree, Lecture> scenarioLectures = new HashMap<>();

    /// The lecture of each exploration in this presentation; empty for one that had no steps.
    private final Map<ExplorationTree, Optional<Lecture>> presentedLectures = new HashMap<>();

    private final WhatIfViewModel whatIf;
    private final BackgroundJob<Void> captionJob;
    private final ReadOnlyStringWrapper stepCaption = new ReadOnlyStringWrapper("");
    private Optional<Runnable> pendingNextPart = Optional.empty();
    private Optional<QuizQuestion> questionBeforeDetour = Optional.empty();
    private Runnable onLectureStart = () -> {};
    private final ReadOnlyObjectWrapper<Slide> slide =
            new ReadOnlyObjectWrapper<>(new Slide(Optional.empty(), List.of()));

    PresentationViewModel(
            ExploreViewModel exploreViewModel, BackendServices services, Threads threads) {
        whatIf = new WhatIfViewModel(exploreViewModel, services, threads);
        captionJob = new BackgroundJob<>(threads);
        this.exploreViewModel = exploreViewModel;
        quiz = exploreViewModel.scenario().questions();
        exploreViewModel.positionChangeCountProperty().subscribe(_ -> onPositionChanged());
        exploreViewModel
                .sessionProperty()
                .subscribe(session ->
                        session.ifPresent(it -> {
                            pendingNextPart.ifPresent(part -> nextParts.put(it.tree(), part));
                            pendingNextPart = Optional.empty();
                        }));
        slide.subscribe(shown -> {
            if (isOnLecture()) {
                questionBeforeDetour = shown.askedQuestion();
            }
        });
        quiz.openedScenarioProperty().subscribe(_ -> showCurrentState());
        exploreViewModel.playback().playingProperty().subscribe((_, _) -> playUpToQuestion());
        exploreViewModel
                .presentationModeProperty()
                .subscribe(_ -> {
                    presentedLectures.clear();
                    onPositionChanged();
                });
    }

    private void onPositionChanged() {
        exploreViewModel
                .explorationTree()
                .filter(_ -> isPresenting())
                .ifPresent(tree -> presentedLectures.computeIfAbsent(tree, this::lectureToPresent));
        lecture().ifPresent(it -> it.onPositionChanged(followsLectureStrictly()));
        showCurrentState();
        describeCurrentStep();
        playUpToQuestion();
    }

    /// Keeps playback from continuing with steps of its own where a question hides the lecture's.
    private void playUpToQuestion() {
        var playback = exploreViewModel.playback();
        if (playback.playingProperty().get()
                && !playback.followsPath()
                && isOnLecture()
                && quiz.currentQuestion().isPresent()) {
            quiz.unlockLeadingSteps();
            if (lecture().orElseThrow().isAtEnd()) {
                playback.stop();
                showQuestionOrNextState(0);
            }
        }
    }

    private void describeCurrentStep() {
        captionJob.discardRun();
        var step = currentNode().flatMap(ExplorationNode::incomingTransition);
        stepCaption.set(
                step.isEmpty() && currentNode().isPresent() ? "This is the first state." : "");
        step.ifPresent(transition -> {
            var instance = exploreViewModel.configuredModel().orElseThrow().instance();
            var before = currentNode().flatMap(ExplorationNode::parent).orElseThrow().state();
            // The diagram reports a model whose values cannot be printed.
            captionJob.start(
                    () -> StepCaption.of(instance, before, transition), stepCaption::set, _ -> {});
        });
    }

    /// A sentence about the step to the current state; empty until it has been computed.
    ReadOnlyStringProperty stepCaptionProperty() {
        return stepCaption.getReadOnlyProperty();
    }

    private Optional<Lecture> lectureToPresent(ExplorationTree tree) {
        var path = tree.activePath();
        var scenarioLecture = Optional.ofNullable(scenarioLectures.get(tree));
        if (scenarioLecture.isPresent()
                && (!quiz.hiddenLines(tree).isEmpty()
                        || !scenarioLecture.get().isExtendedBy(path.getLast()))) {
            return scenarioLecture;
        }
        return path.size() > 1 && whatIf.variantName().isEmpty()
                ? Optional.of(new Lecture(tree, path))
                : Optional.empty();
    }

    /// Sets the visible states of the lecture that a scenario contains.
    void setLecture(ExplorationTree tree, List<ExplorationNode> path) {
        scenarioLectures.put(tree, new Lecture(tree, path));
        presentedLectures.remove(tree);
        if (isPresenting()) {
            presentedLectures.put(tree, Optional.ofNullable(scenarioLectures.get(tree)));
        }
    }

    /// Returns the lecture in progress. An author who adds steps at its end is not on a detour.
    private Optional<Lecture> lecture() {
        return exploreViewModel
                .explorationTree()
                .flatMap(tree ->
                        isPresenting()
                                ? presentedLectures.getOrDefault(tree, Optional.empty())
                                : Optional.ofNullable(scenarioLectures.get(tree))
                                        .filter(it ->
                                                followsLectureStrictly()
                                                        || !it.isExtendedBy(tree.currentNode())));
    }

    /// Returns true if the lecture, rather than the last visited branch, is the path ahead.
    private boolean followsLectureStrictly() {
        return isPresenting() || quiz.currentQuestion().isPresent();
    }

    /// Returns true if Page Down and Page Up have slides to show.
    boolean hasSlides() {
        return quiz.currentQuestion().isPresent() || lecture().isPresent() || isOnDetour();
    }

    /// Returns true if a lecture is in progress, and has a slide after this one.
    boolean hasNextSlide() {
        return quiz.currentQuestion().isPresent()
                || lecture().filter(it -> !it.isAtEnd()).isPresent();
    }

    private boolean isOnLecture() {
        return lecture().filter(Lecture::isCurrent).isPresent();
    }

    public boolean isOnDetour() {
        return whatIf.variantName().isPresent()
                || lecture().filter(it -> !it.isCurrent()).isPresent();
    }

    /// Returns true if the user must answer a question before taking steps or searching.
    public boolean locksSteps() {
        return quiz.hasGradedQuestion() && !isPresenting();
    }

    /// Returns the path to save as a scenario's own steps, so that a detour remains a branch.
    List<ExplorationNode> mainPath(ExplorationTree tree) {
        return lecture()
                .filter(_ -> followsLectureStrictly())
                .map(Lecture::restorePath)
                .orElseGet(tree::activePath);
    }

    /// Returns the execution that the user follows, including the steps that questions hide.
    ManualExecution followedExecution(ExplorationSession session) {
        var path =
                lecture()
                        .filter(Lecture::isCurrent)
                        .map(Lecture::restorePath)
                        .orElseGet(session.tree()::activePath);
        return quiz.quizReplay()
                .filter(_ -> isOnLecture() && quiz.currentQuestion().isPresent())
                .map(replay ->
                        ManualExecution.of(
                                session.configuredModel().instance(),
                                replay.completeTrace().orElseThrow(),
                                replay.visibleReplay().scenario()))
                .orElseGet(() -> session.executionOf(path));
    }

    public WhatIfViewModel whatIf() {
        return whatIf;
    }

    ReadOnlyObjectProperty<Slide> slideProperty() {
        return slide.getReadOnlyProperty();
    }

    /// Shows the next state of a detour or of a branch that the user explores. Otherwise turns
    /// the page.
    public void goForward() {
        boolean hasStepAhead = currentNode().flatMap(ExplorationNode::lastVisitedChild).isPresent();
        if (isOnDetour() && (hasStepAhead || !followsLectureStrictly())
                || !followsLectureStrictly() && hasStepAhead && upcomingQuestions().isEmpty()) {
            exploreViewModel.stepForward();
        } else {
            turnPage();
        }
    }

    /// Returns from a detour to the state where it began. Otherwise reveals the answer to the
    /// asked question, or shows the lecture's next question or state.
    public void turnPage() {
        if (whatIf.variantName().isPresent()) {
            whatIf.leave();
            return;
        }
        if (isOnDetour()) {
            exploreViewModel.playback().stop();
            returnToLecture();
            return;
        }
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

    private void returnToLecture() {
        var question = questionBeforeDetour;
        exploreViewModel.moveTo(lecture().orElseThrow().lastShownNode());
        question.ifPresent(it -> showQuestion(upcomingQuestions().indexOf(it)));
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
                .filter(tree ->
                        isOnDetour()
                                ? followsLectureStrictly()
                                        || tree.currentNode().lastVisitedChild().isPresent()
                                : !isAtEnd() || isPresenting() && nextParts.containsKey(tree))
                .isPresent();
    }

    private boolean isAtEnd() {
        return quiz.currentQuestion().isEmpty()
                && lecture()
                        .filter(_ -> followsLectureStrictly())
                        .map(Lecture::isAtEnd)
                        .orElseGet(() ->
                                currentNode().flatMap(ExplorationNode::lastVisitedChild).isEmpty());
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
        return quiz.currentQuestion().isPresent() && !isOnDetour()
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
            lecture()
                    .flatMap(Lecture::nextNode)
                    .ifPresentOrElse(exploreViewModel::moveTo, exploreViewModel::stepForward);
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
                        .map(node -> new Slide(Optional.empty(), questionsAbout(node.depth())))
                        .orElseGet(() -> new Slide(quiz.currentQuestion(), List.of())));
    }

    /// Returns the quiz questions about the state that follows the current one in the
    /// scenario.
    private List<QuizQuestion> upcomingQuestions() {
        return currentNode().map(node -> questionsAbout(node.depth() + 1)).orElse(List.of());
    }

    /// Returns the quiz questions about the scenario's state after `stepCount` steps. A detour
    /// has none.
    private List<QuizQuestion> questionsAbout(int stepCount) {
        return quiz.quizReplay().stream()
                .filter(_ -> isOnLecture())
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
