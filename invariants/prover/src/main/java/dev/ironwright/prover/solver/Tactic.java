package dev.ironwright.prover.solver;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Abstraction;
import dev.ironwright.prover.logic.AggregateAxioms;
import dev.ironwright.prover.logic.AggregateAxioms.Selection;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.Axiom;
import dev.ironwright.prover.logic.CountingInstances;
import dev.ironwright.prover.logic.ModuloAxioms;
import dev.ironwright.prover.logic.SmtLib;
import dev.ironwright.prover.logic.SmtLib.Triggers;
import dev.ironwright.prover.logic.Term;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The ways to pose an obligation to the solver, in the order in which they are tried. No single
/// one proves everything. The limits are tuned for Z3 4.14.1.
enum Tactic {
    QUICK(150_000, Triggers.AUTOMATIC, Selection.ALL),
    // These only match triggers, so they usually fail fast.
    GOAL_TERMS(600_000, Triggers.GOAL_TERMS, Selection.ALL),
    MARKED_INCLUSIONS(400_000, Triggers.WITNESSES, Selection.INCLUSIONS),
    MARKED_INTERSECTIONS(400_000, Triggers.WITNESSES, Selection.INTERSECTIONS),
    MARKED(400_000, Triggers.WITNESSES, Selection.ALL),
    MARKED_STRICT(400_000, Triggers.WITNESSES, Selection.STRICT_INCLUSIONS),

    GUIDED_INCLUSIONS(400_000, Triggers.GUARDS, Selection.INCLUSIONS),
    GUIDED(400_000, Triggers.GUARDS, Selection.ALL),
    SPANS(400_000, Triggers.GUARDS, Selection.SPANS),
    COMPLEMENTS(150_000, Triggers.AUTOMATIC, Selection.COMPLEMENTS),
    INTERSECTIONS(1_500_000, Triggers.GUARDS, Selection.INTERSECTIONS),
    INCLUSIONS(1_500_000, Triggers.GUARDS, Selection.INCLUSIONS),
    UNGUIDED(1_500_000, Triggers.RANGES, Selection.ALL),
    // Only for queries that count the hosts of a role. QuorumTactics determines their order.
    QUORUM_INCLUSIONS(80_000, Triggers.WITNESSES, Selection.QUORUM_INCLUSIONS),
    QUORUM_INTERSECTIONS(200_000, Triggers.WITNESSES, Selection.QUORUM_INTERSECTIONS),
    QUORUMS(300_000, Triggers.WITNESSES, Selection.QUORUMS),
    PARTIAL_QUORUMS(400_000, Triggers.WITNESSES, Selection.PARTIAL_QUORUMS),
    ALL_QUORUMS(2_000_000, Triggers.ONE_ROUND, Selection.ALL_QUORUMS),
    // Only for queries that take a fraction of the size of a set.
    STORED_INSTANCES(1_500_000, Triggers.GUARDS, Selection.STORED_INSTANCES),
    ALL_STORED_INSTANCES(2_000_000, Triggers.GUARDS, Selection.ALL_STORED_INSTANCES),
    STORED_QUORUMS(600_000, Triggers.WITNESSES, Selection.STORED_QUORUMS),
    PARTIAL_STORED_QUORUMS(2_000_000, Triggers.ONE_ROUND, Selection.PARTIAL_STORED_QUORUMS),
    // Only for queries that compare the lists in packets. ListTactics adds them.
    BOUNDED(3_000_000, Triggers.ROUNDS, Selection.MIXED_INTERSECTIONS),
    BOUNDED_QUORUMS(2_000_000, Triggers.ROUNDS, Selection.QUORUMS),
    // Only for large goals, where reading the query uses up the limits of the cheap tactics.
    LARGE_GUIDED(1_000_000, Triggers.GUARDS, Selection.ALL),
    LARGE_AUTOMATIC(1_000_000, Triggers.AUTOMATIC, Selection.ALL),
    LARGE_PATIENT(8_000_000, Triggers.GUARDS, Selection.ALL),
    // Only for contracts.
    CODE_UNCOUNTED(600_000, Triggers.AUTOMATIC, Selection.COMPLEMENTS),
    CODE(600_000, Triggers.AUTOMATIC, Selection.ALL),
    CODE_STRICT(600_000, Triggers.AUTOMATIC, Selection.STRICT_INCLUSIONS),
    CODE_GUIDED(600_000, Triggers.GUARDS, Selection.ALL);

    static final List<Tactic> FULL = List.copyOf(EnumSet.range(QUICK, UNGUIDED));

    /// The tactics for low effort.
    static final List<Tactic> BRIEF = List.of(QUICK, GUIDED_INCLUSIONS, GUIDED);

    /// The tactics that precede a split into cases.
    static final List<Tactic> CHEAP = List.copyOf(EnumSet.range(QUICK, SPANS));

    /// The tactics for each case of a goal about the quorums of stored sets.
    static final List<Tactic> STORED =
            List.of(
                    STORED_INSTANCES,
                    QUICK,
                    STORED_QUORUMS,
                    ALL_STORED_INSTANCES,
                    PARTIAL_STORED_QUORUMS);

    static final List<Tactic> CONTRACTS = List.copyOf(EnumSet.range(CODE_UNCOUNTED, CODE_GUIDED));

    private final int resourceLimit;
    private final Triggers triggers;
    private final Selection axioms;

    Tactic(int resourceLimit, Triggers triggers, Selection axioms) {
        this.resourceLimit = resourceLimit;
        this.triggers = triggers;
        this.axioms = axioms;
    }

    Z3.Options options(int seed) {
        if (triggers == Triggers.ROUNDS) {
            return new Z3.Options(resourceLimit, seed, false, true, SmtLib.ROUNDS_DEPTH);
        }
        boolean onlyMatches =
                triggers == Triggers.WITNESSES
                        || triggers == Triggers.ONE_ROUND
                        || axioms.isAboutInstances()
                        || EnumSet.of(GOAL_TERMS, LARGE_GUIDED, LARGE_PATIENT).contains(this);
        boolean splitsInOrder =
                EnumSet.of(
                                QUORUM_INTERSECTIONS,
                                PARTIAL_QUORUMS,
                                ALL_QUORUMS,
                                PARTIAL_STORED_QUORUMS)
                        .contains(this);
        int maxDepth = triggers == Triggers.ONE_ROUND ? 2 * SmtLib.ROUND_WEIGHT : 0;
        return new Z3.Options(resourceLimit, seed, !onlyMatches, splitsInOrder, maxDepth);
    }

    /// Returns true if the sets of the premises are compared only with those of the goal.
    private boolean marksGoal() {
        if (axioms.isAboutStoredQuorums()) {
            return false;
        }
        return axioms.isAboutQuorums()
                ? this == QUORUM_INCLUSIONS || triggers == Triggers.ROUNDS
                : this != QUICK && this != GOAL_TERMS && !CONTRACTS.contains(this);
    }

    /// Returns the premises, the goal and the axioms, in that order, or empty if this tactic omits
    /// axioms that the query does not have.
    Optional<SmtLib.Query> query(
            List<Term> premises,
            Term goal,
            List<Axiom> contracts,
            List<AggregateAxioms.Universe> universes) {
        if (this == GOAL_TERMS && contracts.isEmpty()) {
            return Optional.empty();
        }
        var aggregates = new Aggregates();
        var abstraction = new Abstraction();
        UnaryOperator<Term> simplified = UnaryOperator.identity();
        if (triggers == Triggers.ROUNDS) {
            simplified = abstraction::apply;
        } else if (axioms.isAboutInstances()) {
            simplified = new CountingInstances(goal)::weaken;
        }
        var formulas = new ArrayList<Term>();
        for (var premise : premises) {
            formulas.add(aggregates.eliminate(simplified.apply(premise), false));
        }
        formulas.add(aggregates.eliminate(simplified.apply(goal), marksGoal()));
        contracts.forEach(it -> formulas.add(it.toTerm(aggregates)));
        boolean needsSizes = axioms != Selection.ALL && this != BOUNDED && this != STORED_INSTANCES;
        if (needsSizes && !aggregates.hasSizes()) {
            return Optional.empty();
        }
        formulas.addAll(AggregateAxioms.of(aggregates, formulas, universes, axioms));
        formulas.addAll(abstraction.axioms());
        if (this != QUICK) {
            formulas.addAll(ModuloAxioms.of(formulas));
        }
        var roleSizes = Values.map(universes, AggregateAxioms.Universe::size);
        return Optional.of(
                new SmtLib.Query(formulas, formulas.get(premises.size()), roleSizes, triggers));
    }
}
