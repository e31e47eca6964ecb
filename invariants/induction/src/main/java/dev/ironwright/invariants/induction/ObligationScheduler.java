package dev.ironwright.invariants.induction;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.counterexample.Minimiser;
import dev.ironwright.invariants.induction.counterexample.StatePattern;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.moves.Moves;
import dev.ironwright.invariants.induction.solver.CaseFinder;
import dev.ironwright.invariants.induction.solver.SimilarCases;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Checks the proof obligations of an induction check in rounds with increasing time limits, so
/// that hard obligations do not delay easy ones.
final class ObligationScheduler {

    /// How long one question may take in each round. What was not answered is asked anew, which costs a
    /// tenth more.
    private static final List<Duration> ROUNDS =
            List.of(
                    Duration.ofMillis(20),
                    Duration.ofMillis(200),
                    Duration.ofSeconds(2),
                    Duration.ofSeconds(20),
                    Duration.ofDays(1));

    private final InductionRequest question;
    private final TimeBudget budget;
    private final InductionResults findings;
    private final Induction.Listener listener;
    private final StateSpace space;
    private final Moves moves;
    private final EncodedClaims claims;
    private final SecondCopyCheck copying;
    private final Counterexamples examples;
    private final Set<ClaimQuery> open;
    private final List<QueryResult> broken = new ArrayList<>();
    private final int questions;

    private ObligationScheduler(
            Instance instance,
            InductionRequest question,
            TimeBudget budget,
            InductionResults findings,
            Induction.Listener listener) {
        this.question = question;
        this.budget = budget;
        this.findings = findings;
        this.listener = listener;
        open = new LinkedHashSet<>(findings.asks());
        questions = open.size();
        HangGuard.look();
        listener.on(0, 0, "initial states");
        new InitiationCheck(instance).of(question.invariants()).forEach(findings::tell);
        listener.on(0, 0, "type-correct states");
        space = new StateSpace(instance, question.limits());
        moves = new Moves(space);
        findings.tell(space);
        claims = new EncodedClaims(space, question);
        copying = new SecondCopyCheck(space);
        examples = new Counterexamples(space, question, budget);
    }

    static void decide(
            Instance instance,
            InductionRequest question,
            TimeBudget budget,
            InductionResults findings,
            Induction.Listener listener) {
        var deciding = new ObligationScheduler(instance, question, budget, findings, listener);
        deciding.rounds();
        deciding.lookForCopies();
        deciding.label();
    }

    private void rounds() {
        var assumed = assumed();
        for (var most : ROUNDS) {
            if (claims.add(budget, most, listener)) {
                assumed = assumed();
            }
            copying.ask(assumed, !claims.isMissing(), budget, most);
            findings.tell(copying.all());
            assumed = assumed.withSingle(copying.single());
            for (var ask : List.copyOf(open)) {
                ask(ask, assumed, most);
            }
            if (open.isEmpty() && copying.isDone()) {
                return;
            }
        }
    }

    private BreakingSteps assumed() {
        return new BreakingSteps(claims.conjunction(), moves, budget.control()::stopped);
    }

    private void ask(ClaimQuery ask, BreakingSteps assumed, Duration most) {
        if (ask.action().isEmpty() && question.invariants().contains(ask.claim())) {
            close(ask, new InductionAnswer.Holds());
            return;
        }
        var cases = cases(ask, assumed);
        if (cases.isEmpty()) {
            claims.refusal(ask.claim())
                    .ifPresent(why -> close(ask, new InductionAnswer.Unknown(why)));
            return;
        }
        listener.on(questions - open.size(), questions, ask.toString());
        var before = budget.elapsed();
        var part = budget.part(most);
        var search = assumed.search(part);
        boolean done =
                HangGuard.within(
                        part,
                        () -> {
                            cases.get().accept(search);
                            search.end();
                        });
        findings.spent(ask, search, budget.elapsed().minus(before));
        if (search.found().isPresent()) {
            found(new QueryResult(ask, search.found().get(), assumed));
        } else if (done && !search.isUndecided()) {
            close(ask, new InductionAnswer.Holds());
        }
    }

    /// Every way in which the answer can be no; nothing when the claim is not known yet, or never.
    private Optional<Consumer<CaseFinder.Receiver>> cases(ClaimQuery ask, BreakingSteps assumed) {
        if (ask.claim().equals(InductionReport.TYPES)) {
            return Optional.of(to -> assumed.leaving(ask.action().orElseThrow(), to));
        }
        return claims.get(ask.claim()).map(claim -> assumed.cases(claim, ask.action()));
    }

    private void close(ClaimQuery ask, InductionAnswer answer) {
        open.remove(ask);
        findings.tell(ask, answer);
    }

    /// Believes it when nothing that is not assumed yet excludes the state.
    private void found(QueryResult result) {
        if (result.copied() >= 0 && !copying.isKnown(result.copied())) {
            return;
        }
        var excluding = examples.excluding(result);
        if (excluding.isEmpty()) {
            broken.add(result);
            close(result.ask(), new InductionAnswer.Broken(examples.plain(result)));
        } else if (excluding.stream().allMatch(name -> claims.refusal(name).isPresent())) {
            close(
                    result.ask(),
                    new InductionAnswer.Unknown(
                            ("the counterexample found is excluded by %s, which"
                                            + " induction does not support")
                                    .formatted(String.join(", ", excluding))));
        }
    }

    /// Where a second copy of a packet breaks something, asks whether a reachable state has one. If
    /// none has, that is assumed, and told.
    private void lookForCopies() {
        var needing = broken.stream().filter(result -> result.copied() >= 0).toList();
        if (needing.isEmpty()) {
            return;
        }
        listener.on(questions, questions, "duplicate packets");
        var kinds =
                needing.stream()
                        .<Class<?>>map(result -> copying.kind(result.copied()))
                        .distinct()
                        .toList();
        var reach = examples.copies(kinds);
        for (int i = 0; i < kinds.size(); i++) {
            copying.explored(kinds.get(i), reach.get(i));
        }
        findings.tell(copying.all());
        var single = copying.single();
        for (var result : needing) {
            if (single.get(result.copied())) {
                broken.remove(result);
                open.add(result.ask());
                findings.tell(result.ask(), new InductionAnswer.Unknown(budget.why()));
            }
        }
        for (var ask : List.copyOf(open)) {
            ask(ask, assumed().withSingle(single), ROUNDS.getLast());
        }
    }

    /// Says of what was found what matters, and whether a reachable state is like it.
    private void label() {
        if (broken.isEmpty()) {
            return;
        }
        listener.on(questions, questions, "reachable states");
        var small =
                broken.stream()
                        .map(result -> new Counterexamples.Small(result, pattern(result)))
                        .toList();
        var made = examples.of(small);
        for (int i = 0; i < made.size(); i++) {
            findings.tell(broken.get(i).ask(), new InductionAnswer.Broken(made.get(i)));
        }
    }

    /// What of a counterexample matters.
    private StatePattern pattern(QueryResult result) {
        var found = result.found();
        var facts = found.state().found().before();
        var similarCases = new SimilarCases(facts, found.without());
        cases(result.ask(), result.assumed()).orElseThrow().accept(similarCases);
        return new Minimiser(result.assumed().conjunction(), facts, similarCases.facts())
                .minimise(found.without());
    }
}
