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
    private final Supplier<LemmaFinder> finder;
    private final JavaText javaText;
    private final Set<String> usedNames;
    private final Map<String, Reach> searches = new HashMap<>();
    private final Map<Lemma, String> suggested = new LinkedHashMap<>();

    /// A broken proof obligation, with the solver's query and its confirmed solution.
    record Failure(
            ClaimObligation obligation, Query query, FactStep step, Counterexample example) {}

    Diagnosis(InductionProblem problem, Reachability reachability, Supplier<Sample> sample) {
        this.problem = problem;
        this.reachability = reachability;
        var instance = problem.space().instance();
        javaText = new JavaText(instance.model().type(), _ -> true);
        usedNames = LemmaFinder.takenNames(instance.model());
        finder =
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
            var combinedReach = reachability.ofViolation(claims);
            if (claims.size() == 1 || !(combinedReach instanceof Reach.Reachable)) {
                claims.forEach(claim -> searches.put(claim, combinedReach));
            }
        }
        var explained = new LinkedHashMap<Failure, Counterexample>();
        for (var failure : failures) {
            var example = classify(failure);
            explained.put(failure, example);
            resultConsumer.accept(failure.obligation, new InductionAnswer.Broken(example));
        }
        explained.values().removeIf(example -> example.reach() instanceof Reach.Reachable);
        HangGuard.within(
                reachability.budget().part(TIME_FOR_SUGGESTIONS),
                () ->
                        explained.forEach((failure, example) ->
                                resultConsumer.accept(
                                        failure.obligation,
                                        new InductionAnswer.Broken(
                                                example.withSkeleton(suggestion(failure))))));
    }

    private Counterexample classify(Failure failure) {
        var claim = failure.obligation.claim();
        var reach = searches.computeIfAbsent(claim, this::search);
        if (reach instanceof Reach.Reachable(var trace)) {
            var last =
                    trace.transitions().isEmpty()
                            ? Optional.<Step>empty()
                            : Optional.of(trace.transitions().getLast().step());
            if (failure.obligation.action().isEmpty()
                    || failure.obligation.action().equals(last.map(TransitionSet::actionOf))) {
                return fromReachableTrace(failure, trace).withReach(reach);
            }
            reach =
                    new Reach.Unknown(
                            "another step or an initial state violates " + claim + " first");
        }
        return failure.example
                .withPattern(Relevance.of(problem, failure.query, failure.step))
                .withReach(reach);
    }

    private Reach search(String claim) {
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

    /// Replaces the solver's counterexample with the last step of a real execution.
    private Counterexample fromReachableTrace(Failure failure, Trace trace) {
        boolean endsInStep = failure.query.actions().isPresent() && trace.length() > 1;
        var lastStep =
                endsInStep
                        ? new Trace(
                                trace.states().get(trace.length() - 2),
                                List.of(trace.transitions().getLast()))
                        : new Trace(trace.last(), List.of());
        var replay = new CounterexampleReplayer(problem.space());
        var step =
                new GlobalStates(problem.space())
                        .facts(lastStep.initial())
                        .flatMap(facts -> problem.solver().evaluate(failure.query, facts));
        var pattern =
                step.map(it -> problem.solver().simplify(failure.query, it))
                        .map(it -> Relevance.of(problem, failure.query, it))
                        .orElse(List.of());
        return replay.violating(lastStep, failure.obligation.claim())
                .or(() -> step.flatMap(it -> replay.of(it, failure.obligation.claim())))
                .orElseGet(() -> Counterexample.of(lastStep, Optional.empty(), Optional.empty()))
                .withPattern(pattern);
    }

    private String suggestion(Failure failure) {
        var step = failure.step;
        var space = problem.space();
        for (var entry : suggested.entrySet()) {
            if (entry.getKey().violation(space).holds(step.before())) {
                return entry.getValue();
            }
        }
        return lemma(step)
                .map(first -> lemmaExcludingAll(failure, first).orElse(first))
                .map(lemma -> suggested.computeIfAbsent(lemma, this::text))
                .orElse("");
    }

    private Optional<Lemma> lemma(FactStep step) {
        return finder.get()
                .excluding(problem.space(), step.before(), problem.solver().essentialFacts(step))
                .filter(lemma -> lemma.singleCopyOf().isEmpty());
    }

    /// Looks for a lemma that excludes all counterexamples to an obligation. The shortest lemma for
    /// one of them may be about a field that does not matter.
    private Optional<Lemma> lemmaExcludingAll(Failure failure, Lemma first) {
        var solver = problem.solver();
        var candidate = Optional.of(first);
        var remaining = failure.query;
        for (int i = 0; i < MAX_CANDIDATES && candidate.isPresent(); i++) {
            var violation = candidate.get().violation(problem.space());
            if (solver.solve(failure.query.alsoExcluding(violation))
                    instanceof SolverResult.Impossible) {
                return candidate;
            }
            remaining = remaining.alsoExcluding(violation);
            candidate =
                    solver.solve(remaining) instanceof SolverResult.Found(var other)
                            ? lemma(solver.simplify(remaining, other))
                            : Optional.empty();
        }
        return Optional.empty();
    }

    private String text(Lemma lemma) {
        var text = new LemmaText(lemma);
        return text.record(text.name(usedNames), javaText);
    }
}
