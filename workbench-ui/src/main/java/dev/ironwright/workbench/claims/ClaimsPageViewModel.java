package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.operations.status.ClaimStatus;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.workbench.bounds.SearchFormViewModel;
import dev.ironwright.workbench.results.store.ResultStore;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.run.LongSearch;
import dev.ironwright.workbench.services.BackendServices;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.binding.StringBinding;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Tracks the result of each claim and lemma. Checks claims together in one search, then
/// individually if a violation ended that search before they were decided.
public final class ClaimsPageViewModel {

    private final Threads threads;
    private final ResultStore store;
    private final SearchFormViewModel form;
    private final ClaimSearch claimSearch;
    private final ClaimCatalog catalog;
    private final ProofViewModel proof;
    private final ClaimExplanation explanation;
    private final ReadOnlyObjectWrapper<List<ClaimRow>> rows =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ObjectProperty<List<ClaimRow>> allRows = new SimpleObjectProperty<>(List.of());
    private final ObjectProperty<ResultInputs> inputs =
            new SimpleObjectProperty<>(ResultInputs.UNKNOWN);
    private final ObjectProperty<Optional<String>> selectedClaimName =
            new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Optional<CheckTask>> runningTask =
            new SimpleObjectProperty<>(Optional.empty());
    private final ReadOnlyObjectWrapper<ClaimEvidence> claimEvidence =
            new ReadOnlyObjectWrapper<>(ClaimEvidence.NONE);
    private final StringBinding statusText;

    private final BooleanBinding isBusy =
            Bindings.createBooleanBinding(() -> runningTask.get().isPresent(), runningTask);
    private final Queue<CheckTask> pendingTasks = new ArrayDeque<>();
    private final Map<String, ClaimFinding> findings = new HashMap<>();
    private ClaimResults results = new ClaimResults();
    private ResultInputs taskInputs = ResultInputs.UNKNOWN;
    private String version = "";
    private boolean isSourceEdited;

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

    record StoredClaims(ClaimResults.Snapshot results, ProofViewModel.Snapshot proof) {}

    public ClaimsPageViewModel(
            BackendServices services,
            Threads threads,
            ResultStore store,
            SearchFormViewModel form) {
        this.threads = threads;
        this.store = store;
        this.form = form;
        explanation = new ClaimExplanation(threads);
        claimSearch = new ClaimSearch(services.modelChecker(), threads);
        proof = new ProofViewModel(threads, inputs, this::onProofDone);
        catalog = new ClaimCatalog(threads, this::onLemmasFound, proof::showFailure);
        statusText =
                Bindings.createStringBinding(
                        this::computeStatusText, runningTask, claimSearch.progressProperty());
        selectedClaimName.subscribe(_ -> updateExplanation());
    }

    /// One row for each claim that a search checks, sorted by kind.
    public ReadOnlyObjectProperty<List<ClaimRow>> rowsProperty() {
        return rows.getReadOnlyProperty();
    }

    /// The rows of the claims, followed by those of the `@ProofOnly` lemmas.
    public ReadOnlyObjectProperty<List<ClaimRow>> allRowsProperty() {
        return allRows;
    }

    ClaimTree tree() {
        return new ClaimTree(allRows.get(), catalog.outline(), proof.latestProof());
    }

    /// The name of the claim whose details are shown.
    public ObjectProperty<Optional<String>> selectedClaimProperty() {
        return selectedClaimName;
    }

    /// The explanation of the selected claim's verdict.
    public ReadOnlyObjectProperty<List<ReportLine>> explanationProperty() {
        return explanation.linesProperty();
    }

    /// The running check and its progress, or an empty string.
    public StringBinding statusText() {
        return statusText;
    }

    /// True while claims are checked.
    public BooleanBinding isBusy() {
        return isBusy;
    }

    public LongSearch longSearch() {
        return claimSearch.longSearch();
    }

    public ProofViewModel proof() {
        return proof;
    }

    /// The proofs and violations of the current model, without outdated ones.
    public ReadOnlyObjectProperty<ClaimEvidence> evidenceProperty() {
        return claimEvidence.getReadOnlyProperty();
    }

    /// Returns the current proofs that are missing from the evidence.
    public List<RepeatableProof> restoredProofs() {
        return results.restoredProofs(inputs.get());
    }

    /// Removes the proofs that reused the solver's answers from the evidence, so that an export
    /// repeats them. It thus records only proofs whose every query was solved for this model.
    public void prepareExport() {
        results.unloadProofsWithReuse();
        refresh();
    }

    ObservableValue<ResultInputs> inputsProperty() {
        return inputs;
    }

    /// Returns the model to which the current results belong.
    public Optional<Loaded> currentModel() {
        return catalog.model();
    }

    /// Lists the lemmas, and passes the current model to the callback with them as claims.
    public void withLemmas(Consumer<Loaded> callback) {
        catalog.withLemmas(callback);
    }

    /// Lemmas are listed only while the page is shown, so that they do not delay other work.
    public void setShown(boolean isShown) {
        catalog.setListsLemmas(isShown);
    }

    public Optional<ClaimRow> selectedRow() {
        return allRows.get().stream()
                .filter(row -> selectedClaimName.get().equals(Optional.of(row.name())))
                .findFirst();
    }

    Optional<Span> sourceOf(String claimName) {
        return catalog.entries().stream()
                .filter(it -> it.name().equals(claimName))
                .findFirst()
                .flatMap(ClaimCatalog.Entry::source);
    }

    /// Adds the result of an analysis to its version, which may be current again later.
    public void addEvidence(Loaded model, UnaryOperator<ClaimEvidence> update) {
        results.addEvidence(versionOf(model), isCurrentVersion(model), update);
        refreshAndSave();
    }

    /// Starts a proof of the current model.
    public void startProof(ProofMethod method, ConfiguredModel subject, ProofRequest request) {
        assert isLoaded(subject.loadedModel());
        proof.start(method, subject, request, ResultInputs.of(version, form).usedBy(method));
    }

    private void onProofDone(ProofTask task, ProofTask.Output output) {
        results.addProofs(task, output);
        results.addEvidence(
                task.inputs().version(),
                isCurrentVersion(task.subject().loadedModel()),
                output.addEvidence());
        refreshAndSave();
        selectSubjectOf(output.result());
    }

    private void selectSubjectOf(ProofResult result) {
        var names =
                result.isProved()
                        ? tree().theorems().stream().limit(1).map(ClaimRow::name).toList()
                        : result.failedClaims();
        selectOneOf(row -> names.contains(row.name()));
    }

    /// While the source differs from the compiled model, every result is outdated.
    public void setSourceEdited(boolean isEdited) {
        if (isSourceEdited != isEdited) {
            isSourceEdited = isEdited;
            refresh();
        }
    }

    /// Lists the claims of a version of the open model. Results of other versions become outdated.
    public void showClaims(Loaded model) {
        if (isLoaded(model)) {
            return;
        }
        boolean isFirstVersion = catalog.model().isEmpty();
        proof.showError("");
        if (!isCurrentVersion(model)) {
            cancel();
            version = versionOf(model);
            results.startVersion(version);
        }
        catalog.setModel(model);
        refresh();
        if (isFirstVersion) {
            var openResults = results;
            store.load(
                    model,
                    StoredClaims.class,
                    stored ->
                            stored.filter(_ -> results.equals(openResults))
                                    .ifPresent(it -> restore(it.value())));
        }
    }

    private void restore(StoredClaims stored) {
        results.restore(stored.results);
        proof.restore(stored.proof);
        refresh();
        proof.currentResult().ifPresent(this::selectSubjectOf);
    }

    private void onLemmasFound() {
        // The default selection moves to the first theorem, which may only now be known.
        boolean isDefault =
                selectedRow().equals(allRows.get().stream().findFirst())
                        && selectedRow()
                                .filter(it -> it.status().equals(ClaimStatus.UNCHECKED))
                                .isPresent()
                        && !isBusy.get();
        refresh();
        if (isDefault) {
            selectedClaimName.set(tree().firstClaimName());
        }
        proof.currentResult().ifPresent(this::selectSubjectOf);
    }

    /// Forgets the open model. Its results stay in the store.
    public void clear() {
        cancel();
        catalog.clear();
        proof.clear();
        findings.clear();
        results = new ClaimResults();
        version = "";
        refresh();
    }

    /// Updates the statuses. Call it when the bounds or options change.
    public void refresh() {
        inputs.set(
                isSourceEdited || version.isEmpty()
                        ? ResultInputs.UNKNOWN
                        : ResultInputs.of(version, form));
        claimEvidence.set(results.evidenceFor(inputs.get()));
        allRows.set(Values.map(catalog.entries(), this::rowOf));
        rows.set(Values.filter(allRows.get(), it -> !it.isLemma()));
        if (selectedRow().isEmpty()) {
            selectedClaimName.set(allRows.get().stream().findFirst().map(ClaimRow::name));
        }
        updateExplanation();
    }

    private void refreshAndSave() {
        refresh();
        catalog.model()
                .ifPresent(it ->
                        store.save(it, new StoredClaims(results.snapshot(), proof.snapshot())));
    }

    private ClaimRow rowOf(ClaimCatalog.Entry claim) {
        var name = claim.name();
        var status = results.updateStatus(name, inputs.get());
        return new ClaimRow(
                name,
                claim.kind(),
                claim.docComment(),
                results.isSearchCurrent(name, inputs.get())
                        ? findingOf(name)
                        : ClaimFinding.UNCHECKED,
                status.withAssumptionsOf(claim.type()),
                runningTask.get().filter(it -> it.claimNames().contains(name)).isPresent(),
                claim.isLemma(),
                results.outdatedStatus(name, status),
                Values.map(claim.type().assumptions(), Premise::ofAssumption));
    }

    private ClaimFinding findingOf(String claimName) {
        return findings.getOrDefault(claimName, ClaimFinding.UNCHECKED);
    }

    private String versionOf(Loaded model) {
        return isLoaded(model)
                ? version
                : store.fingerprintOf(model).orElseGet(() -> UUID.randomUUID().toString());
    }

    /// Returns whether the model has the sources and libraries of the current one.
    public boolean isCurrentVersion(Loaded model) {
        return versionOf(model).equals(version);
    }

    private boolean isLoaded(Loaded model) {
        return catalog.model().filter(model::equals).isPresent();
    }

    private void selectOneOf(Predicate<ClaimRow> condition) {
        selectedRow()
                .filter(condition)
                .or(() -> allRows.get().stream().filter(condition).findFirst())
                .ifPresent(row -> selectedClaimName.set(Optional.of(row.name())));
    }

    /// Updates all claims from a completed search.
    public void applyResult(ConfiguredModel subject, LivenessReport result) {
        results.setSearchedVersion(versionOf(subject.loadedModel()));
        if (!isCurrentVersion(subject.loadedModel())) {
            addEvidence(subject.loadedModel(), it -> it.withSearch(result));
            return;
        }
        var evidence = new SearchEvidence(subject, result, result.report().census().elapsed());
        boolean hasSameSettings = subject.commandLine().equals(form.commandLine().get());
        var searchInputs = hasSameSettings ? ResultInputs.of(version, form) : ResultInputs.UNKNOWN;
        for (var row : rows.get()) {
            addFinding(
                    row.name(),
                    ClaimFinding.of(row.name(), evidence)
                            .orEarlierResult(findingOf(row.name()), subject),
                    searchInputs);
        }
        addEvidence(subject.loadedModel(), it -> it.withSearch(result));
        selectOneOf(row -> row.status().verdict().isFailure());
    }

    private void addFinding(String claimName, ClaimFinding finding, ResultInputs searchInputs) {
        findings.put(claimName, finding);
        results.addSearch(claimName, finding.status(), searchInputs);
    }

    /// Checks claims in one search, then individually if a failure left them undecided. Claims
    /// left undecided by a limit are not retried, because the same limit would apply.
    ///
    /// @param individualTasks one search for each claim
    public void checkClaims(CheckTask combinedTask, List<CheckTask> individualTasks) {
        if (!isBusy.get()) {
            proof.showError("");
            taskInputs = ResultInputs.of(version, form);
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
                .map(task -> (task.label() + "  " + claimSearch.progressProperty().get()).strip())
                .orElse("");
    }

    private void startNextTask() {
        runningTask.set(Optional.ofNullable(pendingTasks.poll()));
        refresh();
        runningTask
                .get()
                .ifPresent(task ->
                        claimSearch.start(
                                task.subject(),
                                evidence -> onTaskDone(task, evidence),
                                throwable -> onTaskFailed(task, throwable)));
    }

    private void onTaskDone(CheckTask task, SearchEvidence evidence) {
        if (isCurrentVersion(task.subject().loadedModel())) {
            task.claimNames()
                    .forEach(it -> addFinding(it, ClaimFinding.of(it, evidence), taskInputs));
        }
        addEvidence(task.subject().loadedModel(), it -> it.withSearch(evidence.livenessReport()));
        pendingTasks.removeIf(queued ->
                queued.claimNames().stream().noneMatch(it -> findingOf(it).needsSeparateSearch()));
        startNextTask();
    }

    private void onTaskFailed(CheckTask task, Throwable throwable) {
        var detail = "An internal error ended the check. See the notice above for details.";
        var finding =
                new ClaimFinding(
                        new ClaimStatus(ClaimVerdict.UNKNOWN, "", detail), 0, Optional.empty());
        task.claimNames().forEach(it -> addFinding(it, finding, taskInputs));
        pendingTasks.clear();
        threads.failureHandler().accept(throwable);
        startNextTask();
    }

    private void updateExplanation() {
        selectedRow()
                .ifPresentOrElse(
                        row -> {
                            var finding = findingOf(row.name());
                            explanation.explain(
                                    row,
                                    finding,
                                    finding.evidence()
                                            .filter(it ->
                                                    isCurrentVersion(it.subject().loadedModel()))
                                            .isPresent());
                        },
                        explanation::clear);
    }
}
