package dev.ironwright.invariants.induction.inference;

import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.lemma.Lemma;
import dev.ironwright.invariants.induction.lemma.LemmaFinder;
import dev.ironwright.invariants.induction.moves.FactStep;
import dev.ironwright.invariants.induction.sample.Sample;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Adds and withdraws lemmas until the properties are inductive.
///
/// A counterexample to induction is excluded by a new lemma if there is one. Otherwise every
/// invariant of the language admits its first state, and therefore its second. That state is then
/// treated as reachable, and the lemmas that it violates are withdrawn.
final class Strengthening {
    private static final int MAX_LEMMAS = 1_200;
    private static final int WIDENINGS_BEFORE_LEMMAS = 2;
    private static final int MAX_WIDENINGS = 8;

    private final LemmaFinder lemmaFinder;
    private final Consumer<String> progress;
    private final Set<Lemma> lemmas = new LinkedHashSet<>();
    private final List<Withdrawal> withdrawals = new ArrayList<>();
    private int lemmasTried;

    /// Lemmas that were withdrawn because no lemma excludes the first state of a step.
    private record Withdrawal(List<Lemma> lemmas, Closure.Open cause, StateSpace space) {}

    Strengthening(LemmaFinder lemmaFinder, Consumer<String> progress) {
        this.lemmaFinder = lemmaFinder;
        this.progress = progress;
    }

    /// Returns whether the search ended because it had tried too many lemmas.
    boolean gaveUp() {
        return lemmasTried >= MAX_LEMMAS;
    }

    List<Sample> samples() {
        return lemmaFinder.samples();
    }

    /// Requires all lemmas to hold in a further sample.
    void learn(Sample sample) {
        lemmaFinder.learn(sample);
        lemmas.removeIf(lemma -> sample.find(lemma.violation(sample)).isPresent());
    }

    /// Returns the needed lemmas, or else the goal that cannot be preserved.
    Closure run(List<Prover> provers) {
        while (true) {
            var closure = Closure.of(provers, lemmas);
            if (lemmas.removeIf(Lemma::failed)) {
                continue;
            }
            progress.accept("%d tried, %d in use".formatted(lemmasTried, closure.needed().size()));
            if (closure.open().isEmpty()
                    || gaveUp()
                    || !excludeCounterexample(closure.open().get())) {
                return closure;
            }
        }
    }

    /// Traces a failure back to its cause. A lemma may have excluded the failing step's first state,
    /// until it was withdrawn because of an earlier counterexample.
    Closure.Open cause(Closure.Open failure) {
        var space = failure.prover().problem().space();
        var cause = failure;
        for (var each : withdrawals.reversed()) {
            var state = cause.step().before();
            if (each.space.equals(space)
                    && each.lemmas.stream().anyMatch(it -> it.violation(space).holds(state))) {
                cause = each.cause;
            }
        }
        return cause;
    }

    /// Returns whether some lemma excludes the first state of a counterexample.
    boolean canExclude(StateSpace space, FactStep step) {
        return lemmaFinder.excluding(space, step.before(), step.before()).isPresent();
    }

    private boolean excludeCounterexample(Closure.Open unprovedGoal) {
        var prover = unprovedGoal.prover();
        var step = unprovedGoal.step();
        boolean leavesDomains = unprovedGoal.goal() instanceof Goal.Types;
        if (leavesDomains && prover.widenings() < WIDENINGS_BEFORE_LEMMAS && prover.widen(lemmas)) {
            return true;
        }
        var space = prover.problem().space();
        var lemma =
                lemmaFinder.excluding(
                        space, step.before(), prover.problem().solver().essentialFacts(step));
        if (lemma.isPresent()) {
            lemmasTried++;
            return lemmas.add(lemma.get());
        }
        if (unprovedGoal.goal() instanceof Goal.Helper) {
            var after = step.after().orElseThrow();
            lemmaFinder.assume(space, after);
            var withdrawnLemmas =
                    lemmas.stream().filter(each -> each.violation(space).holds(after)).toList();
            withdrawals.add(new Withdrawal(withdrawnLemmas, unprovedGoal, space));
            return lemmas.removeAll(withdrawnLemmas);
        }
        return leavesDomains && prover.widenings() < MAX_WIDENINGS && prover.widen(lemmas);
    }
}
