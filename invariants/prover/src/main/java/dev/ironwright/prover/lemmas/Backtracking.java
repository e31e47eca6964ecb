package dev.ironwright.prover.lemmas;

import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.Lemma;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.invariants.induction.learner.Variable;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Sets aside the lemmas whose obligations need many costly ones. Such a lemma is usually false in
/// a state that no walk has found. It returns, with more patience, if nothing cheaper replaces it.
final class Backtracking {
    /// A lemma that costs more than this counts against the one that needs it. A comparison costs
    /// 10, so this admits three of them, which most true lemmas need.
    static final int ORDINARY_COST = 34;

    /// The excess cost that a lemma's premises may add up to: about two more ordinary lemmas. It
    /// grows with the square of the lemma's returns, so that a necessary lemma finally stays.
    private static final int PATIENCE = 70;

    /// Each retreat makes a lemma costlier by more than a comparison, so that a rival with one more
    /// comparison is tried first.
    private static final int RETREAT_COST = 15;

    private final Map<Lemma, Integer> efforts = new HashMap<>();
    private final Map<Lemma, Integer> retreatCounts = new HashMap<>();
    private final Set<Lemma> reserve = new LinkedHashSet<>();

    /// Records that a lemma needs another. Returns true if the first is now set aside.
    boolean retreatsFrom(Lemma lemma, Lemma premise) {
        int effort =
                efforts.merge(lemma, Math.max(0, costOf(premise) - ORDINARY_COST), Integer::sum);
        int round = retreatCounts.getOrDefault(lemma, 0) + 1;
        if (effort <= PATIENCE * round * round) {
            return false;
        }
        setAside(lemma);
        return true;
    }

    void setAside(Lemma lemma) {
        retreatCounts.merge(lemma, 1, Integer::sum);
        reserve.add(lemma);
    }

    private int costOf(Lemma lemma) {
        return lemma.cost() + RETREAT_COST * retreatCounts.getOrDefault(lemma, 0);
    }

    /// Takes the cheapest lemma out of the reserve that excludes a state, unless a rival is cheaper.
    Optional<Lemma> takeAgainst(State state, Optional<Lemma> rival, Predicate<Lemma> isPlausible) {
        reserve.removeIf(isPlausible.negate());
        var cheapest =
                reserve.stream()
                        .filter(it -> it.violation().holds(new Datum[Variable.SLOT_COUNT], state))
                        .min(Comparator.comparingInt(this::costOf))
                        .filter(it ->
                                rival.isEmpty()
                                        || costOf(it) <= rival.get().cost()
                                        || rival.get().conditions().containsAll(it.conditions()));
        cheapest.ifPresent(reserve::remove);
        return cheapest;
    }
}
