package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.not;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.solver.ObligationSolver.Effort;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Value;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/// The facts about a suffix of a fair behaviour that violates a claim, and the rules that add more.
///
/// - Rank: a measure that moves in only one direction eventually stops changing.
/// - Progress: a fair step that the facts forbid is eventually never enabled, if it is strongly fair
///   or no remaining step disables it. These are the rules SF1 and WF1 of TLA.
final class Suffix {
    private final Queries queries;
    private final SymbolicFairness fairness;
    private final Finiteness finiteness;
    private final List<Measure> measures;
    private final SymbolicState state;
    private final List<Fact> facts;
    private final List<String> steps;
    private final Map<Measure, Fact> ranks = new LinkedHashMap<>();
    private final Set<Method> usedRankMethods = new HashSet<>();
    private final List<Scope> disabled = new ArrayList<>();
    private final Map<Object, Scope> interrupted = new LinkedHashMap<>();

    Suffix(
            Queries queries,
            SymbolicFairness fairness,
            Finiteness finiteness,
            List<Measure> measures,
            List<Fact> facts) {
        this.queries = queries;
        this.fairness = fairness;
        this.finiteness = finiteness;
        this.measures = measures;
        this.facts = new ArrayList<>(facts);
        state = queries.state();
        steps = new ArrayList<>(fairness.recurringSteps());
    }

    /// Returns a copy with more facts.
    Suffix with(List<Fact> more) {
        var copy = new Suffix(queries, fairness, finiteness, measures, Values.concat(facts, more));
        copy.steps.retainAll(steps);
        copy.ranks.putAll(ranks);
        copy.disabled.addAll(disabled);
        return copy;
    }

    List<Fact> facts() {
        return List.copyOf(facts);
    }

    /// Returns the measures that have stopped changing, with those facts.
    Map<Measure, Fact> ranks() {
        return Collections.unmodifiableMap(ranks);
    }

    /// Returns true if a measure has stopped changing because of this `@Rank` method.
    boolean usesRank(Method method) {
        return usedRankMethods.contains(method);
    }

    /// Returns the steps that may still change the state.
    List<String> steps() {
        return List.copyOf(steps);
    }

    /// Returns the weakly fair steps that would make progress, but may be disabled again and again.
    List<String> interruptedSteps() {
        return interrupted.values().stream()
                .filter(it -> !isDisabled(it))
                .map(it -> it.fairStep().name())
                .distinct()
                .toList();
    }

    /// Applies each rule once. Returns true if that gave a new fact.
    boolean extend() {
        int factCount = facts.size();
        Values.filter(measures, it -> !ranks.containsKey(it)).forEach(this::tryRank);
        int knownCount;
        do {
            knownCount = facts.size();
            fairness.fairSteps()
                    .forEach(it ->
                            Scope.candidatesFor(it, queries.claim(), constants())
                                    .forEach(this::tryProgress));
        } while (facts.size() > knownCount);
        return facts.size() > factCount;
    }

    /// Forgets the steps that the facts reduce to stuttering, which no rule needs to examine.
    void dropStoppedSteps() {
        steps.removeIf(it -> onlyStutters(it, facts));
    }

    private boolean onlyStutters(String stepName, List<Fact> known) {
        return queries.noStep(
                fairness,
                "nothing changes",
                List.of(stepName),
                known,
                step -> not(queries.system().areEqual(state, step.after())));
    }

    private void tryRank(Measure measure) {
        for (var direction : measure.directions()) {
            var text = measure.name() + " " + direction.description();
            BiPredicate<List<String>, List<Fact>> follows =
                    (names, known) ->
                            queries.noStep(
                                    direction,
                                    text,
                                    names,
                                    known,
                                    step -> direction.isViolated().apply(state, step.after()));
            if (follows.test(steps, facts)) {
                var fact =
                        new Fact(
                                Fact.Kind.RANK,
                                "Rank: " + text + ", so it stops changing",
                                measure.limit().apply(state),
                                next -> not(measure.changes().apply(state, next)));
                add(fact, follows);
                ranks.put(measure, fact);
                direction.rankMethod().ifPresent(usedRankMethods::add);
                return;
            }
        }
    }

    private void add(Fact fact, BiPredicate<List<String>, List<Fact>> follows) {
        var remaining = steps();
        var stopped = Values.filter(fairness.recurringSteps(), it -> !remaining.contains(it));
        Predicate<List<Fact>> derivation =
                known ->
                        follows.test(remaining, known)
                                && stopped.stream()
                                        .allMatch(it ->
                                                onlyStutters(it, known)
                                                        || follows.test(List.of(it), known));
        facts.add(fact.derivedFrom(facts, derivation));
    }

    /// Where packets keep changing, fair delivery helps only for one number, such as the next expected one.
    private List<Scope.Constant> constants() {
        var constants = new ArrayList<Scope.Constant>();
        queries.claim()
                .constants()
                .forEach((name, value) -> {
                    if (value instanceof Value.Scalar it && it.isInteger()) {
                        constants.add(new Scope.Constant(name, it.term(), List.of()));
                    }
                });
        ranks.forEach((measure, fact) ->
                measure.value()
                        .map(it -> it.apply(state))
                        .filter(it -> !it.isBoolean())
                        .ifPresent(it ->
                                constants.add(
                                        new Scope.Constant(measure.name(), it, List.of(fact)))));
        return constants;
    }

    private boolean isDisabled(Scope scope) {
        return disabled.stream().anyMatch(it -> it.includes(scope));
    }

    private Term isEnabled(Scope scope, SymbolicState at, Function<Value, Term> condition) {
        return fairness.anyDeclaration(
                scope.fairStep(),
                () ->
                        fairness.isEnabled(
                                scope.fairStep(),
                                at,
                                it ->
                                        Failures.and(
                                                scope.selects().apply(it),
                                                () -> condition.apply(it))));
    }

    private void tryProgress(Scope scope) {
        if (isDisabled(scope) || !isForbidden(scope, facts)) {
            return;
        }
        var fairStep = scope.fairStep();
        BiPredicate<List<String>, List<Fact>> follows =
                (names, known) ->
                        known.containsAll(scope.requires())
                                && isForbidden(scope, known)
                                && ((fairStep.isStrong()
                                                && (isFinite(scope, known)
                                                        || gainsNoPacket(scope, names, known)))
                                        || staysEnabled(scope, names, known));
        if (!follows.test(steps, facts)) {
            if (!fairStep.isStrong()) {
                interrupted.put(scope.key(), scope);
            }
            return;
        }
        disabled.add(scope);
        Function<SymbolicState, Term> isNeverEnabled =
                at -> not(isEnabled(scope, at, _ -> Terms.TRUE));
        var now = isNeverEnabled.apply(state);
        if (!now.isTrue()) {
            var text =
                    "Progress: %s can no longer happen. It is %s fair, so it ends up disabled"
                            .formatted(scope.name(), fairStep.isStrong() ? "strongly" : "weakly");
            add(
                    new Fact(Fact.Kind.PROGRESS, text, now, isNeverEnabled)
                            .assuming(fairStep.fairness()),
                    follows);
        }
    }

    private boolean isForbidden(Scope scope, List<Fact> known) {
        var fairStep = scope.fairStep();
        return queries.noStep(
                scope.key(),
                scope.name() + " is not taken",
                Values.map(fairStep.actions(), ActionType::name),
                known,
                step ->
                        fairness.anyDeclaration(
                                fairStep,
                                () ->
                                        fairness.mayBeTakenBy(
                                                fairStep, state, step, scope.selects())));
    }

    /// Each strongly fair condition is disabled from some point on, but only finitely many have a common one.
    private boolean isFinite(Scope scope, List<Fact> known) {
        var packets = Measures.nameOfPackets(scope.fairStep().message());
        return scope.fairStep().kind() != FairStep.Kind.PACKET
                || ranks.entrySet().stream()
                        .anyMatch(it ->
                                it.getKey().name().equals(packets) && known.contains(it.getValue()))
                || queries.refutes(
                        scope.key(),
                        scope.name() + " concerns few packets",
                        known,
                        Effort.QUICK,
                        () -> isEnabled(scope, state, it -> not(finiteness.isSmall(it.field(2)))));
    }

    /// The selected packets are then among the finitely many with which the suffix starts.
    private boolean gainsNoPacket(Scope scope, List<String> stepNames, List<Fact> known) {
        var message = scope.fairStep().message();
        SymbolicCollection.Condition isNew =
                it ->
                        Terms.and(
                                scope.selects().apply(it),
                                not(state.packetsOf(message).contains(it)));
        return queries.noStep(
                scope.key(),
                scope.name() + " gains no packet",
                stepNames,
                known,
                step -> step.after().packetsOf(message).anyMatch(isNew));
    }

    private boolean staysEnabled(Scope scope, List<String> stepNames, List<Fact> known) {
        var fairStep = scope.fairStep();
        return queries.noStep(
                scope.key(),
                scope.name() + " stays enabled",
                stepNames,
                known,
                step ->
                        isEnabled(
                                scope,
                                state,
                                subject ->
                                        not(
                                                fairness.isEnabled(
                                                        fairStep,
                                                        step.after(),
                                                        it -> fairStep.areSame(it, subject)))));
    }
}
