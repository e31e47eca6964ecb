package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.not;

import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.LimitedSkew;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.solver.ObligationSolver.Premise;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.SymbolicStep;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/// Proves that a [Timed] claim holds in every state of every timely execution. It follows from its
/// lemmas in one state, or by induction on the steps. A [Deadline] with a helpful step uses the
/// [DeadlineRule].
final class TimedProof {
    private static final String ON_CYCLE =
            "Its lemmas rest on it too, so all are proved together by induction on the steps.";

    /// A condition that no reachable state may satisfy.
    ///
    /// @param text a clause that states the opposite
    /// @param remedy what to do if the obligation is false
    /// @param isBase whether it concerns only the bounds and the initial states
    record Obligation(String text, String remedy, boolean isBase, Supplier<Term> violation) {
        /// Returns one obligation for each step. The claim concerns the whole execution, so faults
        /// with a budget count too.
        static List<Obligation> ofSteps(
                Queries queries,
                String text,
                String remedy,
                Function<SymbolicStep, Term> violation) {
            return Values.map(
                    queries.system().stepNames(),
                    it ->
                            new Obligation(
                                    it + " " + text,
                                    remedy,
                                    false,
                                    () -> queries.anyStep(it, violation)));
        }
    }

    private final Queries queries;
    private final SymbolicFairness fairness;
    private final TransitionSystem system;
    private final SymbolicState state;
    private final TemporalClaim claim;

    /// Whether the claim rests on itself. Unless it is a deadline without a helpful step, it may
    /// then assume its lemmas only in earlier states.
    private final boolean isOnCycle;

    private final List<Premise> premises = new ArrayList<>();

    /// The premises that concern only the bounds.
    private final List<Premise> constantPremises = new ArrayList<>();

    private final List<Obligation> obligations = new ArrayList<>();

    TimedProof(
            Queries queries,
            SymbolicFairness fairness,
            List<EventualFact> facts,
            boolean isOnCycle) {
        this.isOnCycle = isOnCycle;
        this.queries = queries;
        this.fairness = fairness;
        system = queries.system();
        state = queries.state();
        claim = queries.claim();
        for (var fact : facts) {
            boolean isEventual = fact.readsState() && !fact.lemma().type().is(Timed.class);
            if (isEventual || fact.recurs() || fact.chooses()) {
                throw new UnsupportedConstructException(
                        fact.name() + " in a timed proof, because it holds only eventually",
                        "Make its condition part of the timed claim.");
            }
            premises.add(new Premise(fact.name(), fact.holdsIn(state)));
            if (!fact.readsState()) {
                constantPremises.add(premises.getLast());
            }
            if (fact.lemma().type().is(LimitedSkew.class)) {
                assumeSkew(fact.lemma());
            }
        }
    }

    private void assumeSkew(TemporalClaim assumption) {
        var name = assumption.type().name();
        var skew = assumption.limit(state, LimitedSkew.class, "skew");
        var running = system.layout().hosts().filter(fairness::keepsRunning);
        var ticks = running.map(it -> Value.of(system.tickOf(state, it)));
        var areClose =
                ticks.allMatch(one ->
                        ticks.allMatch(
                                other -> Terms.atMost(one.term(), Terms.plus(other.term(), skew))));
        premises.add(new Premise("the skew of " + name, areClose));
        obligations.add(
                new Obligation(
                        "the skew is positive",
                        "require that in the `holds()` of " + name,
                        true,
                        () -> Terms.less(skew, Terms.ONE)));
    }

    LivenessResult prove() {
        boolean hasHelpfulStep = HelpfulStep.isDeclaredBy(claim.type());
        if (claim.type().is(Deadline.class)) {
            var rule = new DeadlineRule(queries, fairness);
            obligations.add(rule.clockExists());
            obligations.addAll(rule.ownPacketsStay());
            return hasHelpfulStep ? proveByProgress(rule) : proveFromLemmas();
        }
        if (hasHelpfulStep) {
            throw Mistake.malformed(
                    claim.type().record(),
                    claim.type().name() + " has a @Helpful step, but no due tick",
                    "Implement Deadline, or remove @Helpful.");
        }
        var violated = Values.append(premises, new Premise("violated", isViolated(state)));
        return !isOnCycle && queries.excludes("it may follow from its lemmas", violated)
                ? proveFromLemmas()
                : proveByInduction();
    }

    private LivenessResult proveFromLemmas() {
        var remedy = "name the step that does the work with @Helpful, or make `due()` later";
        obligations.add(
                new Obligation("its lemmas imply it", remedy, false, () -> isViolated(state)));
        return discharge("Its lemmas imply it in every state.", List.of());
    }

    private LivenessResult proveByInduction() {
        assumeInEarlierStates();
        var remedy = "correct the claim";
        obligations.add(
                new Obligation(
                        "it holds initially",
                        remedy,
                        true,
                        () -> system.anyInitialState(this::isViolated)));
        obligations.addAll(
                Obligation.ofSteps(
                        queries, "preserves it", remedy, step -> isViolated(step.after())));
        return discharge("It holds initially, and every timely step preserves it.", List.of());
    }

    private LivenessResult proveByProgress(DeadlineRule rule) {
        var helpful = HelpfulStep.of(claim, system.model().actions(), fairness).orElse(null);
        if (helpful == null) {
            return new LivenessResult.Open(
                    "its helpful step is not fair, so it has no time limit",
                    "For a receipt, declare fairDelivery, and put @Helpful on a method that selects"
                            + " the packets. Otherwise declare its fairness, without a condition.",
                    List.of(),
                    false);
        }
        assumeInEarlierStates();
        obligations.addAll(rule.obligationsFor(helpful));
        var step = helpful.fairStep();
        return discharge(
                "While `pending()` is true, %s stays enabled, and its time limit ends by `due()`."
                        .formatted(step.name()),
                List.of(step.fairness()));
    }

    private void assumeInEarlierStates() {
        var hypothesis = new EventualFact(system, claim, claim);
        premises.add(new Premise(hypothesis.name(), hypothesis.holdsIn(state)));
    }

    private Term isViolated(SymbolicState at) {
        return and(claim.arePacketsInFlight(at), not(claim.goal(at)));
    }

    private LivenessResult discharge(String argument, List<String> usedFairness) {
        for (var obligation : obligations) {
            // A false claim may hold in no state, so a base case must not assume that it holds.
            var known = obligation.isBase ? constantPremises : premises;
            var query = queries.openQuery(obligation.text, known, obligation.violation);
            if (query.isPresent()) {
                var shownState = obligation.isBase ? List.<Term>of() : query.get();
                return new LivenessResult.Open(
                        "it was not shown that " + obligation.text,
                        adviceOn(obligation),
                        shownState,
                        false);
            }
        }
        var steps = isOnCycle ? List.of(argument, ON_CYCLE) : List.of(argument);
        return new LivenessResult.Proved(claim, steps, usedFairness, List.of());
    }

    private String adviceOn(Obligation obligation) {
        var facts =
                obligation.isBase
                        ? "an assumption about the bounds"
                        : "an invariant or an earlier deadline";
        return "If it follows from %s, name that in the uses of %s. Otherwise %s."
                .formatted(facts, claim.type().name(), obligation.remedy);
    }
}
