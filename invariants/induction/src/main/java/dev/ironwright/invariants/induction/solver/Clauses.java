package dev.ironwright.invariants.induction.solver;

import dev.ironwright.invariants.induction.budget.HangGuard;

import org.sat4j.core.VecInt;
import org.sat4j.minisat.SolverFactory;
import org.sat4j.minisat.core.ICDCL;
import org.sat4j.minisat.orders.PositiveLiteralSelectionStrategy;
import org.sat4j.specs.ContradictionException;
import org.sat4j.specs.IConstr;
import org.sat4j.specs.ISolverService;
import org.sat4j.specs.SearchListenerAdapter;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// An incremental SAT problem. Literals are non-zero integers, as in the DIMACS format.
final class Clauses {
    private static final int MAX_PAIRWISE_LITERALS = 8;

    private final ICDCL<?> solver = SolverFactory.newMiniLearningHeapEZSimp();

    private final int trueLiteral;

    private long conflictsLeft;

    Clauses() {
        // Choosing a value settles a variable of the model, whereas excluding one settles little.
        solver.getOrder().setPhaseSelectionStrategy(new PositiveLiteralSelectionStrategy());

        solver.setSearchListener(
                new SearchListenerAdapter<ISolverService>() {
                    private static final long serialVersionUID = 1;

                    @Override
                    public void conflictFound(IConstr conflict, int level, int trailSize) {
                        if (--conflictsLeft < 0 || HangGuard.isOver()) {
                            solver.expireTimeout();
                        }
                    }
                });
        trueLiteral = variable();
        add(trueLiteral);
    }

    int variable() {
        return solver.nextFreeVarId(true);
    }

    int variables() {
        return solver.realNumberOfVariables();
    }

    int constant(boolean value) {
        return value ? trueLiteral : -trueLiteral;
    }

    void add(int... literals) {
        try {
            solver.addClause(new VecInt(literals.clone()));
        } catch (ContradictionException e) {
            throw new IllegalStateException("the transition relation is unsatisfiable", e);
        }
    }

    /// Requires one of the conclusions if the premise holds.
    void implies(int premise, IntStream conclusions) {
        add(IntStream.concat(IntStream.of(-premise), conclusions).toArray());
    }

    void exactlyOne(int... literals) {
        atMostOne(literals);
        add(literals);
    }

    /// Adds clauses that allow at most one literal to be true, using the product encoding for
    /// long lists. Unlike the solver's built-in cardinality constraints, this needs only
    /// binary clauses.
    private void atMostOne(int[] literals) {
        if (literals.length <= MAX_PAIRWISE_LITERALS) {
            for (int i = 0; i < literals.length; i++) {
                for (int j = 0; j < i; j++) {
                    add(-literals[i], -literals[j]);
                }
            }
            return;
        }
        int width = (int) Math.ceil(Math.sqrt(literals.length));
        int[] columns = IntStream.generate(this::variable).limit(width).toArray();
        int[] rows =
                IntStream.generate(this::variable)
                        .limit(Math.ceilDiv(literals.length, width))
                        .toArray();
        for (int i = 0; i < literals.length; i++) {
            add(-literals[i], rows[i / width]);
            add(-literals[i], columns[i % width]);
        }
        atMostOne(rows);
        atMostOne(columns);
    }

    /// Returns a literal that is equivalent to a disjunction.
    int or(int... literals) {
        int[] nonFalseLiterals =
                Arrays.stream(literals).filter(it -> it != -trueLiteral).distinct().toArray();
        if (nonFalseLiterals.length < 2) {
            return nonFalseLiterals.length == 0 ? -trueLiteral : nonFalseLiterals[0];
        }
        int gate = variable();
        implies(gate, Arrays.stream(nonFalseLiterals));
        for (int literal : nonFalseLiterals) {
            add(-literal, gate);
        }
        return gate;
    }

    /// Returns a literal that is equivalent to a conjunction.
    int and(int... literals) {
        return -or(Arrays.stream(literals).map(literal -> -literal).toArray());
    }

    /// Returns whether the clauses are satisfiable, or nothing if that takes too many conflicts.
    Optional<Boolean> solve(int[] assumptions, long maxConflicts) {
        HangGuard.checkDeadline();
        conflictsLeft = maxConflicts;
        try {
            return Optional.of(solver.isSatisfiable(new VecInt(assumptions.clone())));
        } catch (org.sat4j.specs.TimeoutException _) {
            HangGuard.checkDeadline();
            return Optional.empty();
        }
    }

    /// Returns the value of a variable in the last solution.
    boolean value(int variable) {
        return solver.model(variable);
    }

    /// Returns the variables of the assumptions that made the last call unsatisfiable.
    Set<Integer> core() {
        var core = solver.unsatExplanation();
        return core == null
                ? Set.of()
                : IntStream.range(0, core.size())
                        .mapToObj(i -> Math.abs(core.get(i)))
                        .collect(Collectors.toSet());
    }
}
