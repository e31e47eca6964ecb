package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.internal.induct.InferenceCheck;
import dev.ironwright.invariants.internal.induct.InferenceDocument;
import dev.ironwright.invariants.internal.induct.InferenceResult;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;
import dev.ironwright.workbench.trace.model.DisplayedTrace;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableSet;

import java.util.List;
import java.util.Optional;

/// Infers, in the background, lemmas that make the selected invariants inductive.
public final class InferenceViewModel {
    private final Threads threads;
    private final BackgroundJob<String> job;
    private final ReadOnlyObjectWrapper<List<InductionViewModel.Conjunct>> invariantChoices =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<State> state =
            new ReadOnlyObjectWrapper<>(new State.Idle());
    private final BooleanBinding isBusy =
            Bindings.createBooleanBinding(() -> state.get() instanceof State.Running, state);

    private final ObservableSet<String> selectedLemmaNames = FXCollections.observableSet();

    /// The status of the inference.
    public sealed interface State {
        /// No inference has been started.
        record Idle() implements State {}

        /// The inference is running.
        record Running(String progressText) implements State {}

        /// The inference finished or reached a limit.
        record Finished(ConfiguredModel subject, InferenceResult result) implements State {}

        /// The inference could not run, or its lemmas could not be inserted.
        record Failed(String reason) implements State {}
    }

    public InferenceViewModel(Threads threads) {
        this.threads = threads;
        job = new BackgroundJob<>(threads);
    }

    /// The invariants that can be selected as properties.
    public ReadOnlyObjectProperty<List<InductionViewModel.Conjunct>> invariantChoicesProperty() {
        return invariantChoices.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    public BooleanBinding isBusy() {
        return isBusy;
    }

    void showInvariants(Loaded model) {
        clear();
        invariantChoices.set(InductionViewModel.candidateConjuncts(model));
    }

    void clear() {
        job.discardRun();
        invariantChoices.set(List.of());
        state.set(new State.Idle());
    }

    /// Returns the names of the selected properties.
    public List<String> selectedNames() {
        return InductionViewModel.selectedNames(invariantChoices.get());
    }

    /// Returns the inferred lemmas; none unless an inference has succeeded.
    public List<InferenceOutcome.InferredLemma> lemmas() {
        return state.get() instanceof State.Finished(var _, var result)
                ? result.lemmas()
                : List.of();
    }

    /// The names of the lemmas to insert.
    public ObservableSet<String> selectedLemmaNames() {
        return selectedLemmaNames;
    }

    public List<InferenceOutcome.InferredLemma> selectedLemmas() {
        return lemmas().stream()
                .filter(lemma -> selectedLemmaNames.contains(lemma.name()))
                .toList();
    }

    /// Returns a warning with a trace for each instance in which the inference found the model
    /// or a lemma to fail.
    public List<ReportLine> violationsAtOtherBounds() {
        return state.get() instanceof State.Finished(var subject, var result)
                ? result.outcome().failedExplorations().stream()
                        .map(exploration -> violationLine(subject, exploration))
                        .toList()
                : List.of();
    }

    private static ReportLine violationLine(
            ConfiguredModel subject, InferenceOutcome.Exploration exploration) {
        return new ReportLine(
                ReportLine.Style.CAUTION,
                "Warning: " + InferenceDocument.describeFailure(exploration) + ".",
                InferenceDocument.traceOf(exploration)
                        .map(trace ->
                                DisplayedTrace.of(
                                        subject.atBoundsOf(exploration.instance()), trace)),
                Optional.empty());
    }

    /// Selects the lemmas. If a property is violated at other bounds, none is selected,
    /// because a lemma would then fail first and hide that bug.
    private void showResult(ConfiguredModel subject, InferenceResult result) {
        selectedLemmaNames.clear();
        var unsafeExplorations = result.outcome().failedExplorations();
        if (unsafeExplorations.stream().noneMatch(InferenceOutcome.Exploration::showsBug)) {
            result.lemmas().forEach(lemma -> selectedLemmaNames.add(lemma.name()));
        }
        state.set(new State.Finished(subject, result));
    }

    public void inferLemmas(ConfiguredModel subject) {
        if (isBusy.get()) {
            return;
        }
        var applicableInvariants =
                selectedNames().stream()
                        .filter(name -> subject.instance().model().claim(name).isPresent())
                        .toList();
        if (applicableInvariants.isEmpty()) {
            showError("Select at least one invariant.");
            return;
        }
        var inferenceCheck =
                new InferenceCheck(
                        subject.loadedModel(),
                        subject.instance(),
                        applicableInvariants,
                        InductionViewModel.withDefaultLimits(subject.searchPlan()));
        state.set(new State.Running("preparing"));
        job.start(
                inferenceCheck::run,
                progressText -> state.set(new State.Running(progressText)),
                result -> showResult(subject, result),
                throwable -> showError(InductionViewModel.reportFailure(throwable, threads)));
    }

    public void showError(String reason) {
        state.set(new State.Failed(reason));
    }

    /// Stops the inference, keeping the best result so far.
    public void cancel() {
        job.stopControl().stop();
    }
}
