package dev.ironwright.prover.lemmas;

import com.google.common.primitives.Ints;

import java.util.Arrays;
import java.util.Collection;

/// Shared conjunctions and negations of inputs. A *wire* is twice the number of a node, plus one
/// if it is negated.
final class Circuit {
    static final int FALSE = 0;
    static final int TRUE = 1;
    private static final int MAX_NODES = 1 << 22;
    private static final int[] NO_OPERANDS = {};

    private int[][] operands = {NO_OPERANDS};
    private int[] hashTable = new int[2];

    /// Twice the number of the assignment in which a node was last evaluated, plus its value.
    private int[] values = new int[1];

    private int size = 1;
    private int assignment = 1;

    static int not(int wire) {
        return wire ^ 1;
    }

    int size() {
        return size;
    }

    /// Returns the conjuncts of a gate. An input has none.
    int[] operandsOf(int node) {
        return operands[node];
    }

    int newInput() {
        return 2 * add(NO_OPERANDS);
    }

    private int add(int[] wires) {
        if (size == MAX_NODES) {
            throw new SearchFailedException("the model is too large for the search");
        }
        if (size == operands.length) {
            operands = Arrays.copyOf(operands, 2 * size);
            values = Arrays.copyOf(values, 2 * size);
            hashTable = new int[4 * size];
            for (int node = 1; node < size; node++) {
                hashTable[positionOf(operands[node])] = node;
            }
        }
        operands[size] = wires;
        hashTable[positionOf(wires)] = size;
        return size++;
    }

    private int positionOf(int[] wires) {
        int hash = 0;
        for (int wire : wires) {
            hash = (hash + wire) * 0x9E3779B1;
        }
        int mask = hashTable.length - 1;
        int position = (hash ^ hash >>> 15) & mask;
        while (hashTable[position] != 0 && !Arrays.equals(operands[hashTable[position]], wires)) {
            position = (position + 1) & mask;
        }
        return position;
    }

    /// Takes ownership of the array.
    int and(int... wires) {
        Arrays.sort(wires);
        int count = 0;
        for (int wire : wires) {
            int previous = count == 0 ? TRUE : wires[count - 1];
            if (wire == not(previous)) {
                return FALSE;
            }
            if (wire != previous) {
                wires[count++] = wire;
            }
        }
        if (count < 2) {
            return count == 0 ? TRUE : wires[0];
        }
        var distinct = count == wires.length ? wires : Arrays.copyOf(wires, count);
        int node = hashTable[positionOf(distinct)];
        return 2 * (node != 0 ? node : add(distinct));
    }

    /// Takes ownership of the array.
    int or(int... wires) {
        for (int i = 0; i < wires.length; i++) {
            wires[i] = not(wires[i]);
        }
        return not(and(wires));
    }

    int or(Collection<Integer> wires) {
        return or(Ints.toArray(wires));
    }

    int choose(int condition, int ifTrue, int ifFalse) {
        if (ifTrue == ifFalse) {
            return ifTrue;
        }
        if (ifTrue == TRUE) {
            return or(condition, ifFalse);
        }
        return ifFalse == TRUE
                ? or(not(condition), ifTrue)
                : or(and(condition, ifTrue), and(not(condition), ifFalse));
    }

    /// Starts an assignment, in which inputs are false unless they are set.
    void clearAssignment() {
        assignment++;
    }

    void set(int node, boolean value) {
        values[node] = 2 * assignment + (value ? 1 : 0);
    }

    boolean isTrue(int wire) {
        int node = wire >> 1;
        if (values[node] >> 1 != assignment) {
            var wires = operands[node];
            boolean value = wires.length > 0;
            for (int i = 0; value && i < wires.length; i++) {
                value = isTrue(wires[i]);
            }
            set(node, value);
        }
        return ((values[node] ^ wire) & 1) == 1;
    }
}
