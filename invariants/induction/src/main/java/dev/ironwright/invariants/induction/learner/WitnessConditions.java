package dev.ironwright.invariants.induction.learner;

import dev.ironwright.invariants.induction.learner.Condition.Atom;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The conjunctions of up to two cheap comparisons that can describe a witness.
final class WitnessConditions {
    private static final int MAX_ATOMS = 36;

    private WitnessConditions() {}

    /// The first condition is empty. None says "some other host", which often holds by accident.
    ///
    /// @param pairedCount the number of the cheapest comparisons that also occur in pairs
    static List<Literal> on(Variable witness, List<Literal> comparisons, int pairedCount) {
        var atoms =
                comparisons.stream()
                        .filter(it ->
                                it.condition() instanceof Atom atom
                                        && atom.slots() >> witness.slot() != 0
                                        && (atom.truth() || !atom.left().isHost()))
                        .filter(it -> it.cost() <= Literal.BASE_COST + 5)
                        .sorted(Comparator.comparingInt(WitnessConditions::rankOf))
                        .limit(MAX_ATOMS)
                        .map(Literal::condition)
                        .toList();
        var conditions = new ArrayList<>(List.of(new Literal(Condition.all(List.of()), 4)));
        for (int i = 0; i < atoms.size(); i++) {
            conditions.add(new Literal(atoms.get(i), 3));
            for (var other : atoms.subList(0, i < pairedCount ? i : 0)) {
                conditions.add(new Literal(Condition.all(List.of(other, atoms.get(i))), 6));
            }
        }
        return conditions;
    }

    private static int rankOf(Literal comparison) {
        return comparison.cost() + (Implication.isDenial((Atom) comparison.condition()) ? 4 : 0);
    }
}
