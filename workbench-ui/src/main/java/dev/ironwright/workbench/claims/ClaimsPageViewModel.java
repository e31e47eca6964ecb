package dev.ironwright.workbench.claims;

import javafx.beans.value.ObservableValue;
import dev.ironwright.workbench.trace.model.DisplayedTrace;
import dev.ironwright.invariants.internal.status.ClaimEvidence;
import dev.ironwright.invariants.internal.status.ClaimStatus;
import dev.ironwright.invariants.internal.status.ClaimVerdict;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.report.ClaimKind;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.BackgroundJob;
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

    private static final ClaimStatus EDITED =
            new ClaimStatus(
                    ClaimVerdict.NOT_CHECKED, "", "The source has changed. Check the claim again.");

    private final Threads threads;
    private final ClaimSearch claimSearch;
    private final InductionViewModel induction;
    private final InferenceViewModel inference;
    private final ProofViewModel proof;
    private final ReadOnlyObjectWrapper<List<ClaimRow>> rows =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ObjectProperty<Optional<String>> selectedClaimName =
            new SimpleObjectProperty<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<ReportLine>> explanation =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<Optional<CheckTask>> runningTask =
            new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyStringWrapper outdatedWarning = new ReadOnlyStringWrapper("");
    private final ReadOnlyObjectWrapper<ClaimEvidence> claimEvidence =
            new ReadOnlyObjectWrapper<>(ClaimEvidence.NONE);
    private boolean isSourceEdited;
    private final StringBinding statusText;
    private final BooleanBinding isBusy =
            Bindings.createBooleanBinding(() -> runningTask.get().isPresent(), runningTask);
    private final Queue<CheckTask> pendingTasks = new ArrayDeque<>();
    private Optional<Loaded> currentModel = Optional.empty();
    private final BackgroundJob<Void> explanationJob;

    /// A set of claims to check in one search.
    public record CheckTask(List<String> claimNames, ConfiguredModel subject) {

        public CheckTask {
            claimNames = List.copyOf(claimNames);
        }

        private String label() {
            return claimNames.size() == 1
                    ? claimNames.getFirst()
                    : claimNames.size() + " claims together";
        }
    }

    public ClaimsPageViewModel(BackendServices services, Threads threads) {
        this.threads = threads;
        explanationJob = new BackgroundJob<>(threads);
        claimSearch = new ClaimSearch(services.modelChecker(), threads);
        induction = new InductionViewModel(threads);
        inference = new InferenceViewModel(threads);
        proof =
                new ProofViewModel(
                        threads,
                        (request, report) ->
                                setEvidence(claimEvidence.get().withProof(request, report)));
        inference.stateProperty().subscribe(this::addInferredViolations);
        statusText =
                Bindings.createStringBinding(
                        this::computeStatusText, runningTask, claimSearch.progressProperty());
        selectedClaimName.subscribe(_ -> updateExplanation());
    }

    /// One row for each checkable claim, sorted by kind.
    public ReadOnlyObjectProperty<List<ClaimRow>> rowsProperty() {
        return rows.getReadOnlyProperty();
    }

    /// The name of the selected claim.
    public ObjectProperty<Optional<String>> selectedClaimProperty() {
        return selectedClaimName;
    }

    /// The explanation of the selected claim's verdict.
    public ReadOnlyObjectProperty<List<ReportLine>> explanationProperty() {
        return explanation.getReadOnlyProperty();
    }

    /// The running check and its progress, or an empty string.
    public StringBinding statusText() {
        return statusText;
    }

    /// A warning that the results are outdated, or an empty string.
    public ReadOnlyStringProperty warningProperty() {
        return outdatedWarning.getReadOnlyProperty();
    }

    /// True while claims are checked.
    public BooleanBinding isBusy() {
        return isBusy;
    }

    public InductionViewModel induction() {
        return induction;
    }

    public InferenceViewModel inference() {
        return inference;
    }

    public ProofViewModel proof() {
        return proof;
    }

    /// The proofs and violations of the current model.
    public ReadOnlyObjectProperty<ClaimEvidence> evidenceProperty() {
        return claimEvidence.getReadOnlyProperty();
    }

    /// Adds the result of an analysis, unless it belongs to another model or version.
    public void addEvidence(Loaded model, UnaryOperator<ClaimEvidence> update) {
        if (currentModel.filter(model::equals).isPresent()) {
            setEvidence(update.apply(claimEvidence.get()));
        }
    }

    private void setEvidence(ClaimEvidence evidence) {
        if (!evidence.equals(claimEvidence.get())) {
            claimEvidence.set(evidence);
            updateRows(row -> row);
            updateExplanation();
        }
    }

    private void addInferredViolations(InferenceViewModel.State state) {
        if (state instanceof InferenceViewModel.State.Finished(var subject, var result)) {
            addEvidence(
                    subject.loadedModel(),
                    it -> it.withInference(result.outcome(), subject.instance()));
        }
    }

    /// While the source differs from the compiled model, no claim has a status.
    public void setSourceEdited(boolean isEdited) {
        if (isSourceEdited != isEdited) {
            isSourceEdited = isEdited;
            updateRows(row -> row);
            updateExplanation();
        }
    }

    private ClaimRow withStatus(ClaimRow row) {
        return row.withStatus(
                isSourceEdited
                        ? EDITED
                        : claimEvidence.get().statusOf(row.name(), row.finding().status()));
    }

    private static boolean hasFailed(ClaimRow row) {
        return row.status().verdict().isFailure();
    }

    public Optional<ClaimRow> selectedRow() {
        return selectedClaimName.get().flatMap(this::findRow);
    }

    /// Lists the claims of a model, discarding the results of any other model or version.
    public void showClaims(Loaded model) {
        if (currentModel.filter(model::equals).isPresent()) {
            return;
        }
        cancel();
        currentModel = Optional.of(model);
        claimEvidence.set(ClaimEvidence.NONE);
        outdatedWarning.set("");
        rows.set(
                model.model().claims().stream()
                        .map(claim -> uncheckedRow(model, claim))
                        .filter(row -> row.kind().canBeOmitted())
                        .sorted(Comparator.comparing(ClaimRow::kind))
                        .toList());
        selectedClaimName.set(rows.get().stream().findFirst().map(ClaimRow::name));
        induction.showInvariants(model);
        inference.showInvariants(model);
        proof.showClaims(model);
        updateExplanation();
    }

    private static ClaimRow uncheckedRow(Loaded model, ClaimType claim) {
        return new ClaimRow(
                claim.name(),
                ClaimKind.of(model.model(), claim.name()),
                model.sources().doc(claim.record()).orElse("").strip(),
                ClaimFinding.UNCHECKED,
                ClaimStatus.UNCHECKED,
                false);
    }

    public void clear() {
        cancel();
        claimEvidence.set(ClaimEvidence.NONE);
        currentModel = Optional.empty();
        rows.set(List.of());
        induction.clear();
        inference.clear();
        proof.clear();
        selectedClaimName.set(Optional.empty());
        outdatedWarning.set("");
    }

    /// Warns that the source, bounds or options have changed since the claims were checked.
    public void markOutdated() {
        proof.markOutdated();
        if (rows.get().stream().anyMatch(row -> row.finding().evidence().isPresent())) {
            outdatedWarning.set("These results predate your last changes. Check the claims again.");
        }
    }

    /// Updates all claims from a completed search.
    public void applyResult(ConfiguredModel subject, LivenessReport result) {
        if (currentModel.filter(subject.loadedModel()::equals).isPresent()) {
            outdatedWarning.set("");
            claimEvidence.set(claimEvidence.get().withSearch(result));
            var evidence = new SearchEvidence(subject, result, result.report().census().elapsed());
            updateRows(row ->
                    row.withFinding(
                            ClaimFinding.of(row.name(), evidence)
                                    .orEarlierResult(row.finding(), subject)));
            if (selectedRow().filter(ClaimsPageViewModel::hasFailed).isEmpty()) {
                rows.get().stream()
                        .filter(ClaimsPageViewModel::hasFailed)
                        .findFirst()
                        .ifPresent(row -> selectedClaimName.set(Optional.of(row.name())));
            }
            updateExplanation();
        }
    }

    /// Checks claims in one search, then individually if a failure left them undecided. Claims
    /// left undecided by a limit are not retried, because the same limit would apply.
    ///
    /// @param individualTasks one search for each claim
    public void checkClaims(CheckTask combinedTask, List<CheckTask> individualTasks) {
        if (!isBusy.get()) {
            outdatedWarning.set("");
            pendingTasks.clear();
            pendingTasks.add(combinedTask);
            pendingTasks.addAll(individualTasks);
            startNextTask();
        }
    }

    /// Stops checking. Undecided claims remain undecided.
    public void cancel() {
        pendingTasks.clear();
        claimSearch.cancel();
    }

    private String computeStatusText() {
        return runningTask
                .get()
                .map(activeTask ->
                        (activeTask.label() + "  " + claimSearch.progressProperty().get()).strip())
                .orElse("");
    }

    private void startNextTask() {
        runningTask.set(Optional.ofNullable(pendingTasks.poll()));
        var claimNames = runningTask.get().map(CheckTask::claimNames).orElse(List.of());
        updateRows(row -> row.withBeingChecked(claimNames.contains(row.name())));
        runningTask
                .get()
                .ifPresent(activeTask ->
                        claimSearch.start(
                                activeTask.subject(),
                                evidence -> onTaskDone(activeTask, evidence),
                                throwable -> onTaskFailed(activeTask, throwable)));
    }

    private void onTaskDone(CheckTask finishedTask, SearchEvidence evidence) {
        if (currentModel.filter(finishedTask.subject().loadedModel()::equals).isPresent()) {
            claimEvidence.set(claimEvidence.get().withSearch(evidence.livenessReport()));
            storeFindings(finishedTask, claimName -> ClaimFinding.of(claimName, evidence));
        }
        pendingTasks.removeIf(queuedTask ->
                queuedTask.claimNames().stream().noneMatch(this::needsSeparateSearch));
        startNextTask();
    }

    private boolean needsSeparateSearch(String claimName) {
        return findRow(claimName).filter(row -> row.finding().needsSeparateSearch()).isPresent();
    }

    private void onTaskFailed(CheckTask finishedTask, Throwable throwable) {
        var detail = "An internal error ended the check. See the notice above for details.";
        storeFindings(
                finishedTask,
                _ ->
                        new ClaimFinding(
                                new ClaimStatus(ClaimVerdict.UNKNOWN, "", detail),
                                0,
                                Optional.empty()));
        pendingTasks.clear();
        threads.failureHandler().accept(throwable);
        startNextTask();
    }

    private void storeFindings(
            CheckTask finishedTask, Function<String, ClaimFinding> findingForClaim) {
        updateRows(row ->
                finishedTask.claimNames().contains(row.name())
                        ? row.withFinding(findingForClaim.apply(row.name()))
                        : row);
        if (selectedClaimName.get().filter(finishedTask.claimNames()::contains).isPresent()) {
            updateExplanation();
        }
    }

    private void updateRows(UnaryOperator<ClaimRow> rowUpdate) {
        rows.set(rows.get().stream().map(rowUpdate).map(this::withStatus).toList());
    }

    private Optional<ClaimRow> findRow(String claimName) {
        return rows.get().stream().filter(row -> row.name().equals(claimName)).findFirst();
    }

    private void updateExplanation() {
        explanation.set(List.of());
        explanationJob.discardRun();
        selectedRow()
                .ifPresent(row ->
                        explanationJob.start(
                                () -> row.finding().explanationLines(row.name(), row.status()),
                                explanation::set));
    }

    /// Returns the model to which the current results belong.
    public Optional<Loaded> currentModel() {
        return currentModel;
    }

    /// The trace that explains the selected claim's status.
    public ObservableValue<Optional<DisplayedTrace>> currentTraceProperty() {
        return explanation.map(
                lines -> lines.stream().flatMap(it -> it.trace().stream()).findFirst());
    }
}
