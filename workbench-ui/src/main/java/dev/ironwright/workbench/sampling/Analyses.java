package dev.ironwright.workbench.sampling;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.internal.estimate.EstimateDocument;
import dev.ironwright.invariants.internal.estimate.Estimation;
import dev.ironwright.invariants.internal.generate.Generation;
import dev.ironwright.invariants.internal.mutate.MutationDocument;
import dev.ironwright.invariants.internal.mutate.MutationTesting;
import dev.ironwright.invariants.internal.simulate.SimulationDocument;
import dev.ironwright.invariants.internal.simulate.SimulationRequest;
import dev.ironwright.invariants.mutation.Trial;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.workbench.claims.ReportLine;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.property.ReadOnlyListProperty;
import javafx.beans.property.ReadOnlyListWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;

/// Runs size estimation, simulation, mutation testing, code generation and trace reduction in
/// the background, each with its own view model.
public final class Analyses {

    private final AnalysisViewModel estimation;
    private final AnalysisViewModel simulation;
    private final AnalysisViewModel mutation;
    private final AnalysisViewModel generation;
    private final AnalysisViewModel reduction;
    private final Threads threads;
    private final ReadOnlyListWrapper<Trial> trials =
            new ReadOnlyListWrapper<>(FXCollections.observableArrayList());
    private final WalkFormViewModel form =
            new WalkFormViewModel(() -> new SplittableRandom().nextLong(Integer.MAX_VALUE));

    public Analyses(Threads threads) {
        this.threads = threads;
        estimation = new AnalysisViewModel(threads);
        simulation = new AnalysisViewModel(threads);
        mutation = new AnalysisViewModel(threads);
        generation = new AnalysisViewModel(threads);
        reduction = new AnalysisViewModel(threads);
    }

    public AnalysisViewModel mutation() {
        return mutation;
    }

    /// The mutants tested so far by the latest mutation run.
    public ReadOnlyListProperty<Trial> trials() {
        return trials.getReadOnlyProperty();
    }

    public AnalysisViewModel generation() {
        return generation;
    }

    public AnalysisViewModel reduction() {
        return reduction;
    }

    public AnalysisViewModel estimation() {
        return estimation;
    }

    public AnalysisViewModel simulation() {
        return simulation;
    }

    public WalkFormViewModel form() {
        return form;
    }

    /// Discards all reports and running analyses, when another model is opened.
    public void clear() {
        estimation.clear();
        simulation.clear();
        mutation.clear();
        trials.set(FXCollections.observableArrayList());
        generation.clear();
        reduction.clear();
    }

    /// Starts mutation testing.
    ///
    /// @param command the equivalent command line
    public void mutate(Subject subject, String command) {
        if (mutation.isBusy().get()) {
            return;
        }
        // Each run has its own list, so that late results of a dropped run are not shown.
        ObservableList<Trial> testedMutants = FXCollections.observableArrayList();
        trials.set(testedMutants);
        Consumer<Trial> add = trial -> threads.fx().execute(() -> testedMutants.add(trial));
        var request =
                new MutationTesting(subject.model(), subject.instance(), subject.plan().deadlock());
        mutation.start(
                "Checking the original model",
                (control, progress) -> {
                    var result = request.run(control, stateCountListener(progress), progress, add);
                    var document = new MutationDocument(result, subject.model().sources());
                    return ReportLine.of(subject, document.summary(), command);
                });
    }

    /// Generates the implementation into a folder, if it conforms to the model.
    ///
    /// @param command the equivalent command line
    public void generate(Subject subject, Path folder, String command) {
        var output = new Generation.Output(folder, false, false, command);
        var request =
                new Generation(
                        subject.modelNameOrPath(),
                        subject.model(),
                        subject.request(),
                        Set.of(),
                        Optional.empty(),
                        output);
        generation.start(
                "Generating",
                (control, progress) -> {
                    var result =
                            request.run(
                                    control,
                                    event -> {
                                        stateCountListener(progress).on(event);
                                        if (event instanceof Progress.Ended) {
                                            progress.accept("Comparing the code with the model");
                                        }
                                    });
                    return ReportLine.of(subject, result.document(), command);
                });
    }

    /// Randomly interleaves an execution's sends and receives, and reduces them to atomic
    /// steps.
    public void reduce(Subject subject, Trace trace) {
        long seed = new SplittableRandom().nextLong(Integer.MAX_VALUE);
        reduction.start("Reducing", (_, _) -> AtomicStepsReport.of(subject, trace, seed));
    }

    /// Estimates the state space, searching for the form's time limit or else ten seconds.
    ///
    /// @param command builds the equivalent command line from additional options
    public void estimate(Subject subject, Function<Map<String, String>, String> command) {
        var request = new Estimation(subject.instance(), subject.plan(), false);
        var time = request.plan().maxTime();
        var text =
                command.apply(
                        time.equals(subject.plan().maxTime())
                                ? Map.of("--max-time", time.toMillis() + "ms")
                                : Map.of());
        estimation.start(
                "Exploring for " + Words.duration(time) + ", then with smaller bounds",
                (control, progress) -> {
                    var result = request.run(control, stateCountListener(progress));
                    return ReportLine.of(subject, new EstimateDocument(result).full(), text);
                });
    }

    private static Progress.Listener stateCountListener(Consumer<String> progress) {
        return BackgroundJob.snapshots(event ->
                progress.accept("Exploring: " + Words.count(event.census().distinct(), "state")));
    }

    /// Starts random simulation with the form's options.
    ///
    /// @param command builds the equivalent command line from additional options
    /// @throws IllegalArgumentException if a number in the form is invalid
    public void simulate(Subject subject, Function<Map<String, String>, String> command) {
        var plan = form.plan(subject.plan().deadlock());
        var simulationSubject =
                new Subject(
                        subject.modelNameOrPath(),
                        subject.model(),
                        subject.instance(),
                        subject.plan(),
                        command.apply(WalkFormViewModel.flags(plan)));
        var request =
                new SimulationRequest(
                        subject.instance(), plan, Plan.DEFAULT.maxTime(), Optional.empty());
        simulation.start(
                "Simulating",
                (control, progress) -> {
                    var result = request.run(control, text -> progress.accept(text.get()));
                    var document =
                            new SimulationDocument(
                                    subject.instance(), subject.model().sources(), result);
                    return ReportLine.of(
                            simulationSubject, document.full(), simulationSubject.command());
                });
    }
}
