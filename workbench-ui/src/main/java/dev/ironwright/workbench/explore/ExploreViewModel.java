package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Trace;
import dev.ironwright.workbench.explore.hosts.Choice;
import dev.ironwright.workbench.explore.hosts.ChoicesViewModel;
import dev.ironwright.workbench.explore.steps.AvailableSteps;
import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.explore.tree.ExplorationHistory;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.files.Outputs;
import dev.ironwright.workbench.picture.ExecutionDiagrams;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Exploration.ClaimResults;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.PathViewModel;
import dev.ironwright.workbench.trace.PathViewModel.Content;
import dev.ironwright.workbench.trace.detail.ChainsViewModel;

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

/// The state of an interactive exploration. Steps take effect immediately; successors, claims
/// and diagrams are then computed in the background.
public final class ExploreViewModel {

    private final Services.Explore explorationFactory;
    private final Threads threads;
    private final ReadOnlyObjectWrapper<Optional<ExplorationSession>> session =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<GlobalState>> initialStates =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyLongWrapper positionVersion = new ReadOnlyLongWrapper();
    private final ReadOnlyLongWrapper annotationVersion = new ReadOnlyLongWrapper();
    private final ReadOnlyStringWrapper problem = new ReadOnlyStringWrapper("");
    private final ChoicesViewModel choices = new ChoicesViewModel(this::step);
    private final PathViewModel path = new PathViewModel(this::moveAlongPath);
    private final ChainsViewModel chains;
    private final ExecutionDiagrams diagrams;
    private final ShortestPathViewModel shortestPath;
    private final ScenarioViewModel scenario;
    private final ExplorationHistory explorations = new ExplorationHistory();
    private final PlaybackViewModel playback;
    private final InspectionViewModel inspection;
    private final BooleanProperty bugHuntMode = new SimpleBooleanProperty();
    private final BooleanProperty presenting = new SimpleBooleanProperty();
    private String modelName = "";

    private boolean loading;
    private final BackgroundJob<Void> job;

    public ExploreViewModel(Services services, Threads threads, Outputs outputs) {
        explorationFactory = services.explore();
        this.threads = threads;
        job = new BackgroundJob<>(threads);
        chains = new ChainsViewModel(threads);
        diagrams = new ExecutionDiagrams(threads);
        shortestPath = new ShortestPathViewModel(this, threads);
        scenario = new ScenarioViewModel(this, services, threads, outputs);
        playback = new PlaybackViewModel(this, threads);
        inspection = new InspectionViewModel(services.codeGenerator(), threads);
        bugHuntMode.subscribe((_, _) -> session.get().ifPresent(_ -> positionChanged()));
        presenting.subscribe((_, _) -> session.get().ifPresent(_ -> positionChanged()));
    }

    ReadOnlyObjectProperty<Optional<ExplorationSession>> sessionProperty() {
        return session.getReadOnlyProperty();
    }

    /// Returns true if an exploration is open or is being opened.
    public boolean isOpen() {
        return loading || session.get().isPresent();
    }

    public Optional<Subject> subject() {
        return session.get().map(ExplorationSession::subject);
    }

    public Optional<ExplorationTree> tree() {
        return session.get().map(ExplorationSession::tree);
    }

    /// A counter that changes whenever the tree or current state changes.
    public ReadOnlyLongProperty positionVersionProperty() {
        return positionVersion.getReadOnlyProperty();
    }

    /// A counter that changes whenever claim results or notes change.
    public ReadOnlyLongProperty annotationVersionProperty() {
        return annotationVersion.getReadOnlyProperty();
    }

    /// The initial states to choose from.
    public ReadOnlyObjectProperty<List<GlobalState>> initialStatesProperty() {
        return initialStates.getReadOnlyProperty();
    }

    /// The latest model error, or an empty string.
    public ReadOnlyStringProperty problemProperty() {
        return problem.getReadOnlyProperty();
    }

    public ChoicesViewModel choices() {
        return choices;
    }

    public PathViewModel path() {
        return path;
    }

    public ChainsViewModel chains() {
        return chains;
    }

    public ExecutionDiagrams diagrams() {
        return diagrams;
    }

    public ShortestPathViewModel shortestPath() {
        return shortestPath;
    }

    public ScenarioViewModel scenario() {
        return scenario;
    }

    public PlaybackViewModel playback() {
        return playback;
    }

    public InspectionViewModel inspection() {
        return inspection;
    }

    /// True in presentation mode, which hides the steps after the current state.
    public BooleanProperty presentingProperty() {
        return presenting;
    }

    /// Starts a new exploration at the first initial state.
    public void begin(Subject subject) {
        var model = new ExploredModel(explorationFactory, subject.instance(), subject.plan());
        clear();
        job.start(
                model.exploration(false)::initial,
                states -> {
                    if (states.isEmpty()) {
                        problem.set("The model has no initial state. Check its setup and bounds.");
                    } else {
                        open(
                                new ExplorationSession(
                                        subject,
                                        model,
                                        states,
                                        new ExplorationTree(states.getFirst())));
                        scenario.startedFromModel(subject, states.getFirst());
                    }
                },
                this::showError);
    }

    /// Explores from the end of a trace.
    public void begin(Subject subject, Trace trace) {
        begin(subject, trace, trace.transitions().size());
    }

    /// Explores from one state of a trace. Reuses the tree if the model is the same, or if the
    /// trace continues one of its paths.
    public void begin(Subject subject, Trace trace, int state) {
        var matchingSession = session.get().filter(current -> current.includes(subject));
        if (matchingSession.isPresent()) {
            scenario.withoutUnsavedChanges(
                    matchingSession.get().tree(), () -> addTrace(trace, nodes -> nodes.get(state)));
            return;
        }
        var model = new ExploredModel(explorationFactory, subject.instance(), subject.plan());
        clear();
        job.start(
                model.exploration(false)::initial,
                states -> {
                    var tree = new ExplorationTree(trace.initial());
                    tree.moveTo(tree.addTrace(trace).get(state));
                    open(new ExplorationSession(subject, model, states, tree));
                    scenario.startedFromTrace(subject, tree);
                },
                this::showError);
    }

    /// Starts a new exploration from a scenario file.
    public void openScenario(Path file) {
        clear();
        scenario.open(file);
    }

    /// Switches to the given exploration, retaining the previous one.
    void open(ExplorationSession next) {
        show(next);
        positionChanged();
    }

    private void show(ExplorationSession next) {
        playback.pause();
        var name = next.subject().instance().model().type().getName();
        if (!name.equals(modelName)) {
            modelName = name;
            choices.filterProperty().set("");
            inspection.watches().clear();
        }
        loading = false;
        problem.set("");
        if (session.get().filter(next::hasSameTree).isEmpty()) {
            shortestPath.cancel();
            session.get().ifPresent(before -> scenario.storeMetadata(before.tree()));
            initialStates.set(next.initial());
            session.set(Optional.of(next));
            scenario.restoreMetadata(next);
        }
    }

    ExplorationHistory explorations() {
        return explorations;
    }

    /// Undoes the last step, jump, removal or switch between explorations.
    public void undo() {
        // Without a session, the latest exploration has failed or is still loading.
        (session.get().isEmpty() ? explorations.current() : explorations.undo())
                .ifPresent(this::restorePosition);
    }

    public void redo() {
        explorations.redo().ifPresent(this::restorePosition);
    }

    /// Jumps to a position in any exploration.
    void restorePosition(ExplorationHistory.Location location) {
        job.discard();
        show(location.session());
        location.session().tree().moveTo(location.node());
        positionChanged();
    }

    /// Removes a node and its descendants from the tree.
    public void remove(ExplorationNode branch) {
        session.get()
                .ifPresent(current ->
                        current.tree()
                                .remove(branch)
                                .ifPresent(removed -> {
                                    var node = current.tree().current();
                                    explorations.recordEdit(
                                            removed,
                                            new ExplorationHistory.Location(current, node));
                                    positionChanged();
                                }));
    }

    void close() {
        clear();
        loading = false;
    }

    /// Returns true during a manual bug hunt, and while a quiz question is open.
    public boolean isSearchDisabled() {
        return bugHuntMode.get() || scenario.questions().question().isPresent();
    }

    /// True during a manual bug hunt, which disables searches.
    public BooleanProperty bugHuntProperty() {
        return bugHuntMode;
    }

    private void clear() {
        loading = true;
        playback.pause();
        playback.positionChanged();
        shortestPath.cancel();
        session.get().ifPresent(before -> scenario.storeMetadata(before.tree()));
        session.set(Optional.empty());
        initialStates.set(List.of());
        problem.set("");
        choices.clear();
        path.clear();
        chains.clear();
        diagrams.clear();
        scenario.reset();
        positionVersion.set(positionVersion.get() + 1);
        job.discard();
    }

    private void step(Choice.Step step) {
        take(step.transition());
    }

    /// Returns the steps of the current state, unless they are being loaded or a question is open.
    Optional<AvailableSteps> availableSteps() {
        return choices.availableSteps().filter(_ -> scenario.questions().question().isEmpty());
    }

    /// Takes a step, unless it belongs to an outdated action list or a question is open.
    public void take(Trace.Transition step) {
        availableSteps()
                .flatMap(availableSteps ->
                        availableSteps.offers().stream()
                                .filter(it -> it.transition().equals(step))
                                .findFirst())
                .ifPresent(offer -> {
                    tree().orElseThrow().step(offer);
                    positionChanged();
                });
    }

    public HostsViewModel hosts() {
        return new HostsViewModel(this);
    }

    /// Returns the subject of a search from the current state.
    public Optional<Subject> searchFromHere(Plan plan) {
        return session.get().map(current -> current.searchFromCurrent(plan));
    }

    public void back() {
        playback.pause();
        session.get()
                .filter(current -> current.tree().current().parent().isPresent())
                .ifPresent(current -> {
                    current.tree().back();
                    positionChanged();
                });
    }

    public void forward() {
        session.get()
                .filter(current -> current.tree().current().recentChild().isPresent())
                .ifPresent(current -> {
                    current.tree().forward();
                    positionChanged();
                });
    }

    /// Moves to the initial state, keeping the tree.
    public void restart() {
        tree().ifPresent(current -> moveTo(current.current().pathFromRoot().getFirst()));
    }

    /// Moves to the initial state with this index.
    public void restart(int index) {
        session.get()
                .filter(_ -> index >= 0 && index < initialStates.get().size())
                .ifPresent(current -> {
                    current.tree().moveToRoot(initialStates.get().get(index));
                    positionChanged();
                });
    }

    public void moveTo(ExplorationNode node) {
        playback.pause();
        session.get()
                .filter(current -> current.tree().current() != node)
                .ifPresent(current -> {
                    current.tree().moveTo(node);
                    positionChanged();
                });
    }

    private void moveAlongPath(int index) {
        tree().map(ExplorationTree::path)
                .filter(nodes -> index < nodes.size())
                .ifPresent(nodes -> moveTo(nodes.get(index)));
    }

    /// Adds a trace to the tree, and moves to the node that `selectNode` picks from its nodes.
    void addTrace(Trace trace, Function<List<ExplorationNode>, ExplorationNode> selectNode) {
        tree().ifPresent(currentTree -> {
            var nodes = currentTree.addTrace(trace);
            currentTree.moveTo(selectNode.apply(nodes));
            positionChanged();
        });
    }

    /// Notifies the views that a note has changed.
    void notesChanged() {
        annotationVersion.set(annotationVersion.get() + 1);
    }

    /// Recomputes the actions, diagrams and claims for the current state.
    void positionChanged() {
        job.discard();
        var current = session.get().orElseThrow();
        var node = current.tree().current();
        explorations.recordMove(new ExplorationHistory.Location(current, node));
        shortestPath.positionChanged();
        playback.positionChanged();
        choices.load(job, current, bugHuntMode.get(), this::showError);
        positionVersion.set(positionVersion.get() + 1);
        updateDiagrams(current);
        inspection.show(current, visiblePath(current.tree()));
        evaluateClaims(current, current.tree().path());
    }

    private List<ExplorationNode> visiblePath(ExplorationTree tree) {
        return presenting.get() ? tree.current().pathFromRoot() : tree.path();
    }

    private void updateDiagrams(ExplorationSession current) {
        var nodes = visiblePath(current.tree());
        var trace = nodes.getLast().trace();
        int selectedIndex = current.tree().current().depth();
        job.add(
                () -> Content.of(current.subject().instance(), trace, selectedIndex),
                content -> {
                    path.show(content, selectedIndex);
                    chains.show(current.subject().instance(), trace.states(), selectedIndex);
                    diagrams.show(current.subject().instance(), trace, selectedIndex);
                    path.setFailing(nodes.getLast().violatesClaim());
                },
                this::showError);
    }

    /// Evaluates the claims, in the background, in each of these states that is not yet
    /// checked.
    private void evaluateClaims(ExplorationSession current, List<ExplorationNode> nodes) {
        for (var node : nodes) {
            if (node.claimResults().isEmpty()) {
                threads.submit(
                        () -> current.evaluateClaims(node),
                        results -> storeClaimResults(node, results),
                        thrown -> problem.set(String.valueOf(thrown.getMessage())));
            }
        }
    }

    private void storeClaimResults(ExplorationNode node, ClaimResults results) {
        node.setClaimResults(results);
        tree().map(current -> visiblePath(current).getLast())
                .ifPresent(end -> path.setFailing(end.violatesClaim()));
        annotationVersion.set(annotationVersion.get() + 1);
    }

    private void showError(Throwable thrown) {
        loading = false;
        problem.set(String.valueOf(thrown.getMessage()));
        choices.showFailure();
    }
}
