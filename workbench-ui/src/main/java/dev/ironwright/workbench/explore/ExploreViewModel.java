package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Trace;
import dev.ironwright.workbench.explore.hosts.Choice;
import dev.ironwright.workbench.explore.hosts.ChoicesViewModel;
import dev.ironwright.workbench.explore.steps.ExploredModel;
import dev.ironwright.workbench.explore.steps.Situation;
import dev.ironwright.workbench.explore.tree.ExplorationNode;
import dev.ironwright.workbench.explore.tree.ExplorationSession;
import dev.ironwright.workbench.explore.tree.ExplorationTree;
import dev.ironwright.workbench.explore.tree.Explorations;
import dev.ironwright.workbench.files.Outputs;
import dev.ironwright.workbench.picture.ExecutionDiagrams;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Exploration.Standing;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.PathViewModel;
import dev.ironwright.workbench.trace.PathViewModel.Drawn;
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

    private final Services.Explore explore;
    private final Threads threads;
    private final ReadOnlyObjectWrapper<Optional<ExplorationSession>> session =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<GlobalState>> initial =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyLongWrapper moves = new ReadOnlyLongWrapper();
    private final ReadOnlyLongWrapper marks = new ReadOnlyLongWrapper();
    private final ReadOnlyStringWrapper problem = new ReadOnlyStringWrapper("");
    private final ChoicesViewModel choices = new ChoicesViewModel(this::step);
    private final PathViewModel path = new PathViewModel(this::goAlong);
    private final ChainsViewModel chains;
    private final ExecutionDiagrams diagrams;
    private final ShortestPathViewModel way;
    private final ScenarioViewModel scenario;
    private final Explorations explorations = new Explorations();
    private final PlaybackViewModel playback;
    private final InspectionViewModel inspection;
    private final BooleanProperty hunting = new SimpleBooleanProperty();
    private final BooleanProperty presenting = new SimpleBooleanProperty();
    private String modelName = "";

    private boolean opening;
    private final BackgroundJob<Void> job;

    public ExploreViewModel(Services services, Threads threads, Outputs outputs) {
        explore = services.explore();
        this.threads = threads;
        job = new BackgroundJob<>(threads);
        chains = new ChainsViewModel(threads);
        diagrams = new ExecutionDiagrams(threads);
        way = new ShortestPathViewModel(this, threads);
        scenario = new ScenarioViewModel(this, services, threads, outputs);
        playback = new PlaybackViewModel(this, threads);
        inspection = new InspectionViewModel(services.coder(), threads);
        hunting.subscribe((_, _) -> session.get().ifPresent(_ -> moved()));
        presenting.subscribe((_, _) -> session.get().ifPresent(_ -> moved()));
    }

    ReadOnlyObjectProperty<Optional<ExplorationSession>> sessionProperty() {
        return session.getReadOnlyProperty();
    }

    /// True when something is explored, or is just being opened.
    public boolean begun() {
        return opening || session.get().isPresent();
    }

    public Optional<Subject> subject() {
        return session.get().map(ExplorationSession::subject);
    }

    public Optional<ExplorationTree> visits() {
        return session.get().map(ExplorationSession::visits);
    }

    /// A counter that changes whenever the tree or current state changes.
    public ReadOnlyLongProperty movesProperty() {
        return moves.getReadOnlyProperty();
    }

    /// A counter that changes whenever claim results or notes change.
    public ReadOnlyLongProperty marksProperty() {
        return marks.getReadOnlyProperty();
    }

    /// The initial states to choose from.
    public ReadOnlyObjectProperty<List<GlobalState>> initialProperty() {
        return initial.getReadOnlyProperty();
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

    public ShortestPathViewModel way() {
        return way;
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
        var model = new ExploredModel(explore, subject.instance(), subject.plan());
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
                        scenario.begun(subject, states.getFirst());
                    }
                },
                this::fail);
    }

    /// Explores from the end of a trace.
    public void begin(Subject subject, Trace trace) {
        begin(subject, trace, trace.transitions().size());
    }

    /// Explores from one state of a trace. Reuses the tree if the model is the same, or if the
    /// trace continues one of its paths.
    public void begin(Subject subject, Trace trace, int state) {
        var known = session.get().filter(now -> now.includes(subject));
        if (known.isPresent()) {
            scenario.withoutUnsavedChanges(
                    known.get().visits(), () -> follow(trace, nodes -> nodes.get(state)));
            return;
        }
        var model = new ExploredModel(explore, subject.instance(), subject.plan());
        clear();
        job.start(
                model.exploration(false)::initial,
                states -> {
                    var visits = new ExplorationTree(trace.initial());
                    visits.go(visits.follow(trace).get(state));
                    open(new ExplorationSession(subject, model, states, visits));
                    scenario.found(subject, visits);
                },
                this::fail);
    }

    /// Starts a new exploration from a scenario file.
    public void openScenario(Path file) {
        clear();
        scenario.open(file);
    }

    /// Switches to the given exploration, retaining the previous one.
    void open(ExplorationSession next) {
        show(next);
        moved();
    }

    private void show(ExplorationSession wanted) {
        playback.pause();
        var name = wanted.subject().instance().model().type().getName();
        if (!name.equals(modelName)) {
            modelName = name;
            choices.filterProperty().set("");
            inspection.watches().clear();
        }
        opening = false;
        problem.set("");
        if (session.get().filter(wanted::is).isEmpty()) {
            way.cancel();
            session.get().ifPresent(before -> scenario.leave(before.visits()));
            initial.set(wanted.initial());
            session.set(Optional.of(wanted));
            scenario.enter(wanted);
        }
    }

    Explorations explorations() {
        return explorations;
    }

    /// Undoes the last step, jump or removal, or goes back to what was explored before.
    public void undo() {
        // What was begun last may have failed, or may not have come yet.
        (session.get().isEmpty() ? explorations.here() : explorations.undo())
                .ifPresent(this::stand);
    }

    public void redo() {
        explorations.redo().ifPresent(this::stand);
    }

    /// Jumps to a position in any exploration.
    void stand(Explorations.Place place) {
        job.drop();
        show(place.session());
        place.session().visits().go(place.visit());
        moved();
    }

    /// Removes a visit from the tree, with all that was visited from it.
    public void remove(ExplorationNode branch) {
        session.get()
                .ifPresent(now ->
                        now.visits()
                                .remove(branch)
                                .ifPresent(removed -> {
                                    var here = now.visits().current();
                                    explorations.edited(removed, new Explorations.Place(now, here));
                                    moved();
                                }));
    }

    void close() {
        clear();
        opening = false;
    }

    /// True while nothing may be searched from here: the bug is to be found by hand, or a question is open.
    public boolean isHeld() {
        return hunting.get() || scenario.questions().question().isPresent();
    }

    /// True while the bug is to be found by hand: no search shows a way.
    public BooleanProperty huntingProperty() {
        return hunting;
    }

    private void clear() {
        opening = true;
        playback.pause();
        playback.moved();
        way.cancel();
        session.get().ifPresent(before -> scenario.leave(before.visits()));
        session.set(Optional.empty());
        initial.set(List.of());
        problem.set("");
        choices.clear();
        path.clear();
        chains.clear();
        diagrams.clear();
        scenario.forget();
        moves.set(moves.get() + 1);
        job.drop();
    }

    private void step(Choice.Step step) {
        take(step.transition());
    }

    /// Returns the steps of the current state, unless they are being loaded or a question is open.
    Optional<Situation> situation() {
        return choices.situation().filter(_ -> scenario.questions().question().isEmpty());
    }

    /// Takes a step, unless it belongs to an outdated action list or a question is open.
    public void take(Trace.Transition step) {
        situation()
                .flatMap(now ->
                        now.offers().stream()
                                .filter(it -> it.transition().equals(step))
                                .findFirst())
                .ifPresent(offer -> {
                    visits().orElseThrow().step(offer);
                    moved();
                });
    }

    public HostsViewModel hosts() {
        return new HostsViewModel(this);
    }

    /// Returns the subject of a search from the current state.
    public Optional<Subject> searchFromHere(Plan plan) {
        return session.get().map(now -> now.searchFromCurrent(plan));
    }

    public void back() {
        playback.pause();
        session.get()
                .filter(now -> now.visits().current().parent().isPresent())
                .ifPresent(now -> {
                    now.visits().back();
                    moved();
                });
    }

    public void forward() {
        session.get()
                .filter(now -> now.visits().current().recent().isPresent())
                .ifPresent(now -> {
                    now.visits().forward();
                    moved();
                });
    }

    /// Goes back to the initial state; everything visited stays.
    public void restart() {
        visits().ifPresent(now -> go(now.current().way().getFirst()));
    }

    /// Goes to the initial state at this place.
    public void restart(int place) {
        session.get()
                .filter(_ -> place >= 0 && place < initial.get().size())
                .ifPresent(now -> {
                    now.visits().begin(initial.get().get(place));
                    moved();
                });
    }

    public void go(ExplorationNode node) {
        playback.pause();
        session.get()
                .filter(now -> now.visits().current() != node)
                .ifPresent(now -> {
                    now.visits().go(node);
                    moved();
                });
    }

    private void goAlong(int index) {
        visits().map(ExplorationTree::path)
                .filter(all -> index < all.size())
                .ifPresent(all -> go(all.get(index)));
    }

    /// Visits what a trace visits, and stands at its beginning or end as `at` picks from its visits.
    void follow(Trace trace, Function<List<ExplorationNode>, ExplorationNode> at) {
        visits().ifPresent(now -> {
            var way = now.follow(trace);
            now.go(at.apply(way));
            moved();
        });
    }

    /// Notes changed.
    void remarked() {
        marks.set(marks.get() + 1);
    }

    /// Recomputes the actions, diagrams and claims for the current state.
    void moved() {
        job.drop();
        var now = session.get().orElseThrow();
        var here = now.visits().current();
        explorations.stand(new Explorations.Place(now, here));
        way.moved();
        playback.moved();
        choices.load(job, now, hunting.get(), this::fail);
        moves.set(moves.get() + 1);
        draw(now);
        inspection.show(now, shownPath(now.visits()));
        judge(now, now.visits().path());
    }

    private List<ExplorationNode> shownPath(ExplorationTree tree) {
        return presenting.get() ? tree.current().way() : tree.path();
    }

    private void draw(ExplorationSession now) {
        var whole = shownPath(now.visits());
        var trace = whole.getLast().trace();
        int at = now.visits().current().depth();
        job.add(
                () -> Drawn.of(now.subject().instance(), trace, at),
                drawn -> {
                    path.show(drawn, at);
                    chains.show(now.subject().instance(), trace.states(), at);
                    diagrams.show(now.subject().instance(), trace, at);
                    path.fail(whole.getLast().broken());
                },
                this::fail);
    }

    /// Evaluates the claims on each node that has no result yet.
    private void judge(ExplorationSession now, List<ExplorationNode> visits) {
        for (var node : visits) {
            if (node.standing().isEmpty()) {
                threads.ask(
                        () -> now.standing(node),
                        standing -> stand(node, standing),
                        thrown -> problem.set(String.valueOf(thrown.getMessage())));
            }
        }
    }

    private void stand(ExplorationNode node, Standing standing) {
        node.stand(standing);
        visits().map(now -> shownPath(now).getLast()).ifPresent(end -> path.fail(end.broken()));
        marks.set(marks.get() + 1);
    }

    private void fail(Throwable thrown) {
        opening = false;
        problem.set(String.valueOf(thrown.getMessage()));
        choices.fail();
    }
}
