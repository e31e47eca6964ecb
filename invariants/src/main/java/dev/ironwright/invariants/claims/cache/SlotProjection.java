package dev.ironwright.invariants.claims.cache;

import dev.ironwright.explorer.equivalence.StateEquivalence;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.reading.ReadSet;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntUnaryOperator;

/// Projects the values of one state-vector slot onto the fields that claims read. Values that
/// agree in those fields get the same id.
final class SlotProjection implements IntUnaryOperator {

    private static final VarHandle IDS = MethodHandles.arrayElementVarHandle(int[].class);
    private static final int UNKNOWN = -1;

    private final Tables tables;
    private final StateEquivalence equivalence;
    private final int slot;
    private final ReadSet read;
    private final Map<Object, Integer> ids = new HashMap<>();

    /// For each value, the id of its projection plus 1, or 0 if not yet computed.
    private volatile int[] idsByValue = new int[16];

    SlotProjection(Tables tables, int slot, ReadSet read) {
        this.tables = tables;
        equivalence = StateEquivalence.of(tables.instance().model());
        this.slot = slot;
        this.read = read;
    }

    ReadSet read() {
        return read;
    }

    /// Returns true if the values behind two ids are equal, which different states can be.
    boolean haveEqualValues(int one, int other) {
        return one == other
                || equivalence.hasDistinguished()
                        && tables.value(slot, one).equals(tables.value(slot, other));
    }

    /// Returns true if two values have the same projection.
    boolean haveSameProjection(int one, int other) {
        return one == other || projectionId(one) == projectionId(other);
    }

    /// Returns the id of a value's projection.
    int projectionId(int value) {
        var current = idsByValue;
        int id = value < current.length ? (int) IDS.getAcquire(current, value) - 1 : UNKNOWN;
        return id == UNKNOWN ? project(value) : id;
    }

    @Override
    public int applyAsInt(int value) {
        return projectionId(value);
    }

    private int project(int value) {
        synchronized (tables) {
            var fields = read.of(tables.value(slot, value));
            int id = ids.computeIfAbsent(StateEquivalence.STRICT.wrap(fields), _ -> ids.size());
            if (value >= idsByValue.length) {
                idsByValue = Arrays.copyOf(idsByValue, Math.max(2 * idsByValue.length, value + 1));
            }
            IDS.setRelease(idsByValue, value, id + 1);
            return id;
        }
    }
}
