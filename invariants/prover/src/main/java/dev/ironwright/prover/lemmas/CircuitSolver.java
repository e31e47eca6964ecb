package dev.ironwright.prover.lemmas;

import dev.ironwright.invariants.induction.solver.SatProblem;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.solver.Answer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Satisfies wires of a circuit with Sat4j. It encodes a gate only once a query reaches it, and
/// only in the direction that the query needs.
final class CircuitSolver {
    private static final int SHRINKING_CONFLICTS = 50;

    private final Circuit circuit;
    private final SatProblem solver = new SatProblem(true);
    private final Map<Integer, Integer> variablesByNode = new HashMap<>();
    private final BitSet encodedWires = new BitSet();
    private final Map<Integer, Integer> variablesByInput = new HashMap<>();
    private boolean isContradictory;
    private Set<Integer> core = Set.of();

    CircuitSolver(Circuit circuit) {
        this.circuit = circuit;

        require(Circuit.TRUE);
    }

    void require(int wire) {
        addClause(literalOf(wire));
    }

    private int literalOf(int wire) {
        int node = wire >> 1;
        int variable = variablesByNode.computeIfAbsent(node, _ -> solver.newVariable());
        int literal = wire % 2 == 0 ? variable : -variable;
        if (!encodedWires.get(wire)) {
            encodedWires.set(wire);
            var operands = circuit.operandsOf(node);
            if (operands.length == 0) {
                variablesByInput.put(node, variable);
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
        isContradictory |= !solver.tryAddClause(literals);
    }

    /// A solution becomes the circuit's assignment.
    Answer solve(List<Integer> assumed, int maxConflicts) {
        var literals = assumed.stream().distinct().mapToInt(this::literalOf).toArray();
        core = Set.of();
        if (isContradictory) {
            return Answer.UNSAT;
        }
        var isSatisfiable = solver.solve(literals, maxConflicts);
        if (isSatisfiable.isEmpty()) {
            return Answer.UNKNOWN;
        }
        if (!isSatisfiable.get()) {
            core = solver.unsatCoreVariables();
            return Answer.UNSAT;
        }
        circuit.clearAssignment();
        variablesByInput.forEach(
                (node, variable) -> circuit.set(node, solver.solutionValue(variable)));
        return Answer.SAT;
    }

    /// Returns true if an assumed wire took part in the last refutation.
    boolean isInCore(int wire) {
        return core.contains(Math.abs(literalOf(wire)));
    }

    /// Changes the last solution so that few of the avoided wires are true.
    void shrink(List<Integer> assumed, List<Integer> avoided) {
        var known = Values.filter(avoided, it -> variablesByNode.containsKey(it >> 1));
        var wires = new ArrayList<>(assumed);
        known.stream().filter(it -> !circuit.isTrue(it)).map(Circuit::not).forEach(wires::add);
        var wishes =
                new ArrayList<>(
                        known.reversed().stream()
                                .filter(circuit::isTrue)
                                .map(Circuit::not)
                                .toList());
        // Refutations are found by propagation, whereas each solution assigns all variables.
        while (!wishes.isEmpty()) {
            var answer = solve(Values.concat(wires, wishes), SHRINKING_CONFLICTS);
            if (answer == Answer.SAT) {
                return;
            }
            var culprit =
                    wishes.reversed().stream()
                            .filter(it -> answer == Answer.UNSAT && isInCore(it))
                            .findFirst();
            wishes.removeIf(culprit.orElse(wishes.getLast())::equals);
        }
    }
}
