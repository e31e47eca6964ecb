package dev.ironwright.workbench.claims;

import com.google.common.base.Stopwatch;

import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.solver.SessionAnswers;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.workbench.claims.ProofResult.ClaimOutcome;
import dev.ironwright.workbench.claims.ProofResult.Line;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// Runs one [ProofTask] at a time in the background, and keeps the latest result. An edit neither
/// stops the task nor removes the result; it only makes them outdated.
public final class ProofViewModel {

    private final Threads threads;
    private final ObservableValue<ResultInputs> inputs;
    private final BiConsumer<ProofTask, ProofTask.Output> resultListener;
    private final BackgroundJob<String> job;
    private final SessionAnswers answers = new SessionAnswers();
    private final ProofOptions options = new ProofOptions();
    private final ObjectProperty<Optional<ProofTask>> runningTask =
            new SimpleObjectProperty<>(Optional.empty());
    private final ReadOnlyObjectWrapper<Optional<ProofResult>> result =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyStringWrapper progress = new ReadOnlyStringWrapper("");
    private final ReadOnlyStringWrapper error = new ReadOnlyStringWrapper("");
    private final BooleanBinding isBusy =
            Bindings.createBooleanBinding(() -> runningTask.get().isPresent(), runningTask);
    private final ReadOnlyObjectWrapper<List<ReportLine>> openObligation =
            new ReadOnlyObjectWrapper<>(List.of());
    private final Stopwatch clock = Stopwatch.createUnstarted();
    private String activity = "";
    private List<ReportLine> linesWithTraces = List.of();

    /// The latest result for all bounds, which a later bounded check does not replace in exports.
    private Optional<ProofResult> latestProof = Optional.empty();

    /// The stored form of the results and options.
    public record Snapshot(
            Optional<ProofResult> result,
            Optional<ProofResult> latestProof,
            ProofOptions.Snapshot options) {}

    /// @param inputs the current version and settings
    ProofViewModel(
            Threads threads,
            ObservableValue<ResultInputs> inputs,
            BiConsumer<ProofTask, ProofTask.Output> resultListener) {
        this.threads = threads;
        this.inputs = inputs;
        this.resultListener = resultListener;
        job = new BackgroundJob<>(threads);
        runningTask.subscribe((_, _) -> openObligation.set(List.of()));
    }

    public ProofOptions options() {
        return options;
    }

    /// The latest result, which may be outdated.
    public ReadOnlyObjectProperty<Optional<ProofResult>> resultProperty() {
        return result.getReadOnlyProperty();
    }

    ReadOnlyStringProperty progressProperty() {
        return progress.getReadOnlyProperty();
    }

    /// The report of the obligation for which the running proof seeks lemmas, or an empty list.
    public ReadOnlyObjectProperty<List<ReportLine>> openObligationProperty() {
        return openObligation.getReadOnlyProperty();
    }

    /// Updates the elapsed time in the progress line.
    void tick() {
        progress.set(clock.elapsed().toSeconds() + " s · " + activity);
    }

    private void showActivity(String text) {
        activity = text;
        tick();
    }

    /// Why the latest command could not run, or an empty string.
    public ReadOnlyStringProperty errorProperty() {
        return error.getReadOnlyProperty();
    }

    public BooleanBinding isBusy() {
        return isBusy;
    }

    Optional<ProofTask> runningTask() {
        return runningTask.get();
    }

    /// Returns the latest result, unless it is outdated.
    public Optional<ProofResult> currentResult() {
        return result.get().filter(it -> isCurrent(it.inputs()));
    }

    /// Returns the report of the latest proof attempt, unless it is outdated.
    public Optional<ReportDocument> currentReport() {
        return currentProof().map(ProofResult::toDocument);
    }

    Optional<ProofResult> latestProof() {
        return latestProof;
    }

    Optional<ProofResult> currentProof() {
        return latestProof.filter(it -> isCurrent(it.inputs()));
    }

    boolean isCurrent(ResultInputs resultInputs) {
        return resultInputs.areUnchangedIn(inputs.getValue());
    }

    Optional<ClaimOutcome> outcomeOf(String claimName) {
        return result.get().map(it -> it.claims().get(claimName));
    }

    /// Adds the traces to lines of the latest result. A restored result has none.
    List<ReportLine> render(List<Line> lines) {
        var rendered =
                Values.map(
                        lines,
                        it ->
                                linesWithTraces.isEmpty()
                                        ? ReportLine.of(it.style(), it.text())
                                        : linesWithTraces.get(it.index()).withStyle(it.style()));
        return currentResult().isPresent()
                ? rendered
                : Values.map(rendered, ReportLine::asOutdated);
    }

    /// Returns the counterexamples of the current result.
    public List<DisplayedTrace> currentTraces() {
        return currentResult().stream()
                .flatMap(it ->
                        Stream.concat(
                                it.claims().values().stream().map(ClaimOutcome::lines),
                                Stream.of(it.lines())))
                .flatMap(lines -> render(lines).stream())
                .flatMap(it -> it.trace().stream())
                .toList();
    }

    void start(
            ProofMethod method,
            ConfiguredModel subject,
            ProofRequest request,
            ResultInputs usedInputs) {
        if (isBusy.get()) {
            return;
        }
        boolean searches = options.searchesLemmasProperty().get();
        var task = new ProofTask(method, subject, request, searches, usedInputs);
        error.set("");
        clock.reset().start();
        showActivity("preparing");
        runningTask.set(Optional.of(task));
        job.<ProofTask.Output>start(
                (control, onProgress) ->
                        task.run(
                                answers,
                                control,
                                onProgress,
                                lines -> job.post(control, () -> showOpenObligation(lines))),
                this::showActivity,
                output -> finish(task, output),
                this::fail);
    }

    /// An abandoned prover may still report after its task has finished.
    private void showOpenObligation(List<ReportLine> lines) {
        if (isBusy.get()) {
            openObligation.set(lines);
        }
    }

    private void finish(ProofTask task, ProofTask.Output output) {
        linesWithTraces = output.lines();
        if (!task.method().isBounded()) {
            latestProof = Optional.of(output.result());
        }
        result.set(Optional.of(output.result()));
        resultListener.accept(task, output);
        runningTask.set(Optional.empty());
    }

    private void fail(Throwable failure) {
        showFailure(failure);
        runningTask.set(Optional.empty());
    }

    /// Shows the message of a failure, and reports it as an internal error if it is one.
    public void showFailure(Throwable failure) {
        if (!(failure instanceof InductionException
                || failure instanceof MistakeException
                || failure instanceof IllegalArgumentException)) {
            threads.failureHandler().accept(failure);
        }
        showError(Optional.ofNullable(failure.getMessage()).orElseGet(failure::toString));
    }

    public void showError(String reason) {
        error.set(reason);
    }

    /// Stops the task, which still delivers its partial result.
    public void cancel() {
        job.stopControl().stop();
    }

    void clear() {
        job.discardRun();
        runningTask.set(Optional.empty());
        result.set(Optional.empty());
        latestProof = Optional.empty();
        linesWithTraces = List.of();
        error.set("");
        options.restore(ProofOptions.Snapshot.DEFAULT);
    }

    Snapshot snapshot() {
        return new Snapshot(result.get(), latestProof, options.snapshot());
    }

    /// Restores the parts that this session has not replaced yet.
    void restore(Snapshot snapshot) {
        latestProof = latestProof.or(snapshot::latestProof);

        if (options.snapshot().equals(ProofOptions.Snapshot.DEFAULT)) {
            options.restore(snapshot.options);
        }
        result.set(result.get().or(snapshot::result));
    }
}
