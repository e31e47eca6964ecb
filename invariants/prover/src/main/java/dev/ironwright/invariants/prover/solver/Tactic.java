package dev.ironwright.invariants.prover.solver;

import dev.ironwright.invariants.prover.logic.AggregateAxioms;
import dev.ironwright.invariants.prover.logic.AggregateAxioms.Selection;
import dev.ironwright.invariants.prover.logic.Aggregates;
import dev.ironwright.invariants.prover.logic.SmtLib.Triggers;
import dev.ironwright.invariants.prover.logic.Term;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The ways to pose an obligation to the solver, in the order in which they are tried. No single
/// one proves everything. The limits are tuned for Z3 4.14.1.
enum Tactic {
    QUICK(150_000, Triggers.AUTOMATIC, Selection.ALL),
    GUIDED(400_000, Triggers.GUARDS, Selection.ALL),
    INTERSECTIONS(1_500_000, Triggers.GUARDS, Selection.INTERSECTIONS),
    INCLUSIONS(1_500_000, Triggers.GUARDS, Selection.INCLUSIONS),
    UNGUIDED(1_500_000, Triggers.RANGES, Selection.ALL);

    static final List<Tactic> CHEAP = List.of(QUICK, GUIDED);

    private final int resourceLimit;
    private final Triggers triggers;
    private final Selection axioms;

    Tactic(int resourceLimit, Triggers triggers, Selection axioms) {
        this.resourceLimit = resourceLimit;
        this.triggers = triggers;
        this.axioms = axioms;
    }

    int resourceLimit() {
        return resourceLimit;
    }

    Triggers triggers() {
        return triggers;
    }

    /// Returns the premises, the goal and the axioms, in that order, or empty if this tactic omits
    /// axioms that the query does not have.
    Optional<List<Term>> assertions(
            List<Term> premises, Term goal, List<AggregateAxioms.Universe> universes) {
        var aggregates = new Aggregates();
        var formulas = new ArrayList<Term>();
        premises.forEach(premise -> formulas.add(aggregates.eliminate(premise, false)));
        formulas.add(aggregates.eliminate(goal, this != QUICK));
        if (axioms != Selection.ALL && !aggregates.hasSizes()) {
            return Optional.empty();
        }
        formulas.addAll(AggregateAxioms.of(aggregates, formulas, universes, axioms));
        return Optional.of(formulas);
    }
}
