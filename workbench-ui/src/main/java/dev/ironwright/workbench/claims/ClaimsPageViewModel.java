package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Services;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.binding.StringBinding;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleObjectProperty;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Tracks the result of each claim. Checks claims together in one search, then individually if
/// a violation ended that search before they were decided.
public final class ClaimsPageViewModel {

    private final Threads threads;
    private final ClaimSearch search;
    private final InductionViewModel induction;
    private final InferenceViewModel inference;
    private final ReadOnlyObjectWrapper<List<ClaimRow>> rows =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ObjectProperty<Optional<String>> selected =
            new SimpleObjectProperty<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<ReportLine>> explanation =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<Task>> task =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyStringWrapper warning = new ReadOnlyStringWrapper("");
    private final StringBinding status;
    private final BooleanBinding busy =
            Bindings.createBooleanBinding(() -> task.get().isPresent(), task);
    private final Queue<Task> pendingTasks = new ArrayDeque<>();
    private Optional<Loaded> currentModel = Optional.empty();
    private final BackgroundJob<Void> job;

    /// A set of claims to check in one search.
    public record Task(List<String> claims, Subject subject) {

        public Task {
            claims = List.copyOf(claims);
        }

        private String label() {
            return claims.size() == 1 ? claims.getFirst() : claims.size() + " claims together";
        }
    }

    public ClaimsPageViewModel(Services services, Threads threads) {
        this.threads = threads;
        job = new BackgroundJob<>(threads);
        search = new ClaimSearch(services.check(), threads);
        induction = new InductionViewModel(threads);
        inference = new InferenceViewModel(threads);
        status = Bindings.createStringBinding(this::statusText, task, search.progressProperty());
        selected.subscribe(_ -> updateExplanation());
    }

    /// One row for each checkable claim, sorted by kind.
    public ReadOnlyObjectProperty<List<ClaimRow>> rowsProperty() {
        return rows.getReadOnlyProperty();
    }

    /// The name of the selected claim.
    public ObjectProperty<Optional<String>> selectedProperty() {
        return selected;
    }

    /// The explanation of the selected claim's verdict.
    public ReadOnlyObjectProperty<List<ReportLine>> explanationProperty() {
        return explanation.getReadOnlyProperty();
    }

    /// The running check and its progress, or an empty string.
    public StringBinding status() {
        return status;
    }

    /// A warning that the results are outdated, or an empty string.
    public ReadOnlyStringProperty warningProperty() {
        return warning.getReadOnlyProperty();
    }

    /// True while claims are checked.
    public BooleanBinding isBusy() {
        return busy;
    }

    public InductionViewModel induction() {
        return induction;
    }

    public InferenceViewModel inference() {
        return inference;
    }

    private static boolean hasFailed(ClaimRow row) {
        return row.finding().outcome().isFailure();
    }

    public Optional<ClaimRow> selectedRow() {
        return selected.get().flatMap(this::row);
    }

    /// Lists the claims of a model, discarding the results of any other model or version.
    public void show(Loaded model) {
        if (currentModel.filter(model::equals).isPresent()) {
            return;
        }
        cancel();
        currentModel = Optional.of(model);
        warning.set("");
        rows.set(
                model.model().claims().stream()
                        .map(claim -> uncheckedRow(model, claim))
                        .filter(row -> row.kind().mayBeLeftOut())
                        .sorted(Comparator.comparing(ClaimRow::kind))
                        .toList());
        selected.set(rows.get().stream().findFirst().map(ClaimRow::name));
        induction.show(model);
        inference.show(model);
        updateExplanation();
    }

    private static ClaimRow uncheckedRow(Loaded model, ClaimType claim) {
        return new ClaimRow(
                claim.name(),
                ClaimKind.of(model.model(), claim.name()),
                model.sources().doc(claim.record()).orElse("").strip(),
                ClaimFinding.NONE,
                false);
    }

    public void clear() {
        cancel();
        currentModel = Optional.empty();
        rows.set(List.of());
        induction.clear();
        inference.clear();
        selected.set(Optional.empty());
        warning.set("");
    }

    /// Warns that the source, bounds or options have changed since the claims were checked.
    public void markOutdated() {
        if (rows.get().stream().anyMatch(row -> row.finding().evidence().isPresent())) {
            warning.set("These results predate your last changes. Check the claims again.");
        }
    }

    /// Updates all claims from a completed search.
    public void applyResult(Subject subject, LivenessReport result) {
        if (currentModel.filter(subject.model()::equals).isPresent()) {
            warning.set("");
            var evidence = new Evidence(subject, result, result.report().census().elapsed());
            updateRows(row ->
                    row.withFinding(
                            ClaimFinding.of(row.name(), evidence)
                                    .orEarlierResult(row.finding(), subject)));
            if (selectedRow().filter(ClaimsPageViewModel::hasFailed).isEmpty()) {
                rows.get().stream()
                        .filter(ClaimsPageViewModel::hasFailed)
                        .findFirst()
                        .ifPresent(row -> selected.set(Optional.of(row.name())));
            }
            updateExplanation();
        }
    }

    /// Checks claims in one search, then individually if a failure left them undecided. Claims
    /// left undecided by a limit are not retried, because the same limit would apply.
    ///
    /// @param individualTasks one search for each claim
    public void check(Task combinedTask, List<Task> individualTasks) {
        if (!busy.get()) {
            warning.set("");
            pendingTasks.clear();
            pendingTasks.add(combinedTask);
            pendingTasks.addAll(individualTasks);
            startNextTask();
        }
    }

    /// Stops checking. Undecided claims remain undecided.
    public void cancel() {
        pendingTasks.clear();
        search.cancel();
    }

    private String statusText() {
        return task.get()
                .map(running -> (running.label() + "  " + search.progressProperty().get()).strip())
                .orElse("");
    }

    private void startNextTask() {
        task.set(Optional.ofNullable(pendingTasks.poll()));
        var claims = task.get().map(Task::claims).orElse(List.of());
        updateRows(row -> row.withWorking(claims.contains(row.name())));
        task.get()
                .ifPresent(running ->
                        search.start(
                                running.subject(),
                                evidence -> onTaskDone(running, evidence),
                                thrown -> onTaskFailed(running, thrown)));
    }

    private void onTaskDone(Task finishedTask, Evidence evidence) {
        if (currentModel.filter(finishedTask.subject().model()::equals).isPresent()) {
            storeFindings(finishedTask, claim -> ClaimFinding.of(claim, evidence));
        }
        pendingTasks.removeIf(queued -> queued.claims().stream().noneMatch(this::needsOwnSearch));
        startNextTask();
    }

    private boolean needsOwnSearch(String claim) {
        return row(claim).filter(row -> row.finding().needsOwnSearch()).isPresent();
    }

    private void onTaskFailed(Task finishedTask, Throwable thrown) {
        var detail = "An internal error ended the check. See the notice above for details.";
        storeFindings(
                finishedTask,
                _ -> new ClaimFinding(ClaimVerdict.UNKNOWN, detail, 0, Optional.empty()));
        pendingTasks.clear();
        threads.failed().accept(thrown);
        startNextTask();
    }

    private void storeFindings(Task finishedTask, Function<String, ClaimFinding> finding) {
        updateRows(row ->
                finishedTask.claims().contains(row.name())
                        ? row.withFinding(finding.apply(row.name()))
                        : row);
        if (selected.get().filter(finishedTask.claims()::contains).isPresent()) {
            updateExplanation();
        }
    }

    private void updateRows(UnaryOperator<ClaimRow> change) {
        rows.set(rows.get().stream().map(change).toList());
    }

    private Optional<ClaimRow> row(String claim) {
        return rows.get().stream().filter(row -> row.name().equals(claim)).findFirst();
    }

    private void updateExplanation() {
        explanation.set(List.of());
        job.discard();
        selectedRow()
                .ifPresent(row ->
                        job.start(() -> row.finding().explain(row.name()), explanation::set));
    }
}
