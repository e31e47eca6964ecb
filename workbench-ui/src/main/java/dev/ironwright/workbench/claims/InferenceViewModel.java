package dev.ironwright.workbench.claims;

import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.internal.induct.InferenceCheck;
import dev.ironwright.invariants.internal.induct.InferenceResult;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.workbench.run.Subject;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import java.util.List;

/// Infers, in the background, lemmas that make the selected invariants inductive.
public final class InferenceViewModel {
    private final Threads threads;
    private final BackgroundJob<String> job;
    private final ReadOnlyObjectWrapper<List<InductionViewModel.Conjunct>> properties =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<State> state =
            new ReadOnlyObjectWrapper<>(new State.Idle());
    private final BooleanBinding busy =
            Bindings.createBooleanBinding(() -> state.get() instanceof State.Working, state);

    /// The status of the inference.
    public sealed interface State {
        /// No inference has been started.
        record Idle() implements State {}

        /// The inference is running.
        record Working(String progress) implements State {}

        /// The inference finished or reached a limit.
        record Done(Subject subject, InferenceResult result) implements State {}

        /// The inference could not run, or its lemmas could not be inserted.
        record Failed(String reason) implements State {}
    }

    public InferenceViewModel(Threads threads) {
        this.threads = threads;
        job = new BackgroundJob<>(threads);
    }

    /// The invariants that can be selected as properties.
    public ReadOnlyObjectProperty<List<InductionViewModel.Conjunct>> propertiesProperty() {
        return properties.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    public BooleanBinding isBusy() {
        return busy;
    }

    void show(Loaded model) {
        clear();
        properties.set(InductionViewModel.conjuncts(model));
    }

    void clear() {
        job.discard();
        properties.set(List.of());
        state.set(new State.Idle());
    }

    /// Returns the names of the selected properties.
    public List<String> selectedNames() {
        return InductionViewModel.selectedNames(properties.get());
    }

    /// Returns the inferred lemmas; none unless an inference has succeeded.
    public List<InferenceOutcome.InferredLemma> lemmas() {
        return state.get() instanceof State.Done(var _, var result) ? result.lemmas() : List.of();
    }

    public void infer(Subject subject) {
        if (busy.get()) {
            return;
        }
        var names =
                selectedNames().stream()
                        .filter(name -> subject.instance().model().claim(name).isPresent())
                        .toList();
        if (names.isEmpty()) {
            showError("Select at least one invariant.");
            return;
        }
        var check =
                new InferenceCheck(
                        subject.model(),
                        subject.instance(),
                        names,
                        InductionViewModel.withDefaultLimits(subject.plan()));
        state.set(new State.Working("preparing"));
        job.start(
                check::run,
                progress -> state.set(new State.Working(progress)),
                result -> state.set(new State.Done(subject, result)),
                thrown -> showError(InductionViewModel.reportFailure(thrown, threads)));
    }

    public void showError(String reason) {
        state.set(new State.Failed(reason));
    }

    /// Stops the inference, keeping the best result so far.
    public void cancel() {
        job.control().stop();
    }
}
