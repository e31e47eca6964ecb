package dev.ironwright.invariants.induction.solver;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.Work;

import org.sat4j.core.VecInt;
import org.sat4j.minisat.SolverFactory;
import org.sat4j.minisat.core.ICDCL;
import org.sat4j.minisat.orders.PositiveLiteralSelectionStrategy;
import org.sat4j.minisat.orders.RSATPhaseSelectionStrategy;
import org.sat4j.specs.ContradictionException;
import org.sat4j.specs.ISolverService;
import org.sat4j.specs.SearchListenerAdapter;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// An incremental SAT problem. Literals are non-zero integers, as in the DIMACS format.
public final class SatProblem {
    private static final int MAX_PAIRWISE_LITERALS = 8;

    private final ICDCL<?> solver = SolverFactory.newMiniLearningHeapEZSimp();

    private final int trueLiteral;

    private final boolean isCircuit;
    private int solvedVariableCount;
    private long conflictsLeft;
    private long chargedPropagations;
    private long chargedInspections;

    SatProblem() {
        this(false);
    }

    /// Creates a problem.
    ///
    /// @param isCircuit whether most variables are gates, whose values are kept between calls
    public SatProblem(boolean isCircuit) {
        this.isCircuit = isCircuit;
        // Choosing a value settles a variable of the model, whereas excluding one settles little.
        solver.getOrder()
                .setPhaseSelectionStrategy(
                        isCircuit
                                ? new RSATPhaseSelectionStrategy()
                                : new PositiveLiteralSelectionStrategy());

        // With the default limit, which is a time, each call would start a timer thread.
        solver.setTimeoutOnConflicts(Integer.MAX_VALUE);
        solver.setSearchListener(
                new SearchListenerAdapter<ISolverService>() {
                    private static final long serialVersionUID = 1;

                    // Expiring in `conflictFound` would remove a counter that Sat4j then uses.
                    @Override
                    public void backjump(int decisionLevel) {
                        chargeSearch();
                        if (--conflictsLeft < 0 || HangGuard.isBudgetExhausted()) {
                            solver.expireTimeout();
                        }
                    }
                });
        trueLiteral = newVariable();
        addClause(trueLiteral);
    }

    public int newVariable() {
        return solver.nextFreeVarId(true);
    }

    int variableCount() {
        return solver.realNumberOfVariables();
    }

    int constantLiteral(boolean value) {
        return value ? trueLiteral : -trueLiteral;
    }

    void addClause(int... literals) {
        if (!tryAddClause(literals)) {
            throw new IllegalStateException("the transition relation is unsatisfiable");
        }
    }

    /// Returns false if a clause evidently contradicts the others, and is therefore not added.
    public boolean tryAddClause(int... literals) {
        Work.SAT_CLAUSE.charge(1);
        try {
            solver.addClause(new VecInt(literals.clone()));
            return true;
        } catch (ContradictionException _) {
            return false;
        }
    }

    /// Requires one of the conclusions if the premise holds.
    void addImplication(int premise, IntStream conclusions) {
        addClause(IntStream.concat(IntStream.of(-premise), conclusions).toArray());
    }

    void requireExactlyOne(int... literals) {
        requireAtMostOne(literals);
        addClause(literals);
    }

    /// Adds clauses that allow at most one literal to be true, using the product encoding for
    /// long lists. Unlike the solver's built-in cardinality constraints, this needs only
    /// binary clauses.
    private void requireAtMostOne(int[] literals) {
        if (literals.length <= MAX_PAIRWISE_LITERALS) {
            for (int i = 0; i < literals.length; i++) {
                for (int j = 0; j < i; j++) {
                    addClause(-literals[i], -literals[j]);
                }
            }
            return;
        }
        int gridWidth = (int) Math.ceil(Math.sqrt(literals.length));
        int[] columnVariables = IntStream.generate(this::newVariable).limit(gridWidth).toArray();
        int[] rowVariables =
                IntStream.generate(this::newVariable)
                        .limit(Math.ceilDiv(literals.length, gridWidth))
                        .toArray();
        for (int i = 0; i < literals.length; i++) {
            addClause(-literals[i], rowVariables[i / gridWidth]);
            addClause(-literals[i], columnVariables[i % gridWidth]);
        }
        requireAtMostOne(rowVariables);
        requireAtMostOne(columnVariables);
    }

    /// Returns a literal that is equivalent to a disjunction.
    int orLiteral(int... literals) {
        int[] nonFalseLiterals =
                Arrays.stream(literals).filter(it -> it != -trueLiteral).distinct().toArray();
        if (nonFalseLiterals.length < 2) {
            return nonFalseLiterals.length == 0 ? -trueLiteral : nonFalseLiterals[0];
        }
        int gateLiteral = newVariable();
        addImplication(gateLiteral, Arrays.stream(nonFalseLiterals));
        for (int literal : nonFalseLiterals) {
            addClause(-literal, gateLiteral);
        }
        return gateLiteral;
    }

    /// Returns a literal that is equivalent to a conjunction.
    int andLiteral(int... literals) {
        return -orLiteral(Arrays.stream(literals).map(literal -> -literal).toArray());
    }

    /// Returns whether the clauses are satisfiable, or nothing if that takes too many conflicts.
    public Optional<Boolean> solve(int[] assumptions, long maxConflicts) {
        HangGuard.checkDeadline();
        conflictsLeft = maxConflicts;
        // Sat4j can keep its order of variables only if there are no new ones.
        solver.setKeepSolverHot(isCircuit && solvedVariableCount == variableCount());
        solvedVariableCount = variableCount();
        try {
            return Optional.of(solver.isSatisfiable(new VecInt(assumptions.clone())));
        } catch (org.sat4j.specs.TimeoutException _) {
            HangGuard.checkDeadline();
            return Optional.empty();
        } finally {
            chargeSearch();
            // Discards this call's conflict counter, which Sat4j would otherwise keep updating.
            solver.expireTimeout();
        }
    }

    private void chargeSearch() {
        var statistics = solver.getStats();
        Work.SAT_PROPAGATION.charge(statistics.getPropagations() - chargedPropagations);
        Work.SAT_INSPECTION.charge(statistics.getInspects() - chargedInspections);
        chargedPropagations = statistics.getPropagations();
        chargedInspections = statistics.getInspects();
    }

    /// Returns the value of a variable in the last solution.
    public boolean solutionValue(int variable) {
        return solver.model(variable);
    }

    /// Returns the variables of the assumptions that made the last call unsatisfiable.
    public Set<Integer> unsatCoreVariables() {
        var unsatCore = solver.unsatExplanation();
        return unsatCore == null
                ? Set.of()
                : IntStream.range(0, unsatCore.size())
                        .mapToObj(i -> Math.abs(unsatCore.get(i)))
                        .collect(Collectors.toSet());
    }
}
