package dev.ironwright.invariants.prover.lemmas;

import dev.ironwright.invariants.prover.solver.Answer;

import org.sat4j.core.VecInt;
import org.sat4j.minisat.SolverFactory;
import org.sat4j.minisat.core.ICDCL;
import org.sat4j.minisat.orders.RSATPhaseSelectionStrategy;
import org.sat4j.specs.ContradictionException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Satisfies wires of a circuit with Sat4j. It encodes a gate only once a query reaches it, and
/// only in the direction that the query needs.
final class CircuitSolver {
    static final boolean OWN = !Boolean.getBoolean("s4j");
    private final Sat own;
    private final Circuit circuit;
    private final ICDCL<?> solver =
            Boolean.getBoolean("glu")
                    ? SolverFactory.newGlucose21()
                    : SolverFactory.newMiniLearningHeapEZSimp();
    private final Map<Integer, Integer> variablesByNode = new HashMap<>();
    private final BitSet encodedWires = new BitSet();
    private final List<Integer> inputs = new ArrayList<>();
    private boolean isContradictory;

    CircuitSolver(Circuit circuit) {
        this.circuit = circuit;
        own = new Sat(circuit);
        solver.getOrder().setPhaseSelectionStrategy(new RSATPhaseSelectionStrategy());
        require(Circuit.TRUE);
    }

    void require(int wire) {
        if (OWN) {
            own.require(wire);
            return;
        }
        addClause(literalOf(wire));
    }

    private int literalOf(int wire) {
        int node = wire >> 1;
        int variable = variablesByNode.computeIfAbsent(node, _ -> solver.nextFreeVarId(true));
        int literal = wire % 2 == 0 ? variable : -variable;
        if (!encodedWires.get(wire)) {
            encodedWires.set(wire);
            var operands = circuit.operandsOf(node);
            if (operands.length == 0) {
                inputs.add(node);
            } else if (literal > 0) {
                for (int operand : operands) {
                    addClause(-literal, literalOf(operand));
                }
            } else {
                var clause = new int[operands.length + 1];
                Arrays.setAll(
                        clause, i -> i == 0 ? -literal : literalOf(Circuit.not(operands[i - 1])));
                addClause(clause);
            }
        }
        return literal;
    }

    private void addClause(int... literals) {
        try {
            solver.addClause(new VecInt(literals));
        } catch (ContradictionException _) {
            isContradictory = true;
        }
    }

    Answer solve(List<Integer> assumed, int maxConflicts) {
        if (OWN) {
            return Answer.valueOf(own.solve(assumed, List.of(), maxConflicts).name());
        }
        var literals = assumed.stream().distinct().mapToInt(this::literalOf).toArray();
        solver.setTimeoutOnConflicts(maxConflicts);
        try {
            if (isContradictory || !solver.isSatisfiable(new VecInt(literals))) {
                return Answer.UNSAT;
            }
        } catch (org.sat4j.specs.TimeoutException _) {
            return Answer.UNKNOWN;
        } finally {
            solver.expireTimeout();
        }
        circuit.clearAssignment();
        inputs.forEach(it -> circuit.set(it, solver.model(variablesByNode.get(it))));
        return Answer.SAT;
    }

    boolean isInCore(int wire) {
        if (OWN) {
            return own.core.contains(wire);
        }
        var core = isContradictory ? null : solver.unsatExplanation();
        return core != null && (core.contains(literalOf(wire)) || core.contains(-literalOf(wire)));
    }

    void shrink(List<Integer> assumed, List<Integer> avoided) {
        var wires = new ArrayList<>(assumed);
        if (OWN) {
            avoided.stream()
                    .filter(it -> own.knows(it) && !circuit.isTrue(it))
                    .forEach(it -> wires.add(it ^ 1));
            own.solve(wires, avoided.reversed(), 500);
            return;
        }
        avoided.stream()
                .filter(it -> variablesByNode.containsKey(it >> 1) && !circuit.isTrue(it))
                .forEach(it -> wires.add(it ^ 1));
        for (int wire : avoided.reversed()) {
            if (variablesByNode.containsKey(wire >> 1)) {
                wires.add(wire ^ 1);
                if (circuit.isTrue(wire) && solve(wires, 50) != Answer.SAT) {
                    wires.removeLast();
                }
            }
        }
    }
}
