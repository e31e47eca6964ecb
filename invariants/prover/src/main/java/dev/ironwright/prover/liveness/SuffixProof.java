package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.equal;
import static dev.ironwright.prover.logic.Terms.not;
import static dev.ironwright.prover.logic.Terms.or;
import static dev.ironwright.prover.logic.Terms.truth;

import com.google.common.collect.Maps;

import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.Eventually;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.solver.ObligationSolver.Effort;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Role;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/// Proves a liveness claim by contradiction. It assumes a fair behaviour that violates the claim, and
/// collects facts about a [Suffix] of it until no reachable state has them all.
final class SuffixProof {

    private static final String MAY_REORDER =
            " A fair step may also do nothing but reorder a collection; skip such a step, or use"
                    + " Set.copyOf and Map.copyOf throughout the model.";

    /// A condition that may hold from the start until the goal.
    private record Guess(String text, Function<SymbolicState, Term> holds) {}

    private final Queries queries;
    private final SymbolicFairness fairness;
    private final TransitionSystem system;
    private final TemporalClaim claim;
    private final SymbolicState state;
    private final Finiteness finiteness;
    private final List<EventualFact> assumptions;

    /// The candidates for ranks.
    private final List<Measure> measures;

    /// The name of the goal in sentences.
    private final String goal;

    SuffixProof(Queries queries, SymbolicFairness fairness, List<EventualFact> assumptions) {
        this.assumptions = assumptions;
        this.queries = queries;
        this.fairness = fairness;
        system = queries.system();
        claim = queries.claim();
        state = queries.state();
        finiteness = new Finiteness(system.opaqueNames().isEmpty());
        measures = Measures.of(system, claim, finiteness);
        goal = "`" + claim.goalName() + "()`";
    }

    LivenessResult prove() {
        if (queries.refutes(
                "the goal is never pending", Effort.LOW, () -> anyStart(_ -> Terms.TRUE))) {
            return LivenessResult.Proved.vacuous(
                    claim,
                    claim.type().is(LeadsTo.class)
                            ? "`from()` is never true while `to()` is false"
                            : goal + " is true from the start");
        }
        var suffix = new Suffix(queries, fairness, finiteness, measures, firstFacts());
        var contradiction = saturate(suffix);
        if (contradiction.isPresent()) {
            return Argument.of(claim, Values.append(suffix.facts(), contradiction.get()));
        }
        return suffix.ranks().keySet().stream()
                .flatMap(it -> proveByCases(suffix, it).stream())
                .findFirst()
                .or(() -> proveFromInitialPackets(suffix))
                .orElseGet(() -> failure(suffix));
    }

    /// Guesses that the packets with which the claim's hosts start stay in flight until the goal.
    private Optional<LivenessResult> proveFromInitialPackets(Suffix suffix) {
        if (!claim.type().is(Eventually.class)) {
            return Optional.empty();
        }
        var guesses = new ArrayList<Guess>();
        for (var message : system.messageClasses()) {
            for (var host : claim.hosts().entrySet()) {
                var text =
                        "some %s to %s stays in flight"
                                .formatted(message.getSimpleName(), host.getKey());
                guesses.add(
                        new Guess(
                                text,
                                at ->
                                        not(
                                                system.packetsTo(at, message, host.getValue())
                                                        .isEmpty())));
            }
        }
        var stable = stableFacts(suffix.facts().getFirst(), guesses);
        if (stable.isEmpty()) {
            return Optional.empty();
        }
        var extended = suffix.with(stable);
        return saturate(extended)
                .map(it -> Argument.of(claim, Values.append(extended.facts(), it)));
    }

    /// Returns the condition that a state from which the goal must be reached satisfies a condition.
    private Term anyStart(Function<SymbolicState, Term> condition) {
        Function<SymbolicState, Term> isPending =
                at -> and(claim.trigger(at), not(claim.goal(at)), condition.apply(at));
        return claim.type().is(Eventually.class)
                ? system.anyInitialState(isPending)
                : isPending.apply(state);
    }

    private List<Fact> firstFacts() {
        var numbers =
                claim.constants().values().stream()
                        .flatMap(it -> Equality.tupleOf(it).stream())
                        .filter(it -> !it.isBoolean());
        var sizes = Values.map(system.layout().roles(), Role::size);
        var limit = and(Finiteness.isLarge(), and(numbers.map(Finiteness::exceeds).toList()));
        Function<SymbolicState, Term> missesGoal =
                at -> claim.type().is(EventuallyAlways.class) ? Terms.TRUE : not(claim.goal(at));
        var facts =
                new ArrayList<>(
                        List.of(
                                new Fact(
                                        Fact.Kind.HYPOTHESIS,
                                        hypothesis(),
                                        and(limit, missesGoal.apply(state)),
                                        missesGoal)));
        if (claim.type().is(LeadsTo.class) || claim.type().is(Eventually.class)) {
            facts.addAll(stableFacts(facts.getFirst(), guessesAboutFlags()));
        }
        // The start may precede the suffix, so the stable facts must not rest on these.
        for (var it : assumptions) {
            var text = "From some point on, " + it.name() + " holds by assumption";
            facts.add(new Fact(Fact.Kind.ASSUMED, text, it.holdsIn(state), it::holdsIn));
        }

        facts.add(
                new Fact(
                        Fact.Kind.BOUND,
                        "the number of hosts",
                        and(Values.map(sizes, Finiteness::exceeds)),
                        _ -> Terms.TRUE));
        system.domains()
                .numbersOfBounds()
                .forEach((name, values) ->
                        facts.add(
                                new Fact(
                                                Fact.Kind.BOUND,
                                                "the bound `" + name + "`",
                                                values.allMatch(
                                                        it -> Finiteness.exceeds(it.term())),
                                                _ -> Terms.TRUE)
                                        .about(name)));
        return facts;
    }

    private String hypothesis() {
        var type = claim.type();
        if (type.is(LeadsTo.class)) {
            return "Suppose that `from()` holds at some point, and `to()` never does from then on";
        }
        if (type.is(Eventually.class)) {
            return "Suppose that `holds()` is never true";
        }
        return "Suppose that `holds()` is false "
                + (type.is(EventuallyAlways.class) ? "again and again" : "from some point on");
    }

    private List<Guess> guessesAboutFlags() {
        var guesses = new ArrayList<Guess>();
        if (claim.type().is(LeadsTo.class)) {
            guesses.add(new Guess("`from()` stays true", claim::trigger));
        }
        for (var measure : measures) {
            flagOf(measure)
                    .ifPresent(flag -> {
                        guesses.add(new Guess(measure.name() + " stays true", flag));
                        guesses.add(
                                new Guess(
                                        measure.name() + " stays false", flag.andThen(Terms::not)));
                    });
        }
        return guesses;
    }

    /// Finds the guesses that hold from the start until the goal. Faults must preserve them too.
    private List<Fact> stableFacts(Fact hypothesis, List<Guess> guesses) {
        assert hypothesis.kind() == Fact.Kind.HYPOTHESIS;
        var candidates = new LinkedHashMap<Fact, Function<SymbolicState, Term>>();
        for (var guess : guesses) {
            var holds = guess.holds;
            if (queries.refutes(
                    holds,
                    guess.text + " at the start",
                    List.of(),
                    Effort.QUICK,
                    () -> anyStart(holds.andThen(Terms::not)))) {
                var text = "Until the conclusion, " + guess.text;
                candidates.put(new Fact(Fact.Kind.STABLE, text, holds.apply(state), holds), holds);
            }
        }
        // The candidates are assumed only before a step.
        var assumptions =
                Maps.toMap(
                        candidates.keySet(),
                        it -> new Fact(it.kind(), it.text(), it.now(), _ -> Terms.TRUE));
        BiPredicate<Fact, List<Fact>> isPreserved =
                (fact, known) ->
                        queries.noStep(
                                fact,
                                fact.text(),
                                system.stepNames(),
                                Values.map(known, it -> assumptions.getOrDefault(it, it)),
                                step ->
                                        and(
                                                fact.now(),
                                                not(
                                                        Objects.requireNonNull(candidates.get(fact))
                                                                .apply(step.after()))));
        var stable = List.copyOf(candidates.keySet());
        while (true) {
            var known = Values.prepend(hypothesis, stable);
            var preserved = Values.filter(stable, it -> isPreserved.test(it, known));
            if (preserved.equals(stable)) {
                return Values.map(
                        stable, fact -> fact.derivedFrom(known, it -> isPreserved.test(fact, it)));
            }
            stable = preserved;
        }
    }

    private Optional<Function<SymbolicState, Term>> flagOf(Measure measure) {
        return measure.value().filter(it -> it.apply(state).isBoolean());
    }

    /// Adds facts for as long as there are new ones. Returns their contradiction, if they have one.
    private Optional<Fact> saturate(Suffix suffix) {
        while (suffix.extend()) {
            var contradiction = contradiction(suffix, Effort.QUICK, Terms.TRUE);
            if (contradiction.isPresent()) {
                return contradiction;
            }
            suffix.dropStoppedSteps();
        }
        var frontiers =
                and(
                        suffix.ranks().keySet().stream()
                                .map(it -> it.frontier().apply(state))
                                .toList());
        boolean counts = suffix.facts().stream().anyMatch(it -> Aggregates.occurIn(it.now()));
        return contradiction(suffix, Effort.MATCHING, Terms.TRUE)
                .or(() -> contradiction(suffix, Effort.LOW, Terms.TRUE))
                .or(() -> contradiction(suffix, Effort.LOW, frontiers))
                .or(() ->
                        counts || suffix.steps().isEmpty()
                                ? contradiction(suffix, Effort.FULL, Terms.TRUE)
                                : Optional.empty());
    }

    private Optional<Fact> contradiction(Suffix suffix, Effort effort, Term theorem) {
        var violation =
                and(
                        theorem,
                        effort == Effort.QUICK ? Fact.withoutCounting(isPending()) : isPending());
        BiPredicate<List<Fact>, Effort> follows =
                (known, it) ->
                        queries.refutes(
                                theorem,
                                "the facts contradict the invariants",
                                known,
                                it,
                                () -> violation);
        // Ranks and bounds say nothing about a single state.
        var facts =
                Values.filter(
                        suffix.facts(),
                        it -> it.kind() != Fact.Kind.RANK && it.kind() != Fact.Kind.BOUND);
        if (!follows.test(facts, effort)) {
            return Optional.empty();
        }
        var text =
                "Contradiction: the invariants allow no such state in which " + goal + " is false";
        var fact = new Fact(Fact.Kind.CONTRADICTION, text, Terms.FALSE, _ -> Terms.FALSE);
        return Optional.of(
                fact.derivedFrom(
                        facts,
                        known ->
                                follows.test(
                                        known, effort == Effort.FULL ? Effort.MATCHING : effort)));
    }

    private Term isPending() {
        return and(not(claim.goal(state)), fairness.fewStayDown());
    }

    /// A condition that has stopped changing is either true or false throughout the suffix.
    private Optional<LivenessResult> proveByCases(Suffix suffix, Measure measure) {
        var flag = flagOf(measure).orElse(null);
        if (flag == null || suffix.steps().isEmpty()) {
            return Optional.empty();
        }
        Fact isConstant = Objects.requireNonNull(suffix.ranks().get(measure));
        var rank = List.of(isConstant);
        var cases =
                Values.map(
                        List.of(true, false),
                        value -> {
                            Function<SymbolicState, Term> holds =
                                    at -> equal(flag.apply(at), truth(value));
                            return new Fact(
                                            Fact.Kind.CASE,
                                            "Case: " + measure.name() + " ends up " + value,
                                            holds.apply(state),
                                            holds)
                                    .derivedFrom(rank, rank::equals);
                        });
        if (cases.stream()
                .anyMatch(it ->
                        queries.refutes(
                                it,
                                "a case is impossible",
                                suffix.facts(),
                                Effort.QUICK,
                                it::now))) {
            return Optional.empty();
        }
        var facts = new LinkedHashSet<Fact>();
        for (var fact : cases) {
            var branch = suffix.with(List.of(fact));
            var contradiction = saturate(branch);
            if (contradiction.isEmpty()) {
                return Optional.empty();
            }
            facts.addAll(Values.append(branch.facts(), contradiction.get()));
        }
        return Optional.of(Argument.of(claim, List.copyOf(facts)));
    }

    private LivenessResult failure(Suffix suffix) {
        suffix.dropStoppedSteps();
        var anyIsEnabled =
                or(
                        Values.map(
                                fairness.fairSteps(),
                                it ->
                                        fairness.anyDeclaration(
                                                it,
                                                () ->
                                                        fairness.isEnabled(
                                                                it, state, _ -> Terms.TRUE))));
        var stop =
                queries.formulasOf(
                        Values.filter(suffix.facts(), it -> it.kind() == Fact.Kind.STABLE),
                        and(isPending(), not(anyIsEnabled)));
        if (suffix.steps().isEmpty()) {
            return new LivenessResult.Open(
                    "the system may stop short of the conclusion",
                    mayBeFalse()
                            + "a lemma is missing: state why a fair step is enabled while the"
                            + " conclusion is pending."
                            + (system.evaluator().tracksCopies() ? MAY_REORDER : ""),
                    stop,
                    true);
        }
        var advice =
                new StringBuilder(
                        mayBeFalse()
                                + "a rank may be missing: add a @Rank method that these steps"
                                + " lower, or a lemma that limits what they raise.");
        for (var method : claim.rankMethods()) {
            if (!suffix.usesRank(method)) {
                advice.append(
                        " The rank %s() was not used, because it may rise or have no lower limit."
                                .formatted(method.getName()));
            }
        }
        if (fairness.mayDeclareFairLoss()) {
            advice.append(" A proof uses fairLoss only through lemmas that implement Recurs.");
        }
        if (!suffix.interruptedSteps().isEmpty()) {
            advice.append(
                    " Strong fairness may be missing for %s, which other steps can disable."
                            .formatted(String.join(", ", suffix.interruptedSteps())));
        }
        advice.append(
                " If these steps do not concern the claim, the step that should make progress may"
                        + " lack fairness or a lemma, or depend on opaque code.");
        return new LivenessResult.Open(
                "these steps may repeat forever: " + String.join(", ", suffix.steps()),
                advice.toString(),
                stop,
                true);
    }

    private static String mayBeFalse() {
        return "The claim may be false at larger bounds; "
                + Advice.CHECK_LIVENESS_AT_BOUNDS.text()
                + ". If it is true, ";
    }
}
