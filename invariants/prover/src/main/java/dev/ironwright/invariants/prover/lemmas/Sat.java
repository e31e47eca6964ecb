package dev.ironwright.invariants.prover.lemmas;

import java.util.*;

/// An incremental clause-learning solver for the part of a circuit that its queries reach.
final class Sat {
    enum Result {
        SAT,
        UNSAT,
        UNKNOWN
    }

    private final Circuit circuit;
    private int[] variableOfNode = new int[0];
    private int count = 1;
    private int[] nodes = {},
            levels = {},
            reasons = {},
            trail = {},
            heap = {},
            heapIndex = {},
            watchCounts = {};

    /// By literal: 1 if true, -1 if false.
    private byte[] values = {};

    private boolean[] phases = {}, seen = {};
    private double[] activity = {};

    /// By literal: pairs of a blocking literal and a clause, which is negated if it is binary.
    private int[][] watches = {};

    /// Each clause is its length, followed by its literals.
    private int[] clauses = new int[1024];

    private int[] levelStarts = new int[256], learned = {};
    private int clausesEnd = 1, trailSize, propagated, level, heapSize;
    private double increment = 1;
    private boolean isContradictory;

    /// The assumed wires that caused the last UNSAT.
    final Set<Integer> core = new HashSet<>();

    /// The conflicts of the last call.
    int conflicts;

    Sat(Circuit circuit) {
        this.circuit = circuit;
        require(Circuit.TRUE);
    }

    void require(int wire) {
        addClause(literalOf(wire));
    }

    boolean knows(int wire) {
        return wire >> 1 < variableOfNode.length && variableOfNode[wire >> 1] != 0;
    }

    private int literalOf(int wire) {
        int node = wire >> 1;
        if (node >= variableOfNode.length)
            variableOfNode = Arrays.copyOf(variableOfNode, circuit.size() + 4096);
        if (variableOfNode[node] == 0) {
            var operands = circuit.operandsOf(node);
            int output = 2 * (variableOfNode[node] = newVariable(node, operands.length == 0));
            if (operands.length > 0) {
                var clause = new int[operands.length + 1];
                clause[0] = output;
                for (int i = 0; i < operands.length; i++) {
                    clause[i + 1] = literalOf(operands[i]) ^ 1;
                    addClause(output ^ 1, clause[i + 1] ^ 1);
                }
                addClause(clause);
            }
        }
        return 2 * variableOfNode[node] + (wire & 1);
    }

    private int newVariable(int node, boolean isInput) {
        if (count >= nodes.length) {
            int n = Math.max(1024, 2 * count);
            nodes = Arrays.copyOf(nodes, n);
            levels = Arrays.copyOf(levels, n);
            reasons = Arrays.copyOf(reasons, n);
            trail = Arrays.copyOf(trail, n);
            heap = Arrays.copyOf(heap, n);
            heapIndex = Arrays.copyOf(heapIndex, n);
            phases = Arrays.copyOf(phases, n);
            activity = Arrays.copyOf(activity, n);
            values = Arrays.copyOf(values, 2 * n);
            watches = Arrays.copyOf(watches, 2 * n);
            watchCounts = Arrays.copyOf(watchCounts, 2 * n);
            seen = new boolean[n];
            learned = new int[n];
        }
        nodes[count] = node;
        // The inputs determine the gates, so a gate is decided only once it has been in a conflict.
        if (isInput) {
            activity[count] = 1e-9;
            raise(count);
        }
        return count++;
    }

    private void addClause(int... literals) {
        int n = 0;
        for (int literal : literals) {
            if (values[literal] > 0) return;
            if (values[literal] == 0) literals[n++] = literal;
        }
        if (n == 0) isContradictory = true;
        else if (n == 1) assign(literals[0], 0);
        else store(literals, n);
    }

    private int store(int[] literals, int n) {
        if (clausesEnd + n + 1 > clauses.length)
            clauses = Arrays.copyOf(clauses, 2 * (clausesEnd + n));
        int clause = clausesEnd;
        clauses[clause] = n;
        System.arraycopy(literals, 0, clauses, clause + 1, n);
        clausesEnd += n + 1;
        watch(literals[0], literals[1], n == 2 ? -clause : clause);
        watch(literals[1], literals[0], n == 2 ? -clause : clause);
        return clause;
    }

    private void watch(int literal, int blocker, int clause) {
        int n = watchCounts[literal];
        if (watches[literal] == null) watches[literal] = new int[8];
        else if (n == watches[literal].length)
            watches[literal] = Arrays.copyOf(watches[literal], 2 * n);
        watches[literal][n] = blocker;
        watches[literal][n + 1] = clause;
        watchCounts[literal] = n + 2;
    }

    private void assign(int literal, int reason) {
        values[literal] = 1;
        values[literal ^ 1] = -1;
        levels[literal >> 1] = level;
        reasons[literal >> 1] = reason;
        trail[trailSize++] = literal;
    }

    /// Returns a false clause, or 0.
    private int propagate() {
        var clauses = this.clauses;
        var values = this.values;
        int conflict = 0;
        while (conflict == 0 && propagated < trailSize) {
            int falsified = trail[propagated++] ^ 1, kept = 0;
            var list = watches[falsified];
            next:
            for (int i = 0, n = watchCounts[falsified]; i < n; i += 2) {
                int other = list[i], clause = list[i + 1];
                if (conflict == 0 && values[other] <= 0) {
                    if (clause > 0) {
                        other = clauses[clause + 1] ^ clauses[clause + 2] ^ falsified;
                        for (int k = clause + 3, end = clause + clauses[clause];
                                values[other] <= 0 && k <= end;
                                k++) {
                            if (values[clauses[k]] >= 0) {
                                clauses[clause + 1] = other;
                                clauses[clause + 2] = clauses[k];
                                clauses[k] = falsified;
                                watch(clauses[clause + 2], other, clause);
                                continue next;
                            }
                        }
                    }
                    if (values[other] < 0) conflict = Math.abs(clause);
                    else if (values[other] == 0) assign(other, Math.abs(clause));
                }
                list[kept++] = other;
                list[kept++] = clause;
            }
            watchCounts[falsified] = kept;
        }
        return conflict;
    }

    private void learn(int conflict) {
        int n = 1, open = 0, index = trailSize, pivot = 0;
        do {
            for (int k = conflict + 1; k <= conflict + clauses[conflict]; k++) {
                int variable = clauses[k] >> 1;
                if (variable == pivot || seen[variable] || levels[variable] == 0) continue;
                seen[variable] = true;
                activity[variable] += increment;
                if (heapIndex[variable] != 0) raise(variable);
                if (levels[variable] == level) open++;
                else learned[n++] = clauses[k];
            }
            do pivot = trail[--index] >> 1;
            while (!seen[pivot]);
            seen[pivot] = false;
            conflict = reasons[pivot];
        } while (--open > 0);
        var clause = new int[n];
        clause[0] = trail[index] ^ 1;
        int size = 1;
        for (int i = 1; i < n; i++) {
            if (isImplied(learned[i] >> 1, 3)) continue;
            clause[size++] = learned[i];
            if (levels[learned[i] >> 1] > levels[clause[1] >> 1]) {
                clause[size - 1] = clause[1];
                clause[1] = learned[i];
            }
        }
        for (int i = 1; i < n; i++) seen[learned[i] >> 1] = false;
        backtrack(size == 1 ? 0 : levels[clause[1] >> 1]);
        assign(clause[0], size == 1 ? 0 : store(clause, size));
        if ((increment *= 1.06) > 1e100) {
            for (int i = 1; i < count; i++)
                if (activity[i] > 0) activity[i] = Math.max(1e-200, activity[i] * 1e-100);
            increment *= 1e-100;
        }
    }

    private boolean isImplied(int variable, int depth) {
        int reason = reasons[variable];
        if (reason == 0 || depth == 0) return false;
        for (int k = reason + 1; k <= reason + clauses[reason]; k++) {
            int other = clauses[k] >> 1;
            if (other != variable
                    && !seen[other]
                    && levels[other] > 0
                    && !isImplied(other, depth - 1)) return false;
        }
        return true;
    }

    private void backtrack(int target) {
        if (level <= target) return;
        while (trailSize > levelStarts[target]) {
            int literal = trail[--trailSize], variable = literal >> 1;
            values[literal] = values[literal ^ 1] = 0;
            phases[variable] = (literal & 1) == 0;
            if (heapIndex[variable] == 0 && activity[variable] > 0) raise(variable);
        }
        propagated = trailSize;
        level = target;
    }

    private void raise(int variable) {
        int i = heapIndex[variable] != 0 ? heapIndex[variable] : ++heapSize;
        for (; i > 1 && activity[heap[i / 2]] < activity[variable]; i /= 2)
            heapIndex[heap[i] = heap[i / 2]] = i;
        heapIndex[heap[i] = variable] = i;
    }

    private int popMostActive() {
        int top = heap[1], last = heap[heapSize--], i = 1;
        for (int child = 2; child <= heapSize; i = child, child *= 2) {
            if (child < heapSize && activity[heap[child + 1]] > activity[heap[child]]) child++;
            if (activity[heap[child]] <= activity[last]) break;
            heapIndex[heap[i] = heap[child]] = i;
        }
        heapIndex[heap[i] = last] = i;
        heapIndex[top] = 0;
        return top;
    }

    /// A model becomes the circuit's assignment.
    ///
    /// @param avoided wires that are made false if possible, so that the model is minimal
    Result solve(List<Integer> assumed, List<Integer> avoided, int maxConflicts) {
        var assumptions = assumed.stream().mapToInt(this::literalOf).toArray();
        var preferences =
                avoided.stream().filter(this::knows).mapToInt(it -> literalOf(it) ^ 1).toArray();
        core.clear();
        conflicts = 0;
        var result = search(assumptions, preferences, maxConflicts);
        backtrack(0);
        return result;
    }

    private Result search(int[] assumptions, int[] preferences, int maxConflicts) {
        int restart = 100, preferred = 0;
        while (!isContradictory) {
            int conflict = propagate();
            if (conflict != 0) {
                if (level == 0) break;
                learn(conflict);
                preferred = 0;
                if (++conflicts > maxConflicts) return Result.UNKNOWN;
                if (conflicts == restart) {
                    restart += 100 + conflicts / 20;
                    backtrack(assumptions.length);
                }
                continue;
            }
            int decision = level < assumptions.length ? assumptions[level] : 0;
            if (values[decision] < 0) return explain(decision);
            for (; decision == 0 && preferred < preferences.length; preferred++) {
                if (values[preferences[preferred]] == 0) decision = preferences[preferred];
            }
            while (decision == 0 && heapSize > 0 && trailSize < count - 1) {
                int variable = popMostActive();
                if (values[2 * variable] == 0) decision = 2 * variable + (phases[variable] ? 0 : 1);
            }
            if (decision == 0) {
                circuit.clearAssignment();
                for (int i = 1; i < count; i++) circuit.set(nodes[i], values[2 * i] > 0);
                return Result.SAT;
            }
            if (level == levelStarts.length) levelStarts = Arrays.copyOf(levelStarts, 2 * level);
            levelStarts[level++] = trailSize;
            if (values[decision] == 0) assign(decision, 0);
        }
        isContradictory = true;
        return Result.UNSAT;
    }

    private Result explain(int failed) {
        core.add(2 * nodes[failed >> 1] + (failed & 1));
        seen[failed >> 1] = true;
        for (int i = trailSize - 1; i >= 0; i--) {
            int variable = trail[i] >> 1, reason = reasons[variable];
            if (seen[variable] && levels[variable] > 0) {
                if (reason == 0) core.add(2 * nodes[variable] + (trail[i] & 1));
                else
                    for (int k = reason + 1; k <= reason + clauses[reason]; k++)
                        seen[clauses[k] >> 1] = true;
            }
            seen[variable] = false;
        }
        return Result.UNSAT;
    }
}
