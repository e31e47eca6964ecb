package dev.ironwright.invariants.prover.lemmas;

import dev.ironwright.invariants.prover.solver.Answer;
import java.util.Arrays;
import java.util.List;
import java.util.HashMap;
import dev.ironwright.protocols.Values;
import dev.ironwright.invariants.induction.budget.Work;
import java.util.Map;
import java.util.ArrayList;
import java.util.BitSet;

import org.sat4j.core.VecInt;
import org.sat4j.minisat.SolverFactory;
import org.sat4j.minisat.core.ICDCL;
import org.sat4j.minisat.orders.RSATPhaseSelectionStrategy;
import org.sat4j.specs.ContradictionException;

/// Satisfies wires of a circuit with Sat4j. It encodes a gate only once a query reaches it, and
/// only in the direction that the query needs.
final class CircuitSolver {
    private static final int SHRINKING_CONFLICTS = 50;

    private final Circuit circuit;
    private final ICDCL<?> solver = SolverFactory.newMiniLearningHeapEZSimp();
    private final Map<Integer, Integer> variablesByNode = new HashMap<>();
    private final BitSet encodedWires = new BitSet();
    private final Map<Integer, Integer> variablesByInput = new HashMap<>();
    private boolean isContradictory;
    private int solvedVariableCount;

    CircuitSolver(Circuit circuit) {
        this.circuit = circuit;
        solver.getOrder().setPhaseSelectionStrategy(new RSATPhaseSelectionStrategy());
        require(Circuit.TRUE);
    }

    void require(int wire) { addClause(literalOf(wire)); }

    private int literalOf(int wire) {
        int node = wire >> 1;
        int variable = variablesByNode.computeIfAbsent(node, _ -> solver.nextFreeVarId(true));
        int literal = wire % 2 == 0 ? variable : -variable;
        if (!encodedWires.get(wire)) {
            encodedWires.set(wire);
            var operands = circuit.operandsOf(node);
            if (operands.length == 0) {
                variablesByInput.put(node, variable);
            } else if (literal > 0) {
                for (int operand : operands) { addClause(-literal, literalOf(operand)); }
            } else {
                var clause = new int[operands.length + 1];
                Arrays.setAll(clause, i -> i == 0 ? -literal : literalOf(Circuit.not(operands[i - 1])));
                addClause(clause);
            }
        }
        return literal;
    }

    private void addClause(int... literals) {
        Work.SAT_CLAUSE.charge(1);
        try { solver.addClause(new VecInt(literals)); } catch (ContradictionException _) { isContradictory = true; }
    }

    /// A solution becomes the circuit's assignment.
    Answer solve(List<Integer> assumed, int maxConflicts) {
        var literals = assumed.stream().distinct().mapToInt(this::literalOf).toArray();
        // Sat4j can keep its order of variables only if there are no new ones.
        solver.setKeepSolverHot(solvedVariableCount == variablesByNode.size());
        solvedVariableCount = variablesByNode.size();
        solver.setTimeoutOnConflicts(maxConflicts);
        long propagations = solver.getStats().getPropagations();
        try {
            if (isContradictory || !solver.isSatisfiable(new VecInt(literals))) { return Answer.UNSAT; }
        } catch (org.sat4j.specs.TimeoutException _) {
            return Answer.UNKNOWN;
        } finally {
            Work.SAT_PROPAGATION.charge(solver.getStats().getPropagations() - propagations);
            // Discards this call's conflict counter, which Sat4j would otherwise keep updating.
            solver.expireTimeout();
        }
        circuit.clearAssignment();
        variablesByInput.forEach((node, variable) -> circuit.set(node, solver.model(variable)));
        return Answer.SAT;
    }

    /// Returns true if an assumed wire took part in the last refutation.
    boolean isInCore(int wire) {
        var core = isContradictory ? null : solver.unsatExplanation();
        return core != null && (core.contains(literalOf(wire)) || core.contains(-literalOf(wire)));
    }

    /// Changes the last solution so that few of the avoided wires are true.
    void shrink(List<Integer> assumed, List<Integer> avoided) {
        var known = Values.filter(avoided, it -> variablesByNode.containsKey(it >> 1));
        var wires = new ArrayList<>(assumed);
        known.stream().filter(it -> !circuit.isTrue(it)).map(Circuit::not).forEach(wires::add);
        var wishes = new ArrayList<>(known.reversed().stream().filter(circuit::isTrue).map(Circuit::not).toList());
        // Refutations are found by propagation, whereas each solution assigns all variables.
        while (!wishes.isEmpty()) {
            var answer = solve(Values.concat(wires, wishes), SHRINKING_CONFLICTS);
            if (answer == Answer.SAT) { return; }
            var culprit = wishes.reversed().stream().filter(it -> answer == Answer.UNSAT && isInCore(it)).findFirst();
            wishes.remove(culprit.orElse(wishes.getLast()));
        }
    }
}
