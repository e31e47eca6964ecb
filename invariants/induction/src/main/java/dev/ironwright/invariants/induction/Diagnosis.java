package dev.ironwright.invariants.induction;

import com.google.common.base.Suppliers;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.counterexample.Counterexample;
import dev.ironwright.invariants.induction.counterexample.CounterexampleReplayer;
import dev.ironwright.invariants.induction.counterexample.Reach;
import dev.ironwright.invariants.induction.counterexample.Reachability;
import dev.ironwright.invariants.induction.counterexample.Relevance;
import dev.ironwright.invariants.induction.domain.GlobalStates;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.invariants.induction.lemma.JavaText;
import dev.ironwright.invariants.induction.lemma.Language;
import dev.ironwright.invariants.induction.lemma.Lemma;
import dev.ironwright.invariants.induction.lemma.LemmaFinder;
import dev.ironwright.invariants.induction.lemma.LemmaText;
import dev.ironwright.invariants.induction.moves.FactStep;
import dev.ironwright.invariants.induction.moves.TransitionSet;
import dev.ironwright.invariants.induction.sample.NearbyBounds;
import dev.ironwright.invariants.induction.sample.Sample;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.invariants.induction.solver.Query;
import dev.ironwright.invariants.induction.solver.SolverResult;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;

import java.time.Duration;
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
final class Diagnosis {
    private static final Duration TIME_FOR_SUGGESTIONS = Duration.ofSeconds(10);

    private static final int TRAINING_INSTANCES = 12;
    private static final int MAX_CANDIDATES = 4;

    private final InductionProblem problem;
    private final Reachability reachability;
    private final Supplier<LemmaFinder> lemmaFinder;
    private final JavaText javaText;
    private final Set<String> usedNames;
    private final Map<String, Reach> reachabilityByClaim = new HashMap<>();
    private final Map<Lemma, String> sourceBySuggestedLemma = new LinkedHashMap<>();

    /// A broken proof obligation, with the solver's query and its confirmed solution.
    record Failure(
            ClaimObligation obligation, Query query, FactStep step, Counterexample example) {}

    Diagnosis(InductionProblem problem, Reachability reachability, Supplier<Sample> sample) {
        this.problem = problem;
        this.reachability = reachability;
        var instance = problem.space().instance();
        javaText = new JavaText(instance.model().type(), _ -> true);
        usedNames = LemmaFinder.takenNames(instance.model());
        lemmaFinder =
                Suppliers.memoize(() -> {
                    var samples = new ArrayList<>(List.of(sample.get()));
                    new NearbyBounds(instance.claiming(List.of()))
                            .training().stream()
                                    .limit(TRAINING_INSTANCES)
                                    .forEach(other -> samples.add(new Sample(other)));
                    return new LemmaFinder(
                            problem.space(), samples, javaText, Language.STAGES.get(1));
                });
    }

    void explain(
            List<Failure> failures, BiConsumer<ClaimObligation, InductionAnswer> resultConsumer) {
        var claims =
                failures.stream()
                        .map(failure -> failure.obligation.claim())
                        .filter(name -> !name.equals(InductionReport.TYPES))
                        .distinct()
                        .toList();
        if (!claims.isEmpty()) {
            var combinedReachability = reachability.ofViolation(claims);
            if (claims.size() == 1 || !(combinedReachability instanceof Reach.Reachable)) {
                claims.forEach(claim -> reachabilityByClaim.put(claim, combinedReachability));
            }
        }
        var examplesByFailure = new LinkedHashMap<Failure, Counterexample>();
        for (var failure : failures) {
            var example = classify(failure);
            examplesByFailure.put(failure, example);
            resultConsumer.accept(failure.obligation, new InductionAnswer.Broken(example));
        }
        examplesByFailure.values().removeIf(example -> example.reach() instanceof Reach.Reachable);
        HangGuard.within(
                reachability.budget().part(TIME_FOR_SUGGESTIONS),
                () ->
                        examplesByFailure.forEach((failure, example) ->
                                resultConsumer.accept(
                                        failure.obligation,
                                        new InductionAnswer.Broken(
                                                example.withSkeleton(suggestion(failure))))));
    }

    private Counterexample classify(Failure failure) {
        var claim = failure.obligation.claim();
        var reachResult = reachabilityByClaim.computeIfAbsent(claim, this::searchForViolation);
        if (reachResult instanceof Reach.Reachable(var trace)) {
            var last =
                    trace.transitions().isEmpty()
                            ? Optional.<Step>empty()
                            : Optional.of(trace.transitions().getLast().step());
            if (failure.obligation.action().isEmpty()
                    || failure.obligation.action().equals(last.map(TransitionSet::actionOf))) {
                return fromReachableTrace(failure, trace).withReach(reachResult);
            }
            reachResult =
                    new Reach.Unknown(
                            "another step or an initial state violates " + claim + " first");
        }
        return failure.example
                .withPattern(Relevance.of(problem, failure.query, failure.step))
                .withReach(reachResult);
    }

    private Reach searchForViolation(String claim) {
        if (!claim.equals(InductionReport.TYPES)) {
            return reachability.ofViolation(List.of(claim));
        }
        return reachability.ofFact(fact ->
                switch (fact) {
                    case SecondCopy _, Environment _ -> false;
                    case At<?> host -> !problem.space().isDeclared(host.state());
                    default -> !problem.space().isDeclared(fact);
                });
    }

    /// Builds a counterexample from the last step of a trace that starts in an initial state.
    /// It is reported instead of the solver's counterexample, which may be unreachable.
    private Counterexample fromReachableTrace(Failure failure, Trace trace) {
        boolean endsInStep = failure.query.actions().isPresent() && trace.length() > 1;
        var lastStep =
                endsInStep
                        ? new Trace(
                                trace.states().get(trace.length() - 2),
                                List.of(trace.transitions().getLast()))
                        : new Trace(trace.last(), List.of());
        var replayer = new CounterexampleReplayer(problem.space());
        var step =
                new GlobalStates(problem.space())
                        .facts(lastStep.initial())
                        .flatMap(facts -> problem.solver().evaluate(failure.query, facts));
        var relevantParts =
                step.map(it -> problem.solver().simplify(failure.query, it))
                        .map(it -> Relevance.of(problem, failure.query, it))
                        .orElse(List.of());
        return replayer.violating(lastStep, failure.obligation.claim())
                .or(() -> step.flatMap(it -> replayer.of(it, failure.obligation.claim())))
                .orElseGet(() -> Counterexample.of(lastStep, Optional.empty(), Optional.empty()))
                .withPattern(relevantParts);
    }

    private String suggestion(Failure failure) {
        var step = failure.step;
        var space = problem.space();
        for (var entry : sourceBySuggestedLemma.entrySet()) {
            if (entry.getKey().violation(space).holds(step.before())) {
                return entry.getValue();
            }
        }
        return lemma(step)
                .map(firstLemma -> lemmaExcludingAll(failure, firstLemma).orElse(firstLemma))
                .map(lemma -> sourceBySuggestedLemma.computeIfAbsent(lemma, this::lemmaSource))
                .orElse("");
    }

    private Optional<Lemma> lemma(FactStep step) {
        return lemmaFinder
                .get()
                .excluding(problem.space(), step.before(), problem.solver().essentialFacts(step))
                .filter(lemma -> lemma.singleCopyOf().isEmpty());
    }

    /// Looks for a lemma that excludes all counterexamples to an obligation. The shortest lemma for
    /// one of them may be about a field that does not matter.
    private Optional<Lemma> lemmaExcludingAll(Failure failure, Lemma firstLemma) {
        var solver = problem.solver();
        var candidate = Optional.of(firstLemma);
        var remainingQuery = failure.query;
        for (int i = 0; i < MAX_CANDIDATES && candidate.isPresent(); i++) {
            var violation = candidate.get().violation(problem.space());
            if (solver.solve(failure.query.alsoExcluding(violation))
                    instanceof SolverResult.Impossible) {
                return candidate;
            }
            remainingQuery = remainingQuery.alsoExcluding(violation);
            candidate =
                    solver.solve(remainingQuery) instanceof SolverResult.Found(var other)
                            ? lemma(solver.simplify(remainingQuery, other))
                            : Optional.empty();
        }
        return Optional.empty();
    }

    private String lemmaSource(Lemma lemma) {
        var text = new LemmaText(lemma);
        return text.record(text.name(usedNames), javaText);
    }
}
