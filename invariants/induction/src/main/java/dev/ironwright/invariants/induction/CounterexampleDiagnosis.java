package dev.ironwright.invariants.induction;

import com.google.common.base.Suppliers;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.counterexample.Counterexample;
import dev.ironwright.invariants.induction.counterexample.CounterexampleReplayer;
import dev.ironwright.invariants.induction.counterexample.ReachabilityResult;
import dev.ironwright.invariants.induction.counterexample.ReachabilitySearch;
import dev.ironwright.invariants.induction.counterexample.RelevanceAnalysis;
import dev.ironwright.invariants.induction.domain.GlobalStateConverter;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import dev.ironwright.invariants.induction.lemma.BoundedLemma;
import dev.ironwright.invariants.induction.lemma.LemmaFinder;
import dev.ironwright.invariants.induction.lemma.LemmaLanguage;
import dev.ironwright.invariants.induction.moves.FactStep;
import dev.ironwright.invariants.induction.moves.TransitionSet;
import dev.ironwright.invariants.induction.sample.NearbyBounds;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.invariants.induction.solver.SolverQuery;
import dev.ironwright.invariants.induction.solver.SolverResult;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/// Explains counterexamples to induction: the parts that matter, whether they are reachable, and a
/// lemma that excludes them.
final class CounterexampleDiagnosis {
    private static final long SUGGESTION_WORK = Work.ofSeconds(10);

    private static final int MAX_TRAINING_INSTANCES = 12;
    private static final int LARGE_SAMPLE_FACTS = 1_000;
    private static final int MAX_LEMMA_CANDIDATES = 4;

    private final InductionProblem problem;
    private final ReachabilitySearch reachability;
    private final Supplier<LemmaFinder> lemmaFinder;
    private final Set<String> usedClaimNames;
    private final Map<String, ReachabilityResult> reachabilityByClaim = new HashMap<>();
    private final Map<BoundedLemma, String> sourceBySuggestedLemma = new LinkedHashMap<>();

    /// A broken proof obligation, with the solver's query and its confirmed solution.
    record FailedObligation(
            ClaimObligation obligation,
            SolverQuery query,
            FactStep solverStep,
            Counterexample counterexample) {}

    CounterexampleDiagnosis(
            InductionProblem problem,
            ReachabilitySearch reachability,
            Supplier<StateSample> stateSampleSupplier) {
        this.problem = problem;
        this.reachability = reachability;
        var instance = problem.space().instance();
        var javaText = new JavaSourceFormatter(instance.model().type(), _ -> true);
        usedClaimNames = LemmaFinder.takenNames(instance.model());
        lemmaFinder =
                Suppliers.memoize(() ->
                        new LemmaFinder(
                                problem.space(),
                                Values.prepend(
                                        stateSampleSupplier.get(), trainingSamples(instance)),
                                javaText,
                                LemmaLanguage.SIMPLEST_FIRST.get(1)));
    }

    /// Samples nearby instances, the closest first, up to the first large sample. Each new fact
    /// costs evaluations of all actions and of each candidate lemma, and the facts of a model with
    /// maps multiply as its lists of keys and values grow.
    static List<StateSample> trainingSamples(Instance instance) {
        var samples = new ArrayList<StateSample>();

        for (var nearby : new NearbyBounds(instance.claiming(List.of())).trainingInstances()) {
            var sample = new StateSample(nearby);
            samples.add(sample);
            if (samples.size() == MAX_TRAINING_INSTANCES || sample.size() >= LARGE_SAMPLE_FACTS) {
                break;
            }
        }
        return samples;
    }

    void explainFailures(
            List<FailedObligation> failures,
            BiConsumer<ClaimObligation, ObligationOutcome> resultConsumer) {
        var claimNames =
                failures.stream()
                        .map(failure -> failure.obligation.claimName())
                        .filter(name -> !name.equals(InductionReport.TYPE_INVARIANT_NAME))
                        .distinct()
                        .toList();
        if (!claimNames.isEmpty()) {
            var combinedReachability = reachability.searchForViolation(claimNames);
            if (claimNames.size() == 1
                    || !(combinedReachability instanceof ReachabilityResult.Reachable)) {
                claimNames.forEach(
                        claimName -> reachabilityByClaim.put(claimName, combinedReachability));
            }
        }
        var counterexamplesByFailure = new LinkedHashMap<FailedObligation, Counterexample>();
        for (var failure : failures) {
            var counterexample = classifyByReachability(failure);
            counterexamplesByFailure.put(failure, counterexample);
            resultConsumer.accept(failure.obligation, new ObligationOutcome.Broken(counterexample));
        }
        counterexamplesByFailure
                .values()
                .removeIf(counterexample ->
                        counterexample.reachability() instanceof ReachabilityResult.Reachable);
        HangGuard.runWithinBudget(
                reachability.budget().subBudget(SUGGESTION_WORK),
                () ->
                        counterexamplesByFailure.forEach((failure, counterexample) ->
                                resultConsumer.accept(
                                        failure.obligation,
                                        new ObligationOutcome.Broken(
                                                counterexample.withSuggestedLemma(
                                                        suggestLemmaSource(failure))))));
    }

    private Counterexample classifyByReachability(FailedObligation failure) {
        var claimName = failure.obligation.claimName();
        var reachResult = reachabilityByClaim.computeIfAbsent(claimName, this::searchForViolation);
        if (reachResult instanceof ReachabilityResult.Reachable(var trace)) {
            var lastStep =
                    trace.transitions().isEmpty()
                            ? Optional.<Step>empty()
                            : Optional.of(trace.transitions().getLast().step());
            if (failure.obligation.actionName().isEmpty()
                    || failure.obligation
                            .actionName()
                            .equals(lastStep.map(TransitionSet::actionNameOf))) {
                return fromReachableTrace(failure, trace).withReachability(reachResult);
            }
            reachResult =
                    new ReachabilityResult.Unknown(
                            "another step or an initial state violates " + claimName + " first");
        }
        return failure.counterexample
                .withRelevantParts(
                        RelevanceAnalysis.findRelevantParts(
                                problem, failure.query, failure.solverStep))
                .withReachability(reachResult);
    }

    private ReachabilityResult searchForViolation(String claimName) {
        if (!claimName.equals(InductionReport.TYPE_INVARIANT_NAME)) {
            return reachability.searchForViolation(List.of(claimName));
        }
        return reachability.searchForFact(fact ->
                switch (fact) {
                    case SecondCopy _, Environment _ -> false;
                    case At<?> host -> !problem.space().isInDeclaredDomain(host.state());
                    default -> !problem.space().isInDeclaredDomain(fact);
                });
    }

    /// Builds a counterexample to induction from the last step of a trace that starts in an
    /// initial state. This counterexample is reachable, so it is reported instead of the
    /// solver's, which may not be.
    private Counterexample fromReachableTrace(FailedObligation failure, Trace trace) {
        boolean endsInStep = failure.query.allowedActions().isPresent() && trace.length() > 1;
        var lastStepTrace =
                endsInStep
                        ? new Trace(
                                trace.states().get(trace.length() - 2),
                                List.of(trace.transitions().getLast()))
                        : new Trace(trace.last(), List.of());
        var replayer = new CounterexampleReplayer(problem.space());
        var solverStep =
                new GlobalStateConverter(problem.space())
                        .toFacts(lastStepTrace.initial())
                        .flatMap(facts -> problem.solver().evaluateInState(failure.query, facts));
        var relevantParts =
                solverStep
                        .map(it -> problem.solver().simplifySolution(failure.query, it))
                        .map(it -> RelevanceAnalysis.findRelevantParts(problem, failure.query, it))
                        .orElse(List.of());
        return replayer.counterexampleIfViolated(lastStepTrace, failure.obligation.claimName())
                .or(() ->
                        solverStep.flatMap(
                                it -> replayer.confirm(it, failure.obligation.claimName())))
                .orElseGet(
                        () -> Counterexample.of(lastStepTrace, Optional.empty(), Optional.empty()))
                .withRelevantParts(relevantParts);
    }

    private String suggestLemmaSource(FailedObligation failure) {
        var solverStep = failure.solverStep;
        var stateSpace = problem.space();
        for (var suggestedLemma : sourceBySuggestedLemma.entrySet()) {
            if (suggestedLemma
                    .getKey()
                    .violationFormula(stateSpace)
                    .holds(solverStep.stateBefore())) {
                return suggestedLemma.getValue();
            }
        }
        return findExcludingLemma(solverStep)
                .map(firstLemma -> lemmaExcludingAll(failure, firstLemma).orElse(firstLemma))
                .map(lemma ->
                        sourceBySuggestedLemma.computeIfAbsent(
                                lemma, _ -> lemmaSource(lemma, failure)))
                .orElse("");
    }

    private Optional<BoundedLemma> findExcludingLemma(FactStep step) {
        return lemmaFinder
                .get()
                .findLemmaExcluding(
                        problem.space(), step.stateBefore(), problem.solver().essentialFacts(step))
                .filter(lemma -> lemma.singleCopyMessageType().isEmpty());
    }

    /// Returns a single lemma that rules out all counterexamples to a failed proof obligation,
    /// or empty if none is found. Tries several lemmas, starting with `firstLemma`, because a
    /// lemma derived from one counterexample may depend on an irrelevant field.
    private Optional<BoundedLemma> lemmaExcludingAll(
            FailedObligation failure, BoundedLemma firstLemma) {
        var solver = problem.solver();
        var candidateLemma = Optional.of(firstLemma);
        var remainingQuery = failure.query;
        for (int i = 0; i < MAX_LEMMA_CANDIDATES && candidateLemma.isPresent(); i++) {
            var violation = candidateLemma.get().violationFormula(problem.space());
            if (solver.solve(failure.query.plusExclusion(violation))
                    instanceof SolverResult.Unsatisfiable) {
                return candidateLemma;
            }
            remainingQuery = remainingQuery.plusExclusion(violation);
            candidateLemma =
                    solver.solve(remainingQuery)
                                    instanceof SolverResult.Satisfiable(var otherSolution)
                            ? findExcludingLemma(
                                    solver.simplifySolution(remainingQuery, otherSolution))
                            : Optional.empty();
        }
        return Optional.empty();
    }

    private String lemmaSource(BoundedLemma lemma, FailedObligation failure) {
        return lemma.recordSource(
                lemma.reserveName(failure.obligation.claimName(), usedClaimNames));
    }
}
