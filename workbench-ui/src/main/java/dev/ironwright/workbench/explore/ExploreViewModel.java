package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Trace;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.workbench.explore.hosts.ActionListRow;
import dev.ironwright.workbench.explore.hosts.ActionListViewModel;
import dev.ironwright.workbench.explore.steps.AvailableSteps;
import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.explore.tree.ExplorationHistory;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.files.ExportWriter;
import dev.ironwright.workbench.picture.ExecutionDiagrams;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.TraceViewModel;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyLongProperty;
import javafx.beans.property.ReadOnlyLongWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The state of the Explore page: a tree of states, whose branches the user or the checker wrote.
/// Steps take effect immediately; successors, claims and diagrams are then computed in the
/// background.
public final class ExploreViewModel {

    private final BackendServices.ExplorerFactory explorationFactory;
    private final Threads threads;
    private final ReadOnlyObjectWrapper<Optional<ExplorationSession>> session =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<GlobalState>> initialStates =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyLongWrapper positionChangeCount = new ReadOnlyLongWrapper();
    private final ReadOnlyLongWrapper annotationChangeCount = new ReadOnlyLongWrapper();
    private final ReadOnlyStringWrapper errorMessage = new ReadOnlyStringWrapper("");
    private final ActionListViewModel actionListViewModel =
            new ActionListViewModel(this::takeChosenStep);
    private final TraceViewModel traceViewModel;
    private final PathDiagrams pathDiagrams;
    private final BranchNavigation branches = new BranchNavigation(this);
    private final ExecutionDiagrams diagrams;
    private final AskViewModel ask;
    private final ScenarioViewModel scenario;
    private final ExplorationHistory explorationHistory = new ExplorationHistory();
    private final PlaybackViewModel playback;
    private final InspectionViewModel inspection;
    private final PresentationViewModel presentation;
    private final SuspectsViewModel suspects;
    private final NetworkViewModel network = new NetworkViewModel(this);
    private final BooleanProperty bugHuntMode = new SimpleBooleanProperty();
    private final BooleanProperty presentationMode = new SimpleBooleanProperty();
    private String modelName = "";

    private boolean isLoadingSession;
    private final BackgroundJob<Void> backgroundJob;

    public ExploreViewModel(BackendServices services, Threads threads, ExportWriter exportWriter) {
        explorationFactory = services.explorerFactory();
        this.threads = threads;
        backgroundJob = new BackgroundJob<>(threads);
        traceViewModel = new TraceViewModel(services.codeGenerator(), threads, branches);
        diagrams = new ExecutionDiagrams(threads);
        pathDiagrams =
                new PathDiagrams(
                        traceViewModel, diagrams, threads, this::onNotesChanged, this::showError);
        ask = new AskViewModel(this, threads);
        scenario = new ScenarioViewModel(this, services, threads, exportWriter);
        playback = new PlaybackViewModel(this, threads);

        inspection =
                new InspectionViewModel(
                        threads, traceViewModel.showsCodeProperty(), presentationMode);
        presentation = new PresentationViewModel(this, services, threads);
        suspects = new SuspectsViewModel(this, threads);
        bugHuntMode.subscribe((_, _) -> session.get().ifPresent(_ -> onPositionChanged()));
        presentationMode.subscribe((_, _) -> session.get().ifPresent(_ -> onPositionChanged()));
    }

    ReadOnlyObjectProperty<Optional<ExplorationSession>> sessionProperty() {
        return session.getReadOnlyProperty();
    }

    /// Returns true if an exploration is open or is being opened.
    public boolean isOpen() {
        return isLoadingSession || session.get().isPresent();
    }

    public Optional<ConfiguredModel> configuredModel() {
        return session.get().map(ExplorationSession::configuredModel);
    }

    public Optional<ExplorationTree> explorationTree() {
        return session.get().map(ExplorationSession::tree);
    }

    /// Returns the current path with its faults.
    public Optional<ManualExecution> activeExecution() {
        return session.get().map(it -> it.executionOf(it.tree().activePath()));
    }

    /// A counter that changes whenever the tree or current state changes.
    public ReadOnlyLongProperty positionChangeCountProperty() {
        return positionChangeCount.getReadOnlyProperty();
    }

    /// A counter that changes whenever claim results or notes change.
    public ReadOnlyLongProperty annotationChangeCountProperty() {
        return annotationChangeCount.getReadOnlyProperty();
    }

    /// The initial states to choose from.
    public ReadOnlyObjectProperty<List<GlobalState>> initialStatesProperty() {
        return initialStates.getReadOnlyProperty();
    }

    /// The latest model error, or an empty string.
    public ReadOnlyStringProperty errorMessageProperty() {
        return errorMessage.getReadOnlyProperty();
    }

    public ActionListViewModel actionList() {
        return actionListViewModel;
    }

    public TraceViewModel traceViewModel() {
        return traceViewModel;
    }

    public BranchNavigation branches() {
        return branches;
    }

    public ExecutionDiagrams diagrams() {
        return diagrams;
    }

    public AskViewModel ask() {
        return ask;
    }

    public ScenarioViewModel scenario() {
        return scenario;
    }

    public PlaybackViewModel playback() {
        return playback;
    }

    public PresentationViewModel presentation() {
        return presentation;
    }

    public SuspectsViewModel suspects() {
        return suspects;
    }

    public NetworkViewModel network() {
        return network;
    }

    public InspectionViewModel inspection() {
        return inspection;
    }

    /// True in presentation mode, which hides the steps after the current state.
    public BooleanProperty presentationModeProperty() {
        return presentationMode;
    }

    /// Starts a new exploration at the first initial state.
    public void beginExploration(ConfiguredModel configuredModel) {
        var exploredModel = exploredModelOf(configuredModel);
        clearSession();
        backgroundJob.start(
                exploredModel.exploration(false)::initialStates,
                modelInitialStates -> {
                    if (modelInitialStates.isEmpty()) {
                        errorMessage.set(
                                "The model has no initial state. Check its setup and bounds.");
                    } else {
                        openSession(
                                new ExplorationSession(
                                        configuredModel,
                                        exploredModel,
                                        modelInitialStates,
                                        new ExplorationTree(modelInitialStates.getFirst())));
                        scenario.onStartedFromModel(configuredModel, modelInitialStates.getFirst());
                    }
                },
                this::showError);
    }

    /// Explores from the end of a trace.
    public void beginExploration(ConfiguredModel configuredModel, Trace trace) {
        beginExploration(configuredModel, trace, trace.transitions().size());
    }

    /// Explores from one state of a trace. Reuses the tree if the model is the same, or if the
    /// trace continues one of its paths.
    public void beginExploration(ConfiguredModel configuredModel, Trace trace, int stateIndex) {
        var matchingSession =
                session.get()
                        .filter(currentSession -> currentSession.includesTracesOf(configuredModel));
        if (matchingSession.isPresent()) {
            scenario.runWithoutMarkingUnsaved(
                    matchingSession.get().tree(),
                    () -> addTrace(trace, pathNodes -> pathNodes.get(stateIndex)));
            return;
        }
        var exploredModel = exploredModelOf(configuredModel);
        clearSession();
        backgroundJob.start(
                exploredModel.exploration(false)::initialStates,
                modelInitialStates -> {
                    var tree = new ExplorationTree(trace.initial());
                    tree.moveTo(tree.addTrace(trace).get(stateIndex));
                    openSession(
                            new ExplorationSession(
                                    configuredModel, exploredModel, modelInitialStates, tree));
                    scenario.onStartedFromTrace(configuredModel, tree);
                },
                this::showError);
    }

    ExploredModel exploredModelOf(ConfiguredModel subject) {
        return new ExploredModel(explorationFactory, subject.instance(), subject.searchPlan());
    }

    /// Starts a new exploration from a scenario file.
    public void openScenario(Path file) {
        clearSession();
        scenario.openScenario(file);
    }

    /// Switches to the given exploration, retaining the previous one.
    void openSession(ExplorationSession newSession) {
        showSession(newSession);
        onPositionChanged();
    }

    private void showSession(ExplorationSession newSession) {
        playback.pause();
        var newModelName = newSession.configuredModel().instance().model().type().getName();
        if (!newModelName.equals(modelName)) {
            modelName = newModelName;
            actionListViewModel.filterTextProperty().set("");
        }
        traceViewModel.selectModel(newSession.configuredModel().modelNameOrPath());
        isLoadingSession = false;
        errorMessage.set("");
        if (session.get().filter(newSession::hasSameTree).isEmpty()) {
            ask.reset();
            session.get()
                    .ifPresent(previousSession -> scenario.storeMetadata(previousSession.tree()));
            pathDiagrams.clear();
            inspection.showSession(newSession, presentationMode.get());
            initialStates.set(newSession.initialStates());
            session.set(Optional.of(newSession));
            scenario.restoreMetadata(newSession);
        }
    }

    ExplorationHistory explorationHistory() {
        return explorationHistory;
    }

    /// Undoes the last step, jump, removal or switch between explorations.
    public void undo() {
        // Without a session, the latest exploration has failed or is still loading.
        (session.get().isEmpty() ? explorationHistory.currentLocation() : explorationHistory.undo())
                .ifPresent(this::restorePosition);
    }

    public void redo() {
        explorationHistory.redo().ifPresent(this::restorePosition);
    }

    /// Jumps to a position in any exploration.
    void restorePosition(ExplorationHistory.Location location) {
        backgroundJob.discardRun();
        showSession(location.session());
        location.session().tree().moveTo(location.node());
        onPositionChanged();
    }

    /// Removes a node and its descendants from the tree.
    public void removeBranch(ExplorationNode branchRoot) {
        session.get()
                .ifPresent(currentSession ->
                        currentSession
                                .tree()
                                .removeBranch(branchRoot)
                                .ifPresent(branchRemoval -> {
                                    var node = currentSession.tree().currentNode();
                                    explorationHistory.recordEdit(
                                            branchRemoval,
                                            new ExplorationHistory.Location(currentSession, node));
                                    onPositionChanged();
                                }));
    }

    void closeExploration() {
        clearSession();
        isLoadingSession = false;
    }

    /// Returns true during a manual bug hunt, and while a graded question is open.
    public boolean isSearchDisabled() {
        return bugHuntMode.get() || presentation.locksSteps();
    }

    /// True during a manual bug hunt, which disables searches.
    public BooleanProperty bugHuntModeProperty() {
        return bugHuntMode;
    }

    void clearSession() {
        isLoadingSession = true;
        playback.pause();
        playback.onPositionChanged();
        ask.reset();
        session.get().ifPresent(previousSession -> scenario.storeMetadata(previousSession.tree()));
        session.set(Optional.empty());
        initialStates.set(List.of());
        errorMessage.set("");
        actionListViewModel.clear();
        pathDiagrams.clear();
        scenario.reset();
        positionChangeCount.set(positionChangeCount.get() + 1);
        backgroundJob.discardRun();
    }

    private void takeChosenStep(ActionListRow.StepEntry chosenStep) {
        takeStep(chosenStep.transition());
    }

    /// Returns the steps of the current state, unless they are being loaded or are locked.
    Optional<AvailableSteps> availableSteps() {
        return actionListViewModel.availableSteps().filter(_ -> !presentation.locksSteps());
    }

    /// Takes a step after any unfinished commands, or reports that it is no longer enabled.
    public void takeStep(Trace.Transition step) {
        playback.takeStep(step);
    }

    public HostsViewModel hosts() {
        return new HostsViewModel(this);
    }

    /// Returns true if the exploration starts with a counterexample to induction.
    public boolean mayStartUnreachable() {
        return session.get().filter(ExplorationSession::mayStartUnreachable).isPresent();
    }

    /// Returns the subject of a search from the current state.
    public Optional<ConfiguredModel> searchFromHere(Plan plan) {
        return session.get().map(currentSession -> currentSession.searchFromCurrentState(plan));
    }

    public void stepBack() {
        playback.pause();
        session.get()
                .filter(currentSession -> currentSession.tree().currentNode().parent().isPresent())
                .ifPresent(currentSession -> {
                    currentSession.tree().stepBack();
                    onPositionChanged();
                });
    }

    public void stepForward() {
        session.get()
                .filter(currentSession ->
                        currentSession.tree().currentNode().lastVisitedChild().isPresent())
                .ifPresent(currentSession -> {
                    currentSession.tree().stepForward();
                    onPositionChanged();
                });
    }

    /// Moves to the initial state, keeping the tree.
    public void goToInitialState() {
        explorationTree()
                .ifPresent(
                        currentTree -> moveTo(currentTree.currentNode().pathFromRoot().getFirst()));
    }

    /// Moves to the initial state with this index.
    public void goToInitialState(int initialStateIndex) {
        session.get()
                .filter(_ ->
                        initialStateIndex >= 0 && initialStateIndex < initialStates.get().size())
                .ifPresent(currentSession -> {
                    currentSession.tree().moveToRoot(initialStates.get().get(initialStateIndex));
                    onPositionChanged();
                });
    }

    public void moveTo(ExplorationNode node) {
        playback.pause();
        session.get()
                .filter(currentSession -> currentSession.tree().currentNode() != node)
                .ifPresent(currentSession -> {
                    currentSession.tree().moveTo(node);
                    onPositionChanged();
                });
    }

    void moveAlongPath(int pathIndex) {
        pathDiagrams.expandRunAt(pathIndex);
        explorationTree()
                .map(ExplorationTree::activePath)
                .filter(pathNodes -> pathIndex < pathNodes.size())
                .ifPresent(pathNodes -> moveTo(pathNodes.get(pathIndex)));
    }

    /// Adds a trace to the tree, and moves to the node that `nodeSelector` picks from its nodes.
    void addTrace(Trace trace, Function<List<ExplorationNode>, ExplorationNode> nodeSelector) {
        explorationTree()
                .ifPresent(currentTree -> {
                    var pathNodes = currentTree.addTrace(trace);
                    currentTree.moveTo(nodeSelector.apply(pathNodes));
                    onPositionChanged();
                });
    }

    /// Notifies the views that a note or role change has been added or changed.
    void onNotesChanged() {
        annotationChangeCount.set(annotationChangeCount.get() + 1);
    }

    /// Recomputes the actions, diagrams and claims for the current state.
    void onPositionChanged() {
        backgroundJob.discardRun();
        var currentSession = session.get().orElseThrow();
        var node = currentSession.tree().currentNode();
        explorationHistory.recordMove(new ExplorationHistory.Location(currentSession, node));
        var pathNodes = visiblePath(currentSession.tree());
        ask.onPositionChanged();
        scenario.clearSavedMessage();
        playback.onPositionChanged();
        var checked =
                currentSession
                        .tree()
                        .checkedTraceEndingIn(pathNodes.getLast())
                        .filter(_ -> !presentationMode.get());
        pathDiagrams.show(currentSession, pathNodes, checked);
        if (endsInModelError(currentSession.tree(), node)) {
            actionListViewModel.showFailure();
        } else {
            actionListViewModel.loadActions(
                    backgroundJob, currentSession, bugHuntMode.get(), this::showError);
        }
        positionChangeCount.set(positionChangeCount.get() + 1);
        inspection.onPositionChanged(currentSession.tree());
        if (!endsInModelError(currentSession.tree(), pathNodes.getLast())) {
            new PathClaims(threads, this::showClaimResults, errorMessage::set)
                    .evaluate(currentSession, backgroundJob.stopControl());
        }
    }

    /// The model has already failed in such a state, perhaps in an endless loop.
    private static boolean endsInModelError(ExplorationTree tree, ExplorationNode node) {
        return tree.checkedTraceEndingIn(node)
                .filter(it -> it.outcome() == DisplayedTrace.TraceOutcome.MODEL_ERROR)
                .isPresent();
    }

    private List<ExplorationNode> visiblePath(ExplorationTree tree) {
        return presentationMode.get() || scenario.questions().currentQuestion().isPresent()
                ? tree.currentNode().pathFromRoot()
                : tree.activePath();
    }

    private void showClaimResults() {
        explorationTree()
                .filter(_ -> traceViewModel.displayedTraceProperty().get().isEmpty())
                .map(currentTree -> visiblePath(currentTree).getLast())
                .ifPresent(lastNode -> traceViewModel.endsInFailure.set(lastNode.violatesClaim()));
        annotationChangeCount.set(annotationChangeCount.get() + 1);
    }

    private void showError(Throwable failure) {
        isLoadingSession = false;
        errorMessage.set(String.valueOf(failure.getMessage()));
        actionListViewModel.showFailure();
    }
}
