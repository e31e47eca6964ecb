package dev.ironwright.invariants.induction;

import com.google.common.base.Suppliers;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.counterexample.CounterexampleReplayer;
import dev.ironwright.invariants.induction.counterexample.Reach;
import dev.ironwright.invariants.induction.counterexample.Reachability;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.encoding.RefinementEncoder;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.invariants.induction.moves.FactStep;
import dev.ironwright.invariants.induction.moves.TransitionSet;
import dev.ironwright.invariants.induction.sample.Sample;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.invariants.induction.solver.Query;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Decides the proof obligations of an induction check, and records each result as it is found.
final class Obligations {
    private static final int MAX_DOMAIN_WIDENINGS = 12;
    private static final int WIDENING_TIME_DIVISOR = 4;

    private final Instance instance;
    private final InductionRequest request;
    private final TimeBudget budget;
    private final InductionResults results;
    private final Induction.Listener listener;
    private final Reachability reachability;
    private final Supplier<Sample> sample;
    private final Map<Class<?>, Reach> duplicateReachability = new HashMap<>();
    private final List<Diagnosis.Failure> failures = new ArrayList<>();

    Obligations(
            Instance instance,
            InductionRequest request,
            TimeBudget budget,
            InductionResults results,
            Induction.Listener listener) {
        this.instance = instance;
        this.request = request;
        this.budget = budget;
        this.results = results;
        this.listener = listener;
        reachability = new Reachability(instance, request.plan(), budget);
        sample = Suppliers.memoize(() -> new Sample(instance.claiming(List.of())));
    }

    void decide() {
        HangGuard.checkDeadline();
        listener.on(0, 0, "initial states");
        new InitiationCheck(instance).of(request.invariants()).forEach(results::record);
        var hypothesis = hypothesisWithClosedDomains();
        var problem = hypothesis.problem();
        var replayer = new CounterexampleReplayer(problem.space());
        var names = new LinkedHashSet<>(request.invariants());
        names.add(InductionReport.TYPES);
        var pendingTasks = new ArrayList<Runnable>();
        names.forEach(name -> pendingTasks.add(() -> checkConsecution(hypothesis, replayer, name)));
        request.properties()
                .forEach(name ->
                        pendingTasks.add(() -> checkImplication(hypothesis, replayer, name)));
        // A hard obligation must not use up the time of the easy ones.
        pendingTasks.removeIf(
                task -> HangGuard.within(budget.part(request.limits().problem()), task));
        pendingTasks.forEach(Runnable::run);

        if (request.dependencies()) {
            listener.on(0, 0, "dependencies between invariants");
            HangGuard.within(
                    budget.part(request.limits().problem()), () -> computeDependencies(hypothesis));
        }
        if (results.report().isInductive()) {
            checkOtherRefinements(hypothesis, replayer);
        }
        results.record(hypothesis.copies(), problem.solver().calls());
        if (!failures.isEmpty()) {
            listener.on(0, 0, "reachable states");
            new Diagnosis(problem, reachability, sample).explain(failures, results::record);
        }
    }

    /// Builds the induction hypothesis, enlarging the inferred value domains until no step
    /// produces a value outside them. Stops early if a step violates an invariant, or if a
    /// size or time limit is reached.
    private Hypothesis hypothesisWithClosedDomains() {
        var observedValues = new ObservedValues(sample);
        var hypothesis = buildHypothesis(observedValues);
        var wideningBudget = budget.part(budget.left().dividedBy(WIDENING_TIME_DIVISOR));
        for (int round = 0; round < MAX_DOMAIN_WIDENINGS && !wideningBudget.isOver(); round++) {
            var current = hypothesis;
            var actions = Optional.of(Set.copyOf(TransitionSet.actions(instance)));
            if (current.solve(Formula.ESCAPES, actions).isEmpty()
                    || current.invariants().values().stream()
                            .anyMatch(it -> current.solve(Formula.next(it), actions).isPresent())
                    || !current.problem().widen(current.excluded())) {
                break;
            }
            try {
                hypothesis = buildHypothesis(observedValues);
            } catch (InductionException _) {
                break; // The larger domains are too large, so the types remain undecided.
            }
        }
        return hypothesis;
    }

    private Hypothesis buildHypothesis(ObservedValues observedValues) {
        listener.on(0, 0, "type-correct states and steps");
        var problem = InductionProblem.fitting(instance, observedValues, request.limits());
        for (var name : request.invariants()) {
            listener.on(0, 0, "encoding claim " + name);
            problem.violation(name);
        }
        var claims =
                Stream.concat(request.invariants().stream(), request.properties().stream())
                        .toList();
        if (claims.stream().allMatch(it -> !isRefinement(it) && problem.violation(it).isEmpty())) {
            throw new InductionException(problem.refusal(claims.getFirst()));
        }
        results.record(problem.space());
        return new Hypothesis(problem, request.invariants(), this::searchForCopies);
    }

    private Reach searchForCopies(Class<?> messageClass) {
        return duplicateReachability.computeIfAbsent(
                messageClass,
                _ ->
                        reachability.ofFact(fact ->
                                fact instanceof SecondCopy(var packet)
                                        && packet.message().getClass() == messageClass));
    }

    private boolean isRefinement(String name) {
        return instance.model().claim(name).orElseThrow().is(Refinement.class);
    }

    /// Decides whether each action preserves a claim, by repeatedly querying the solver for a
    /// violating step of any undecided action.
    private void checkConsecution(
            Hypothesis hypothesis, CounterexampleReplayer replayer, String claim) {
        var problem = hypothesis.problem();
        var pendingActions = new LinkedHashSet<>(TransitionSet.actions(instance));
        pendingActions.removeIf(
                action -> results.isDecided(new ClaimObligation(claim, Optional.of(action))));
        var goal =
                claim.equals(InductionReport.TYPES)
                        ? Optional.of(Formula.ESCAPES)
                        : problem.violation(claim).map(Formula::next);
        listener.on(results.decidedCount(), results.obligations().size(), claim);
        while (!pendingActions.isEmpty()) {
            var start = budget.elapsed();
            var solution =
                    goal.flatMap(
                            it -> hypothesis.solve(it, Optional.of(Set.copyOf(pendingActions))));
            var decidedActions =
                    solution.flatMap(FactStep::action)
                            .map(List::of)
                            .orElse(List.copyOf(pendingActions));
            var time = budget.elapsed().minus(start).dividedBy(decidedActions.size());
            for (var action : decidedActions) {
                var obligation = new ClaimObligation(claim, Optional.of(action));
                results.recordEffort(obligation, problem.moves().count(action), time);
                results.record(hypothesis.copies(), problem.solver().calls());
                results.record(
                        obligation,
                        goal.isEmpty()
                                ? new InductionAnswer.Unknown(problem.refusal(claim))
                                : confirmByReplay(
                                        hypothesis, replayer, obligation, goal.get(), solution));
                pendingActions.remove(action);
            }
        }
    }

    private void checkImplication(
            Hypothesis hypothesis, CounterexampleReplayer replayer, String property) {
        var obligation = new ClaimObligation(property, Optional.empty());
        listener.on(results.decidedCount(), results.obligations().size(), property);
        var start = budget.elapsed();
        var answer =
                request.invariants().contains(property)
                        ? new InductionAnswer.Holds()
                        : decideImplication(hypothesis, replayer, obligation);
        results.recordEffort(obligation, 0, budget.elapsed().minus(start));
        results.record(hypothesis.copies(), hypothesis.problem().solver().calls());
        results.record(obligation, answer);
    }

    private InductionAnswer decideImplication(
            Hypothesis hypothesis, CounterexampleReplayer replayer, ClaimObligation obligation) {
        var problem = hypothesis.problem();
        var name = obligation.claim();
        if (!isRefinement(name)) {
            return problem.violation(name)
                    .map(it ->
                            confirmByReplay(
                                    hypothesis,
                                    replayer,
                                    obligation,
                                    it,
                                    hypothesis.solve(it, Optional.empty())))
                    .orElseGet(() -> new InductionAnswer.Unknown(problem.refusal(name)));
        }
        for (var state : problem.space().initial()) {
            var trace = new Trace(state, List.of());
            var initialViolation = replayer.violating(trace, name);
            if (initialViolation.isPresent()) {
                return new InductionAnswer.Broken(
                        initialViolation.get().withReach(new Reach.Reachable(trace)));
            }
        }
        try {
            var goal =
                    RefinementEncoder.violation(
                            problem.space(), instance.model().claim(name).orElseThrow());
            var solution =
                    hypothesis.solve(
                            goal, Optional.of(Set.copyOf(TransitionSet.actions(instance))));
            return confirmByReplay(hypothesis, replayer, obligation, goal, solution);
        } catch (InductionException e) {
            return new InductionAnswer.Unknown(String.valueOf(e.getMessage()));
        }
    }

    /// Checks the refinements that were not requested. Their results do not affect the
    /// verdict.
    private void checkOtherRefinements(Hypothesis hypothesis, CounterexampleReplayer replayer) {
        for (var claim : instance.model().claims()) {
            if (claim.is(Refinement.class) && !request.properties().contains(claim.name())) {
                listener.on(0, 0, "refinement " + claim.name());
                var obligation = new ClaimObligation(claim.name(), Optional.empty());
                HangGuard.within(
                        budget.part(request.limits().problem()),
                        () ->
                                results.recordRefinement(
                                        claim.name(),
                                        decideImplication(hypothesis, replayer, obligation)));
            }
        }
        failures.clear();
    }

    private InductionAnswer confirmByReplay(
            Hypothesis hypothesis,
            CounterexampleReplayer replayer,
            ClaimObligation obligation,
            Formula goal,
            Optional<FactStep> solution) {
        if (solution.isEmpty()) {
            return new InductionAnswer.Holds();
        }
        var problem = hypothesis.problem();
        var step =
                solution.get().escape().isPresent()
                        ? solution.get()
                        : hypothesis.preferExploredValues(goal, solution.get(), sample.get());
        if (step.escape().filter(problem::isWidenable).isPresent()) {
            return new InductionAnswer.Unknown(
                    ("the derived domains are not closed: after %s, %s. Add an invariant or a"
                                    + " constraint that bounds the value")
                            .formatted(
                                    step.action().orElseThrow(),
                                    step.escape().get().description()));
        }
        var constraints =
                instance.model().claims().stream()
                        .filter(it -> it.is(Constraint.class))
                        .map(ClaimType::name);
        var unsupportedClaims =
                Stream.concat(request.invariants().stream(), constraints)
                        .filter(name -> problem.violation(name).isEmpty())
                        .toList();
        var violatedClaims = replayer.violated(replayer.before(step), unsupportedClaims);
        if (!violatedClaims.isEmpty()) {
            return new InductionAnswer.Unknown(
                    "the counterexample found is excluded by %s, which induction does not support"
                            .formatted(String.join(", ", violatedClaims)));
        }
        var confirmedExample = replayer.of(step, obligation.claim());
        if (confirmedExample.isEmpty()) {
            return new InductionAnswer.Unknown(
                    "the model cannot take the step that was found, since induction ignores the"
                            + " order of packets and the capacity of channels");
        }
        var query = new Query(hypothesis.excluded(), goal, step.action().map(Set::of));
        failures.add(new Diagnosis.Failure(obligation, query, step, confirmedExample.get()));
        return new InductionAnswer.Broken(confirmedExample.get());
    }

    private void computeDependencies(Hypothesis hypothesis) {
        var problem = hypothesis.problem();
        var invariants = hypothesis.invariants();
        var brokenClaims = results.report().broken();
        for (var name : invariants.keySet()) {
            if (brokenClaims.contains(name) || !results.isPreserved(name)) {
                continue;
            }
            var violation = Objects.requireNonNull(invariants.get(name));
            var otherInvariants =
                    invariants.values().stream()
                            .filter(it -> !it.equals(violation))
                            .distinct()
                            .toList();
            var unsatCore =
                    new HashSet<>(
                            problem.solver()
                                    .smallCore(
                                            problem.step(
                                                    hypothesis.excluded(), Formula.next(violation)),
                                            otherInvariants));
            results.recordDependencies(
                    name,
                    invariants.keySet().stream()
                            .filter(it -> unsatCore.remove(invariants.get(it)))
                            .toList());
        }
    }
}
