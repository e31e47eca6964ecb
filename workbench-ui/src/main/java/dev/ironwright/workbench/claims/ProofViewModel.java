package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.report.document.ReportDocument;
import java.util.Optional;
import dev.ironwright.invariants.induction.inference.InferenceOutcome.InferredLemma;
import dev.ironwright.invariants.internal.prove.ProofAttempt;
import dev.ironwright.invariants.internal.prove.ProofDocument;
import dev.ironwright.invariants.prover.ProofReport;
import dev.ironwright.invariants.prover.ProofRequest;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.workbench.claims.InductionViewModel.Conjunct;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;

import java.util.List;
import java.util.function.BiConsumer;

/// Proves the selected claims for all values of the bounds, in the background.
public final class ProofViewModel {

    private final Threads threads;
    private final BiConsumer<ProofRequest, ProofReport> resultListener;
    private final BackgroundJob<String> job;
    private final ReadOnlyObjectWrapper<List<Conjunct>> claimChoices =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<List<MaximumChoice>> maximumChoices =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<State> state =
            new ReadOnlyObjectWrapper<>(new State.Idle());
    private final ReadOnlyBooleanWrapper isOutdated = new ReadOnlyBooleanWrapper();
    private final BooleanBinding isBusy =
            Bindings.createBooleanBinding(() -> state.get() instanceof State.Running, state);

    private final ObservableSet<String> selectedLemmaNames = FXCollections.observableSet();

    private final BooleanProperty assumesLemmas = new SimpleBooleanProperty();
    private List<String> livenessNames = List.of();

    /// A `@Range` maximum that the user can let the proof assume.
    public record MaximumChoice(String boundName, long maximum, BooleanProperty isAssumed) {}

    /// The status of the proof.
    public sealed interface State {
        /// No proof has been started.
        record Idle() implements State {}

        /// The proof is running.
        record Running(String progressText) implements State {}

        /// The prover has a verdict.
        record Finished(ConfiguredModel subject, ProofDocument document) implements State {}

        /// The prover could not run, or inferred lemmas could not be inserted.
        record Failed(String reason) implements State {}
    }

    /// @param resultListener receives each finished attempt
    public ProofViewModel(Threads threads, BiConsumer<ProofRequest, ProofReport> resultListener) {
        this.resultListener = resultListener;
        this.threads = threads;
        job = new BackgroundJob<>(threads);
    }

    /// The claims that can be selected. At first, the safety claims are.
    public ReadOnlyObjectProperty<List<Conjunct>> claimChoicesProperty() {
        return claimChoices.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<List<MaximumChoice>> maximumChoicesProperty() {
        return maximumChoices.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /// True if the source or the options have changed since the proof was started.
    public ReadOnlyBooleanProperty outdatedProperty() {
        return isOutdated.getReadOnlyProperty();
    }

    /// Whether only the selected claims are attempted, with the other invariants assumed.
    public BooleanProperty assumesLemmasProperty() {
        return assumesLemmas;
    }

    public BooleanBinding isBusy() {
        return isBusy;
    }

    void showClaims(Loaded model) {
        clear();
        livenessNames = ProofAttempt.livenessClaimNames(model.model());
        var names = Values.concat(ProofAttempt.safetyClaimNames(model.model()), livenessNames);
        claimChoices.set(
                Values.map(
                        names,
                        it ->
                                new Conjunct(
                                        it,
                                        new SimpleBooleanProperty(!livenessNames.contains(it)))));
        maximumChoices.set(
                ProofAttempt.boundsWithMaximum(model.model()).stream()
                        .map(it ->
                                new MaximumChoice(it.name(), it.max(), new SimpleBooleanProperty()))
                        .toList());
    }

    void clear() {
        job.discardRun();
        claimChoices.set(List.of());
        maximumChoices.set(List.of());
        isOutdated.set(false);
        state.set(new State.Idle());
    }

    void markOutdated() {
        isOutdated.set(
                state.get() instanceof State.Running || state.get() instanceof State.Finished);
    }

    /// Returns the request for the selected claims and maximums.
    public ProofRequest selectedRequest(boolean infersLemmas) {
        var selectedNames = InductionViewModel.selectedNames(claimChoices.get());
        boolean areAllSelected =
                selectedNames.equals(
                        Values.filter(
                                Values.map(claimChoices.get(), Conjunct::name),
                                it -> !livenessNames.contains(it)));
        boolean isConditional = assumesLemmas.get() && !infersLemmas;
        return ProofRequest.DEFAULT
                .withAssumedLemmas(isConditional)
                .withProperties(
                        areAllSelected && !infersLemmas && !isConditional
                                ? List.of()
                                : selectedNames)
                .withKeptMaximums(
                        maximumChoices.get().stream()
                                .filter(choice -> choice.isAssumed().get())
                                .map(MaximumChoice::boundName)
                                .toList());
    }

    /// Starts a proof. The subject's bounds are used only to display traces.
    public void prove(ConfiguredModel subject, ProofRequest request, boolean infersLemmas) {
        if (isBusy.get()) {
            return;
        }
        isOutdated.set(false);
        if (InductionViewModel.selectedNames(claimChoices.get()).isEmpty()) {
            state.set(new State.Failed("Select at least one claim."));
            return;
        }
        var loadedModel = subject.loadedModel();
        if (infersLemmas && ProofAttempt.requestsLiveness(loadedModel.model(), request)) {
            state.set(
                    new State.Failed(
                            "Lemmas are inferred only for safety claims. Use Prove for liveness."));
            return;
        }
        var attempt = new ProofAttempt(loadedModel, request);
        state.set(new State.Running("preparing"));
        job.start(
                (control, progressListener) ->
                        attempt.runAndReport(infersLemmas, control, progressListener),
                progressText -> state.set(new State.Running(progressText)),
                document -> {
                    resultListener.accept(request, document.proofReport());
                    showResult(subject, document);
                },
                throwable ->
                        state.set(
                                new State.Failed(
                                        InductionViewModel.reportFailure(throwable, threads))));
    }

    /// Selects the inferred lemmas only if they are proved.
    private void showResult(ConfiguredModel subject, ProofDocument document) {
        selectedLemmaNames.clear();
        if (document.proofReport().isProved()) {
            document.inferredLemmas().forEach(lemma -> selectedLemmaNames.add(lemma.name()));
        }
        offerOpenLemmas(document);
        state.set(new State.Finished(subject, document));
    }

    /// Adds the `@ProofOnly` claims with open obligations to the choices, to be attempted alone.
    private void offerOpenLemmas(ProofDocument document) {
        var offeredNames = Values.map(claimChoices.get(), Conjunct::name);
        var lemmas =
                document.proofReport().findings().failures().stream()
                        .flatMap(it -> it.obligation().claimName().stream())
                        .distinct()
                        .filter(name -> !offeredNames.contains(name))
                        .map(name -> new Conjunct(name, new SimpleBooleanProperty(true)))
                        .toList();
        claimChoices.set(Values.concat(claimChoices.get(), lemmas));
    }

    /// The names of the inferred lemmas to insert.
    public ObservableSet<String> selectedLemmaNames() {
        return selectedLemmaNames;
    }

    public List<InferredLemma> selectedLemmas() {
        return state.get() instanceof State.Finished(var _, var document)
                ? document.inferredLemmas().stream()
                        .filter(lemma -> selectedLemmaNames.contains(lemma.name()))
                        .toList()
                : List.of();
    }

    public void showError(String reason) {
        state.set(new State.Failed(reason));
    }

    public void cancel() {
        job.stopControl().stop();
    }

    /// Returns the report of the latest proof attempt, unless it is outdated.
    public Optional<ReportDocument> currentReport() {
        return state.get() instanceof State.Finished(var _, var document) && !isOutdated.get()
                ? Optional.of(document.fullReport())
                : Optional.empty();
    }
}
