package dev.ironwright.invariants.induction.inference;

import dev.ironwright.invariants.induction.lemma.Lemma;
import dev.ironwright.invariants.induction.lemma.LemmaFinder;
import dev.ironwright.invariants.induction.sample.Sample;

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
    private static final int EAGER_WIDENINGS = 2;
    private static final int MAX_WIDENINGS = 8;

    private final LemmaFinder finder;
    private final Consumer<String> progress;
    private final Set<Lemma> lemmas = new LinkedHashSet<>();
    private int found;

    Strengthening(LemmaFinder finder, Consumer<String> progress) {
        this.finder = finder;
        this.progress = progress;
    }

    /// Returns whether the search ended because it had tried too many lemmas.
    boolean gaveUp() {
        return found >= MAX_LEMMAS;
    }

    List<Sample> samples() {
        return finder.samples();
    }

    /// Requires all lemmas to hold in a further sample.
    void learn(Sample sample) {
        finder.learn(sample);
        lemmas.removeIf(lemma -> sample.find(lemma.violation(sample)).isPresent());
    }

    /// Returns the needed lemmas, or else the goal that cannot be preserved.
    Closure run(List<Prover> provers) {
        while (true) {
            var closure = Closure.of(provers, lemmas);
            if (lemmas.removeIf(Lemma::failed)) {
                continue;
            }
            progress.accept("%d lemmas tried, %d in use".formatted(found, closure.needed().size()));
            if (closure.open().isEmpty() || gaveUp() || !repair(closure.open().get())) {
                return closure;
            }
        }
    }

    private boolean repair(Closure.Open open) {
        var prover = open.prover();
        var step = open.step();
        boolean escapes = open.goal() instanceof Goal.Types;
        if (escapes && prover.widenings() < EAGER_WIDENINGS && prover.widen(lemmas)) {
            return true;
        }
        var space = prover.problem().space();
        var lemma =
                finder.excluding(
                        space, step.before(), prover.problem().solver().essentialFacts(step));
        if (lemma.isPresent()) {
            found++;
            return lemmas.add(lemma.get());
        }
        if (open.goal() instanceof Goal.Helper) {
            var after = step.after().orElseThrow();
            finder.assume(space, after);
            return lemmas.removeIf(each -> each.violation(space).holds(after));
        }
        return escapes && prover.widenings() < MAX_WIDENINGS && prover.widen(lemmas);
    }
}
