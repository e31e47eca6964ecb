package dev.ironwright.prover;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.library.Library;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.solver.ModelFinder;
import dev.ironwright.prover.solver.QueryFolder;
import dev.ironwright.prover.system.EnvironmentSteps;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.validation.CounterexampleReader;
import dev.ironwright.prover.validation.ModelSizes;
import dev.ironwright.prover.validation.SolverCounterexample;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/// Collects the open obligations of a proof, each with the solver's counterexample if it has a
/// small one. Another thread may read the results.
final class FailureAnalysis {
    /// Only so many failures are worth the queries that find a failed check.
    private static final int MAX_RETRIED_FAILURES = 3;

    private final List<ProofFindings.Failure> failures = new CopyOnWriteArrayList<>();
    private final List<ModelSizes.SizedInstance> suspectSizes = new CopyOnWriteArrayList<>();

    private volatile Optional<ProofFindings.Failure> provisional = Optional.empty();

    /// Returns a finder that prefers the bounds of the base instance.
    static ModelFinder modelFinderFor(TranslatedModel translated, BooleanSupplier shouldStop) {
        var model = translated.model();
        var sizes = translated.sizes();
        var preferences = new ArrayList<Term>();
        model.bounds()
                .unknowns()
                .forEach((name, unknown) -> {
                    var preferred = Value.constant(sizes.base().boundValues().get(name));
                    if (preferred instanceof SymbolicCollection list) {
                        preferences.add(Terms.equal(unknown.elements().size(), list.size()));
                        LongStream.range(0, list.size().value())
                                .mapToObj(Term::number)
                                .forEach(i ->
                                        preferences.add(
                                                Equality.of(
                                                        unknown.elements().elementAt(i),
                                                        list.elementAt(i))));
                    } else {
                        preferences.add(Equality.of(unknown, preferred));
                    }
                });
        var system = model.system();
        var vocabulary =
                Failures.ignored(() ->
                        Terms.and(
                                vocabularyOf(system),
                                system.layout().network().ordered()
                                        ? vocabularyOf(system.withoutOrder())
                                        : Terms.TRUE));
        return new ModelFinder(
                vocabulary,
                preferences,
                Library.computedFunctions(),
                translated.isSafetyDraft(),
                shouldStop);
    }

    private static Term vocabularyOf(TransitionSystem system) {
        return system.areEqual(
                system.arbitraryState("", Map.of()), system.arbitraryState("other!", Map.of()));
    }

    List<ProofFindings.Failure> failures() {
        return List.copyOf(failures);
    }

    List<ProofFindings.Failure> failuresFor(ProofOutcome outcome) {
        boolean isStopped =
                outcome instanceof ProofOutcome.Undecided it
                        && it.cause() != ProofOutcome.Undecided.Cause.SOLVER;
        return isStopped ? failuresOfStoppedRun() : failures();
    }

    Optional<OpenObligation> firstOpenObligation() {
        return failuresOfStoppedRun().stream().map(ProofFindings.Failure::obligation).findFirst();
    }

    /// Includes the failure that started a search for lemmas, which a stopped run has not explained.
    private List<ProofFindings.Failure> failuresOfStoppedRun() {
        var known = failures();
        return provisional
                .filter(_ -> known.stream().allMatch(it -> it.counterexample().isEmpty()))
                .map(first ->
                        Values.prepend(
                                first,
                                Values.filter(
                                        known, it -> !it.obligation().equals(first.obligation()))))
                .orElse(known);
    }

    /// Records the failure that starts a search for lemmas. Only a short search looks for its
    /// counterexample, because the lemmas will probably make that obsolete.
    ProofFindings.Failure addProvisional(
            Obligations.Failure failure,
            Optional<ModelFinder> finder,
            CounterexampleReader reader) {
        var open = unexplained(failure);
        provisional = Optional.of(open);
        var obligation = failure.obligation();
        var step =
                obligation.actionName().filter(name -> !name.equals(EnvironmentSteps.STUTTERING));
        if (finder.isPresent() && step.isPresent()) {
            finder.get()
                    .readSmallModel(
                            Terms.and(failure.query()),
                            solution ->
                                    reader.sizeOf(solution)
                                            .flatMap(size ->
                                                    reader.replay(
                                                            solution,
                                                            size,
                                                            step.get(),
                                                            obligation.claimName())))
                    .filter(SolverCounterexample::isConfirmed)
                    .ifPresent(it ->
                            provisional = Optional.of(open.withCounterexample(Optional.of(it))));
        }
        return provisional.orElseThrow();
    }

    void clearProvisional() {
        provisional = Optional.empty();
    }

    /// Returns the bounds of the solver's counterexamples.
    List<ModelSizes.SizedInstance> suspectSizes() {
        return List.copyOf(suspectSizes);
    }

    List<QueryFolder.Entry> indexEntries() {
        return failures.stream()
                .map(it ->
                        new QueryFolder.Entry(
                                it.obligation().description(),
                                it.answer().label(),
                                List.of(),
                                List.of()))
                .toList();
    }

    void suspect(ModelSizes.SizedInstance size) {
        suspectSizes.add(size);
    }

    void add(Obligations.Failure failure) {
        failures.add(unexplained(failure));
    }

    private static ProofFindings.Failure unexplained(Obligations.Failure failure) {
        return new ProofFindings.Failure(
                failure.obligation(),
                failure.answer(),
                Optional.empty(),
                failure.callsOpaqueCode(),
                Optional.empty(),
                failure.loops());
    }

    /// Adds a failure with a counterexample that the compiled model confirms, or else with the first.
    void addExplained(
            Obligations.Failure failure,
            ModelFinder finder,
            CounterexampleReader reader,
            FailedChecks checks) {
        add(failure); // The time may expire during the search.
        var obligation = failure.obligation();
        var step =
                obligation.actionName().filter(name -> !name.equals(EnvironmentSteps.STUTTERING));
        var candidates = new ArrayList<SolverCounterexample>();
        var size =
                finder.find(
                        failure.query(),
                        solution ->
                                reader.sizeOf(solution)
                                        .filter(it -> {
                                            var candidate =
                                                    step.flatMap(name ->
                                                            reader.replay(
                                                                    solution,
                                                                    it,
                                                                    name,
                                                                    obligation.claimName()));
                                            candidate.ifPresent(found ->
                                                    candidates.add(
                                                            reader.withUnrealCalls(
                                                                    found,
                                                                    solution,
                                                                    failure.query())));
                                            return step.isEmpty()
                                                    || candidate
                                                            .filter(
                                                                    SolverCounterexample
                                                                            ::isConfirmed)
                                                            .isPresent();
                                        }));
        size.ifPresent(suspectSizes::add);
        var best = candidates.stream().filter(it -> it.isConfirmed() || size.isEmpty()).findFirst();
        // The finder ignores contracts, so only the compiled model can vouch for its result.
        boolean mayViolateContract =
                failure.hasContracts() && best.filter(SolverCounterexample::isConfirmed).isEmpty();
        if ((size.isPresent() || best.isPresent()) && !mayViolateContract) {
            replaceLast(failures.getLast().withCounterexample(best));
        }
        if (best.flatMap(SolverCounterexample::violatedClaim).isPresent()) {
            replaceLast(
                    failures.getLast()
                            .withFailedCheck(checks.falseIn(obligation, best.orElseThrow())));
        } else if (failures.size() <= MAX_RETRIED_FAILURES) {
            replaceLast(
                    failures.getLast().withFailedCheck(checks.unprovedIn(failure, reader.state())));
        }
    }

    private void replaceLast(ProofFindings.Failure failure) {
        failures.set(failures.size() - 1, failure);
    }
}
