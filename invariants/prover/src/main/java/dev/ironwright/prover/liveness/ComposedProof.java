package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.not;

import dev.ironwright.protocols.AlwaysEventually;
import dev.ironwright.protocols.Chooses;
import dev.ironwright.protocols.Helpful;
import dev.ironwright.protocols.Recurs;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.source.ChosenUnknown;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.UnsupportedConstructException;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Proves a liveness claim as its annotations state, without guessing.
///
/// All of its [EventualFact]s are true of every state of one suffix. The proof shows that, on a later
/// suffix, `from` implies `to`: by the [ProgressRule] if there is a [HelpfulStep], and otherwise in a
/// single state. That is the meaning of [Settles]. The trigger of a [LeadsTo] must also last until
/// then. For a [Recurs] claim, it shows only that the goal is not false throughout a suffix.
final class ComposedProof {
    private static final String ADD_STEP =
            "name the step that reaches the conclusion with @Helpful";

    private final Queries queries;
    private final SymbolicFairness fairness;
    private final TransitionSystem system;
    private final SymbolicState state;
    private final TemporalClaim claim;
    private final List<EventualFact> facts;
    private final List<EventualFact> recurring;
    private final SuffixObligations suffix;
    private final List<String> steps = new ArrayList<>();
    private final List<String> usedFairness = new ArrayList<>();

    ComposedProof(Queries queries, SymbolicFairness fairness, List<EventualFact> facts) {
        this.queries = queries;
        this.fairness = fairness;
        this.facts = facts;
        system = queries.system();
        state = queries.state();
        claim = queries.claim();
        recurring = Values.filter(facts, EventualFact::recurs);
        suffix = new SuffixObligations(queries, fairness);
    }

    LivenessResult prove() {
        requireOneChoice();
        if (claim.hasTrigger()) {
            // The trigger may precede the suffix, so no fact is available here.
            suffix.requireOfAllSteps("keeps `from()` true until `to()` is", this::losesTrigger);
            steps.add("Once `from()` is true, it stays true until `to()` is");
        }
        facts.forEach(this::use);
        var remarks = new ArrayList<Remark>();
        if (claim.type().is(Chooses.class)) {
            remarks.add(proveChoice());
        } else if (HelpfulStep.isDeclaredBy(claim.type())) {
            proveProgress();
        } else {
            proveInOneState();
        }
        remarks.addAll(boundRemarks());
        var numbered =
                Values.map(Values.range(1, steps.size()), i -> i + ". " + steps.get(i - 1) + ".");
        return suffix.failure()
                .orElseGet(() -> new LivenessResult.Proved(claim, numbered, usedFairness, remarks));
    }

    /// Shows that the goal of a claim stays true, so that it can be a lemma. Returns the failure.
    Optional<LivenessResult> proveGoalStable() {
        assert facts.isEmpty();
        suffix.requireOfAllSteps(
                "keeps `" + claim.goalName() + "()` true, which a lemma requires",
                remedyForUnstableGoal(),
                step -> suffix.falsifies(step, claim::to));
        return suffix.failure();
    }

    private String remedyForUnstableGoal() {
        return claim.type().is(AlwaysEventually.class)
                ? "implement Recurs, whose condition need not stay true"
                : SuffixObligations.CORRECT_CLAIM;
    }

    private void use(EventualFact fact) {
        if (fact.recurs()) {
            steps.add("Again and again, " + fact.name() + " holds");
            return;
        }
        var subject = "From some point on, ";
        if (fact.chooses()) {
            var unknown = independentUnknownOf(fact.lemma());
            unknown.requireAbsentFrom(claim.type().record());
            subject = "For some value of `" + unknown.name() + "`, from some point on, ";
        }
        suffix.assume(fact);
        steps.add(subject + fact.name() + (fact.isAssumed() ? " holds by assumption" : " holds"));
    }

    /// The other lemmas hold for every value of an unknown, and so for the chosen one. That is not
    /// true of a second choice.
    private void requireOneChoice() {
        int own = claim.type().is(Chooses.class) ? 1 : 0;
        if (own + Values.filter(facts, EventualFact::chooses).size() > 1) {
            throw Mistake.malformed(
                    claim.type().record(),
                    claim.type().name() + " makes several choices",
                    "State what follows from one of them in a lemma of its own.");
        }
    }

    /// Returns the unknown of a lemma, unless it affects which executions the claim concerns.
    private ChosenUnknown independentUnknownOf(TemporalClaim lemma) {
        var unknown =
                new ChosenUnknown(
                        system.evaluator().sources(),
                        lemma.type().record(),
                        system.model().bounds().record());
        unknown.requireAbsentFromProtocol();
        Values.concat(claim.type().assumptions(), fairness.limits())
                .forEach(it -> unknown.requireAbsentFrom(it.record()));
        return unknown;
    }

    /// The suffix is fixed before the choice, so its facts and ranks must not depend on it. Timed
    /// lemmas may, because they hold from the start for every value. Returns the caveat.
    private Remark proveChoice() {
        if (HelpfulStep.isDeclaredBy(claim.type()) || !recurring.isEmpty()) {
            throw Mistake.malformed(
                    claim.type().record(),
                    "the choice " + claim.type().name() + " has a @Helpful step or a Recurs lemma",
                    "Move that to a Settles lemma.");
        }
        var unknown = independentUnknownOf(claim);
        Values.filter(facts, it -> !it.lemma().type().is(Timed.class))
                .forEach(it -> unknown.requireAbsentFrom(it.lemma().type().record()));
        ranks().forEach(it -> unknown.requireAbsentFromRank(it.getName()));
        unknown.requireAbsentFromWitness();
        var isChosen = isWitnessChosen();
        requireFallingRanks();
        suffix.require("the witness makes `holds()` true", () -> and(isChosen, suffix.isPending()));
        suffix.requireOfSteps(
                "keeps `holds()` true",
                "add a @Rank method that this step lowers",
                it -> suffix.falsifies(it, claim::to));
        steps.add(
                "Choice: let `%s` be `witness()` in such a state. Then `holds()` is true, and stays true"
                        .formatted(unknown.name()));
        return new Remark(
                Remark.Kind.FOR_SOME_VALUE,
                "it is not proved for every result of `%s`.".formatted(unknown.name()));
    }

    private Term isWitnessChosen() {
        var unknown = claim.call(state, Chooses.class, "unknown");
        var witness = claim.call(state, Chooses.class, "witness");
        if (!Equality.hasTuple(unknown) || !Equality.hasTuple(witness)) {
            throw new UnsupportedConstructException(
                    "a choice of a collection, a sealed type or null",
                    "Choose a number, or a record of numbers.");
        }
        return Chosen.requireNoLoop(Equality.of(unknown, witness), "a witness");
    }

    private void proveInOneState() {
        if (recurring.size() > (claim.type().is(Recurs.class) ? 1 : 0)) {
            suffix.fail(
                    recurring.getLast().name() + " holds only again and again",
                    "Name a @Helpful step. Without one, only a Recurs claim can use a Recurs lemma,"
                            + " and only one.");
            return;
        }
        recurring.forEach(it -> suffix.assume(it.name(), it.recursIn(state, Optional.empty())));
        suffix.require("its lemmas imply it", ADD_STEP, suffix::isPending);
        steps.add("Together, they leave no state in which " + claim.describePending());
    }

    private void proveProgress() {
        var rule = new ProgressRule(queries, fairness, suffix, recurring);
        var effect =
                "makes `%s()` true%s"
                        .formatted(
                                claim.goalName(), claim.type().is(Recurs.class) ? "" : " forever");
        if (HelpfulStep.isTickOf(claim.type())) {
            var host = HelpfulStep.tickingHostOf(claim);
            requireLastingWork();
            usedFairness.addAll(rule.requireTick(host));
            steps.add(
                    "Progress: while %s, fairness forces a tick, which %s"
                            .formatted(claim.describePending(), effect));
            return;
        }
        var helpful = HelpfulStep.of(claim, system.model().actions(), fairness).orElse(null);
        if (helpful == null) {
            var action = claim.type().record().getAnnotation(Helpful.class);
            suffix.fail(
                    (action == null ? "the delivery of packets" : action.value().getSimpleName())
                            + " is not fair",
                    "For a receipt, declare fairDelivery, and put @Helpful on a method that selects"
                            + " the packets. Otherwise declare its fairness, without a condition.");
            return;
        }
        requireLastingWork();
        usedFairness.addAll(
                switch (helpful) {
                    case HelpfulStep.OfHost it -> rule.requireAction(it);
                    case HelpfulStep.OfPacket it -> rule.requireDelivery(it);
                });
        boolean isIntermittent = helpful instanceof HelpfulStep.OfPacket && !recurring.isEmpty();
        steps.add(
                "Progress: while %s, %s %s. Fairness forces it, and it %s"
                        .formatted(
                                claim.describePending(),
                                helpful.fairStep().name(),
                                isIntermittent ? "is enabled again and again" : "stays enabled",
                                effect));
    }

    /// Reduces the claim to a suffix with constant ranks, in which work would stay pending.
    private void requireLastingWork() {
        if (claim.type().is(Recurs.class)) {
            suffix.supposeGoalStaysFalse();
            steps.add("Suppose that `holds()` stays false from some point on");
            requireFallingRanks();
            return;
        }
        requireFallingRanks();
        suffix.requireOfSteps(
                "keeps `" + claim.goalName() + "()` true",
                remedyForUnstableGoal(),
                it -> suffix.falsifies(it, claim::to));
        suffix.requireOfSteps("keeps `from()` true until `to()` is", this::losesTrigger);
    }

    private List<Method> ranks() {
        return Values.filter(claim.rankMethods(), it -> it.getParameterCount() == 0);
    }

    private void requireFallingRanks() {
        for (var rank : ranks()) {
            suffix.requireFallingRank(rank);
            steps.add("Rank: `" + rank.getName() + "()` never rises, so it stops changing");
        }
    }

    private Term losesTrigger(SymbolicStep step) {
        return Failures.and(
                suffix.falsifies(step, claim::from),
                () -> and(not(claim.to(state)), not(claim.to(step.after()))));
    }

    /// A bound limits the progress that is needed if it occurs in a rank or in the domain of a lemma.
    private List<Remark> boundRemarks() {
        var limits = new ArrayList<>(suffix.constantRanks());
        facts.forEach(it -> limits.addAll(it.domainsIn(state)));
        var domains = system.domains();
        return domains.numbersOfBounds().keySet().stream()
                .filter(name -> limits.stream().anyMatch(it -> domains.mentionsLimit(it, name)))
                .map(Remark::boundAsRank)
                .toList();
    }
}
