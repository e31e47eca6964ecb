package dev.ironwright.workbench.course;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Plan;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.itf.PortableTrace;
import dev.ironwright.workbench.course.GradingState.Phase;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.CourseService;
import dev.ironwright.workbench.services.CourseService.Lab;
import dev.ironwright.workbench.services.CourseService.Level;
import dev.ironwright.workbench.services.CourseService.LevelResult;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// The open lab and its grade.
public final class LabViewModel {

    private static final int TIME_GROWTH = 4;
    private static final int MAX_TIME_FACTOR = 64;

    private final BackendServices.ModelLoader modelLoader;
    private final BackgroundJob<Void> readJob;
    private final BackgroundJob<List<LevelResult>> gradingJob;
    private final ReadOnlyObjectWrapper<Optional<Lab>> lab =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<GradingState> gradingState =
            new ReadOnlyObjectWrapper<>(GradingState.NOT_STARTED);
    private final ReadOnlyBooleanWrapper isGradeOutdated = new ReadOnlyBooleanWrapper();
    private final BooleanBinding canGrade =
            Bindings.createBooleanBinding(
                    () -> lab.get().isPresent() && !isGrading(), lab, gradingState);
    private CompletableFuture<Boolean> cancellation = new CompletableFuture<>();

    /// The model as it was graded, in which counterexamples remain valid after later edits.
    private CompletableFuture<Optional<Loaded>> gradedModel = new CompletableFuture<>();

    private String gradedModelPath = "";
    private int timeFactor = 1;
    private Map<DisplayedTrace, String> hintsByTrace = Map.of();

    public LabViewModel(BackendServices.ModelLoader modelLoader, Threads threads) {
        this.modelLoader = modelLoader;
        readJob = new BackgroundJob<>(threads);
        gradingJob = new BackgroundJob<>(threads);
    }

    public ReadOnlyObjectProperty<Optional<Lab>> labProperty() {
        return lab.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<GradingState> gradingStateProperty() {
        return gradingState.getReadOnlyProperty();
    }

    /// True if the lab's files have changed since they were graded.
    public ReadOnlyBooleanProperty gradeOutdatedProperty() {
        return isGradeOutdated.getReadOnlyProperty();
    }

    public BooleanBinding canGrade() {
        return canGrade;
    }

    public boolean isGrading() {
        return gradingState.get().phase() == Phase.RUNNING;
    }

    /// Opens a lab, keeping its grade if it is already open.
    public void open(CourseService course, Path labFolder) {
        if (lab.get().filter(openLab -> openLab.folder().equals(labFolder)).isEmpty()) {
            close();
            readJob.start(() -> course.readLab(labFolder), newLab -> lab.set(Optional.of(newLab)));
        }
    }

    public void close() {
        readJob.discardRun();
        cancelGrading();
        gradingState.set(GradingState.NOT_STARTED);
        timeFactor = 1;
        lab.set(Optional.empty());
    }

    public void markGradeOutdated() {
        isGradeOutdated.set(true);
    }

    /// Raises the time limits until the lab is closed, because a slow computer stays slow.
    void allowMoreTime() {
        timeFactor = Math.min(MAX_TIME_FACTOR, timeFactor * TIME_GROWTH);
    }

    /// Grades the open lab's files as they are saved on disk.
    public void grade(CourseService course) {
        if (!canGrade.get()) {
            return;
        }
        var gradedLab = lab.get().orElseThrow();
        var modelPath = course.modelPathOf(gradedLab.folder()).toString();
        var runCancellation = new CompletableFuture<Boolean>();
        var runModel = new CompletableFuture<Optional<Loaded>>();
        int runTimeFactor = timeFactor;
        cancellation = runCancellation;
        gradedModel = runModel;
        gradedModelPath = modelPath;
        isGradeOutdated.set(false);
        gradingState.set(new GradingState(Phase.RUNNING, List.of()));
        gradingJob.<List<LevelResult>>start(
                (_, progressListener) -> {
                    runModel.complete(tryLoad(modelPath));
                    return course.grade(
                            gradedLab, runTimeFactor, runCancellation, progressListener);
                },
                results -> gradingState.set(new GradingState(Phase.RUNNING, results)),
                results -> gradingState.set(new GradingState(Phase.FINISHED, results)),
                failure ->
                        gradingState.set(
                                new GradingState(
                                        Phase.FAILED,
                                        List.of(),
                                        String.valueOf(failure.getMessage()))));
    }

    private Optional<Loaded> tryLoad(String modelPath) {
        try {
            return Optional.of(modelLoader.open(modelPath));
        } catch (LoadException | MistakeException _) {
            // The grader reports these errors.
            return Optional.empty();
        }
    }

    /// Stops the grader, and keeps the results of the finished levels.
    public void cancelGrading() {
        if (isGrading()) {
            gradingJob.discardRun();
            cancellation.complete(true);
            gradingState.set(new GradingState(Phase.CANCELLED, gradingState.get().levelResults()));
        }
    }

    /// Returns the progress or the total points in one line.
    public String summary() {
        var state = gradingState.get();
        var levels = lab.get().map(Lab::levels).orElse(List.of());
        var maxPoints = formatCount(levels.stream().mapToInt(Level::maxPoints).sum(), "point");
        int gradedCount = state.levelResults().size();
        return switch (state.phase()) {
            case NOT_STARTED -> "Not graded yet";
            case RUNNING ->
                    "Grading level %s of %s…"
                            .formatted(Math.min(gradedCount + 1, levels.size()), levels.size());
            case CANCELLED ->
                    "Cancelled after %s of %s"
                            .formatted(gradedCount, formatCount(levels.size(), "level"));
            case FAILED -> "Grading failed: " + state.failureMessage();
            case FINISHED -> {
                int ungradedPoints =
                        IntStream.range(0, gradedCount)
                                .filter(i -> state.levelResults().get(i).isUngraded())
                                .map(i -> levels.get(i).maxPoints())
                                .sum();
                yield state.hasUngradedLevel()
                        ? "No score: " + formatCount(ungradedPoints, "point") + " not graded"
                        : state.earnedPoints() + " of " + maxPoints;
            }
        };
    }

    /// Replays a level's counterexample in the background.
    ///
    /// @param onReplayed receives the trace, or empty if the student's model does not allow it
    public void replayCounterexample(
            LevelResult level,
            Consumer<Optional<DisplayedTrace>> onReplayed,
            Consumer<Throwable> onFailure) {
        var counterexample = level.counterexample().orElseThrow();
        var model = gradedModel.getNow(Optional.empty());
        var modelPath = gradedModelPath;
        gradingJob.addTask(
                () -> model.flatMap(loadedModel -> replay(counterexample, loadedModel, modelPath)),
                trace -> {
                    trace.ifPresent(it -> hintsByTrace = Map.of(it, level.hint()));
                    onReplayed.accept(trace);
                },
                onFailure);
    }

    /// Returns the hint of the level whose counterexample this is, or an empty string.
    String hintFor(DisplayedTrace trace) {
        return hintsByTrace.getOrDefault(trace, "");
    }

    private static Optional<DisplayedTrace> replay(
            PortableTrace counterexample, Loaded loadedModel, String modelPath) {
        var instance = counterexample.instantiate(loadedModel.model());
        var configuredModel =
                new ConfiguredModel(modelPath, loadedModel, instance, Plan.DEFAULT, "");
        return counterexample.replay(instance).map(it -> DisplayedTrace.of(configuredModel, it));
    }
}
