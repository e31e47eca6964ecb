package dev.ironwright.workbench.cluster;

import com.google.common.collect.ImmutableSortedSet;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.conform.ConformanceResult;
import dev.ironwright.invariants.conform.RecentSteps;
import dev.ironwright.invariants.report.Calls;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.ConformanceProgress;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.PathViewModel;
import dev.ironwright.workbench.trace.PathViewModel.Content;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;
import javafx.collections.SetChangeListener;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Holds a running cluster's recent steps, either updating live or frozen at a selected step.
public final class StepsViewModel {

    /// The maximum number of steps in a trace that is opened or explored.
    private static final int TRACE_LENGTH = 30;

    private final Threads threads;
    private final PathViewModel path = new PathViewModel(this::select);
    private final BooleanProperty liveUpdates = new SimpleBooleanProperty(true);
    private final ObservableSet<String> hidden = FXCollections.observableSet(new TreeSet<>());
    private final ReadOnlyObjectWrapper<Set<String>> actions =
            new ReadOnlyObjectWrapper<>(Set.of());
    private final ReadOnlyObjectWrapper<Optional<ConformanceProgress>> conformance =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<DisplayedTrace>> counterexample =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyBooleanWrapper hasSteps = new ReadOnlyBooleanWrapper();
    private final ReadOnlyStringWrapper problem = new ReadOnlyStringWrapper("");
    private Optional<Subject> subject = Optional.empty();
    private Optional<Frame> currentFrame = Optional.empty();

    /// The snapshot that was drawn last, or is being drawn.
    private Optional<ConformanceProgress> latestProgress = Optional.empty();

    private final BackgroundJob<Void> job;
    private boolean redrawInProgress;

    /// The display data for the recent steps, after filtering by action.
    ///
    /// @param numbers the numbers of the visible steps
    /// @param selectedRow the 1-based position of the selected step in `numbers`
    private record Frame(
            RecentSteps recent,
            List<Integer> numbers,
            int selectedRow,
            Set<String> actions,
            Content content) {

        static Frame of(RecentSteps recent, Set<String> hidden, int selected) {
            var allNumbers = IntStream.rangeClosed(1, recent.size()).boxed().toList();
            var numbers =
                    allNumbers.stream()
                            .filter(it -> !hidden.contains(actionName(recent, it)))
                            .toList();
            int selectedRow = (int) numbers.stream().filter(number -> number <= selected).count();
            var actions = new TreeSet<String>();
            allNumbers.forEach(number -> actions.add(actionName(recent, number)));
            var content =
                    Content.ofPartialTrace(recent.instance(), recent.outline(numbers), selectedRow);
            var title =
                    recent.leftOut() == 0
                            ? "Servers started"
                            : "%,d earlier steps".formatted(recent.leftOut());
            return new Frame(
                    recent, numbers, selectedRow, actions, content.withInitialTitle(title));
        }

        private static String actionName(RecentSteps recent, int number) {
            return recent.step(number).action().getClass().getSimpleName();
        }

        /// Returns the number of the step in a row, or 0 for the row of the initial state.
        int stepNumber(int row) {
            return row == 0 ? 0 : numbers.get(row - 1);
        }
    }

    StepsViewModel(Threads threads) {
        this.threads = threads;
        job = new BackgroundJob<>(threads);
        liveUpdates.subscribe(update -> {
            if (update) {
                conformance.get().ifPresent(this::drawLatest);
            }
        });
        hidden.addListener(
                (SetChangeListener<String>)
                        _ ->
                                currentFrame.ifPresent(
                                        it -> draw(it.recent, it.stepNumber(selected()))));
    }

    private int selected() {
        return path.selectedProperty().get();
    }

    /// The steps that are shown, and the selected one.
    public PathViewModel path() {
        return path;
    }

    /// True while new steps are appended, and false while the diagram is frozen.
    public BooleanProperty liveProperty() {
        return liveUpdates;
    }

    /// The actions whose steps are not shown.
    public ObservableSet<String> hidden() {
        return hidden;
    }

    /// Hides the steps of the selected one's action.
    void hideSelected() {
        currentFrame
                .filter(_ -> selected() > 0)
                .ifPresent(
                        it -> hidden.add(Frame.actionName(it.recent, it.stepNumber(selected()))));
    }

    /// The actions that were seen since the servers began.
    public ReadOnlyObjectProperty<Set<String>> actionsProperty() {
        return actions.getReadOnlyProperty();
    }

    /// The progress of conformance checking; empty until all servers have started.
    public ReadOnlyObjectProperty<Optional<ConformanceProgress>> conformanceProperty() {
        return conformance.getReadOnlyProperty();
    }

    /// The trace to a conformance mismatch or claim violation, if one was found.
    public ReadOnlyObjectProperty<Optional<DisplayedTrace>> counterexampleProperty() {
        return counterexample.getReadOnlyProperty();
    }

    /// True once there is a state to explore from.
    public ReadOnlyBooleanProperty hasStepsProperty() {
        return hasSteps.getReadOnlyProperty();
    }

    /// Why the step logs cannot be checked, or an empty string.
    public ReadOnlyStringProperty problemProperty() {
        return problem.getReadOnlyProperty();
    }

    /// Resets the display for a newly started cluster.
    void reset(Subject newSubject) {
        job.discard();
        currentFrame = Optional.empty();
        if (subject.filter(it -> it.modelNameOrPath().equals(newSubject.modelNameOrPath()))
                .isEmpty()) {
            hidden.clear();
        }
        subject = Optional.of(newSubject);
        latestProgress = Optional.empty();
        redrawInProgress = false;
        conformance.set(Optional.empty());
        counterexample.set(Optional.empty());
        problem.set("");
        actions.set(Set.of());
        hasSteps.set(false);
        path.clear();
        liveUpdates.set(true);
    }

    void fail(Throwable thrown) {
        problem.set(String.valueOf(thrown.getMessage()));
    }

    /// Shows the latest progress of conformance checking.
    void show(ConformanceProgress update) {
        var before = conformance.get();
        conformance.set(Optional.of(update));
        if (before.flatMap(ConformanceProgress::failure).isEmpty()) {
            update.failure().ifPresent(this::showCounterexample);
        }
        boolean hasChanged =
                latestProgress
                        .filter(it -> it.steps() == update.steps())
                        .filter(it -> it.failure().equals(update.failure()))
                        .isEmpty();
        if (liveUpdates.get() && !redrawInProgress && hasChanged) {
            drawLatest(update);
        }
    }

    /// Draws the most recent steps, or the steps that led to a failure if there is one.
    private void drawLatest(ConformanceProgress update) {
        var recent =
                update.failure().flatMap(StepsViewModel::stepsToFailure).orElse(update.recent());
        latestProgress = Optional.of(update);
        path.setFailing(update.failure().isPresent());
        draw(recent, recent.size());
    }

    private static Optional<RecentSteps> stepsToFailure(ConformanceResult result) {
        return switch (result) {
            case ConformanceResult.Agrees _ -> Optional.empty();
            case ConformanceResult.Differs differs -> Optional.of(differs.way());
            case ConformanceResult.Violated violated -> Optional.of(violated.way());
        };
    }

    /// Redraws the sequence diagram in the background, and selects step `number`. If the user
    /// has hidden that step's action, the closest earlier visible step is selected.
    private void draw(RecentSteps recent, int number) {
        var hiddenActions = Set.copyOf(hidden);
        redrawInProgress = true;
        job.start(
                () -> Frame.of(recent, hiddenActions, number),
                frame -> {
                    redrawInProgress = false;
                    currentFrame = Optional.of(frame);
                    hasSteps.set(true);
                    addActions(frame.actions);
                    path.show(frame.content, frame.selectedRow);
                },
                thrown -> {
                    redrawInProgress = false;
                    fail(thrown);
                });
    }

    private void addActions(Set<String> names) {
        if (!actions.get().containsAll(names)) {
            actions.set(
                    ImmutableSortedSet.<String>naturalOrder()
                            .addAll(actions.get())
                            .addAll(names)
                            .build());
        }
    }

    /// Stops live updates of the sequence diagram, and selects the step in the given row.
    private void select(int row) {
        liveUpdates.set(false);
        currentFrame.ifPresent(it -> draw(it.recent, it.stepNumber(row)));
    }

    /// When the selected step was taken, in milliseconds since 1970; empty before the first.
    OptionalLong time() {
        return currentFrame
                .filter(_ -> selected() > 0)
                .map(it -> OptionalLong.of(it.recent.time(it.stepNumber(selected()))))
                .orElse(OptionalLong.empty());
    }

    /// Starts a manual exploration at the selected step.
    public void explore(ExplorationStarter callback) {
        currentFrame.ifPresent(it -> {
            int number = it.stepNumber(selected());
            liveUpdates.set(false);
            threads.submit(
                    () -> it.recent.to(number, TRACE_LENGTH),
                    steps -> callback.reset(subjectFor(it.recent.instance()), steps));
        });
    }

    /// Starts an interactive exploration at the end of a trace.
    @FunctionalInterface
    public interface ExplorationStarter {
        void reset(Subject subject, Trace execution);
    }

    private Subject subjectFor(Instance instance) {
        var original = subject.orElseThrow();
        return new Subject(
                original.modelNameOrPath(), original.model(), instance, original.plan(), "");
    }

    private void showCounterexample(ConformanceResult result) {
        var subjectAtStart = subject;
        threads.submit(
                () -> toDisplayedTrace(result),
                it -> {
                    if (subjectAtStart.equals(subject)) {
                        counterexample.set(it);
                    }
                });
    }

    private Optional<DisplayedTrace> toDisplayedTrace(ConformanceResult result) {
        return switch (result) {
            case ConformanceResult.Agrees _ -> Optional.empty();
            case ConformanceResult.Differs(var _, var logLocation, var detail, var steps) ->
                    Optional.of(
                            toDisplayedTrace(
                                    steps,
                                    DisplayedTrace.Ending.MODEL_ERROR,
                                    "differs from its servers",
                                    detail,
                                    logLocation));
            case ConformanceResult.Violated(var _, var logLocation, var violation, var steps) ->
                    Optional.of(
                            toDisplayedTrace(
                                    steps,
                                    DisplayedTrace.Ending.VIOLATED,
                                    "violates " + violation.property(),
                                    Calls.of(steps.instance()).text(violation.tuple()),
                                    logLocation));
        };
    }

    private DisplayedTrace toDisplayedTrace(
            RecentSteps steps,
            DisplayedTrace.Ending ending,
            String title,
            String detail,
            String logLocation) {
        var trace = steps.to(steps.size(), TRACE_LENGTH);
        return new DisplayedTrace(
                subjectFor(steps.instance()), trace, ending, title, detail + "\n" + logLocation);
    }
}
