package dev.ironwright.workbench.claims;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.internal.induct.InductionCheck;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.workbench.run.ConfiguredModel;
import dev.ironwright.workbench.services.BackgroundJob;
import dev.ironwright.workbench.services.Threads;

import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;

import java.util.List;
import java.util.Optional;

/// Checks in the background whether the selected invariants are jointly inductive.
public final class InductionViewModel {

    private final Threads threads;
    private final BackgroundJob<String> job;
    private final ReadOnlyObjectWrapper<List<Conjunct>> conjuncts =
            new ReadOnlyObjectWrapper<>(List.of());
    private final ReadOnlyObjectWrapper<State> state =
            new ReadOnlyObjectWrapper<>(new State.Idle());
    private final BooleanBinding isBusy =
            Bindings.createBooleanBinding(() -> state.get() instanceof State.Running, state);

    /// An invariant that the user can include in the induction check.
    public record Conjunct(String name, BooleanProperty selected) {}

    /// The status of the induction check.
    public sealed interface State {

        /// No check has been started.
        record Idle() implements State {}

        /// The check is running.
        record Running(String progressText) implements State {}

        /// The check finished or reached a limit.
        record Finished(ConfiguredModel subject, InductionReport report) implements State {}

        /// The check could not run, for the given reason.
        record Failed(String reason) implements State {}
    }

    public InductionViewModel(Threads threads) {
        this.threads = threads;
        job = new BackgroundJob<>(threads);
    }

    /// The invariants that the user can select.
    public ReadOnlyObjectProperty<List<Conjunct>> conjunctsProperty() {
        return conjuncts.getReadOnlyProperty();
    }

    public ReadOnlyObjectProperty<State> stateProperty() {
        return state.getReadOnlyProperty();
    }

    /// True while the check is running.
    public BooleanBinding isBusy() {
        return isBusy;
    }

    /// Offers the invariants of a model; all of them are chosen.
    void showInvariants(Loaded model) {
        clear();
        conjuncts.set(candidateConjuncts(model));
    }

    static List<Conjunct> candidateConjuncts(Loaded model) {
        return InductionCheck.candidateInvariantNames(model.model()).stream()
                .map(name -> new Conjunct(name, new SimpleBooleanProperty(true)))
                .toList();
    }

    void clear() {
        job.discardRun();
        conjuncts.set(List.of());
        state.set(new State.Idle());
    }

    /// Returns the names of the selected invariants.
    public List<String> selectedNames() {
        return selectedNames(conjuncts.get());
    }

    static List<String> selectedNames(List<Conjunct> conjuncts) {
        return conjuncts.stream()
                .filter(conjunct -> conjunct.selected().get())
                .map(Conjunct::name)
                .toList();
    }

    /// Returns the invariants to list on the command line, or none if all are selected.
    public List<String> commandLineInvariants() {
        return selectedNames().size() == conjuncts.get().size() ? List.of() : selectedNames();
    }

    /// Checks whether the selected invariants are inductive within the subject's bounds.
    public void checkInduction(ConfiguredModel subject) {
        if (isBusy.get()) {
            return;
        }
        if (selectedNames().isEmpty()) {
            state.set(new State.Failed("Select at least one invariant."));
            return;
        }
        var inductionCheck = createCheck(subject);
        state.set(new State.Running("preparing"));
        job.start(
                inductionCheck::run,
                progressText -> state.set(new State.Running(progressText)),
                report -> state.set(new State.Finished(subject, report)),
                throwable -> state.set(new State.Failed(reportFailure(throwable, threads))));
    }

    /// Stops the check, leaving the remaining obligations undecided.
    public void cancel() {
        job.stopControl().stop();
    }

    private InductionCheck createCheck(ConfiguredModel subject) {
        var applicableInvariants =
                selectedNames().stream()
                        .filter(name -> subject.instance().model().claim(name).isPresent())
                        .toList();
        return new InductionCheck(
                subject.instance(),
                applicableInvariants,
                List.of(),
                withDefaultLimits(subject.searchPlan()));
    }

    /// Applies the default limits of `induct` and `infer`.
    static Plan withDefaultLimits(Plan plan) {
        return plan.withMaxStates(Math.min(plan.maxStates(), InductionCheck.DEFAULT_MAX_STATES))
                .withMaxTime(InductionLimits.DEFAULT.totalTimeLimit());
    }

    /// Returns the message of a failure, and reports it as an internal error if it is one.
    static String reportFailure(Throwable throwable, Threads threads) {
        if (!(throwable instanceof InductionException || throwable instanceof MistakeException)) {
            threads.failureHandler().accept(throwable);
        }
        return Optional.ofNullable(throwable.getMessage()).orElseGet(throwable::toString);
    }
}
