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
    private final ReadSet readSet;
    private final Map<Object, Integer> ids = new HashMap<>();

    /// For each value, the id of its projection plus 1, or 0 if not yet computed.
    private volatile int[] idsByValue = new int[16];

    SlotProjection(Tables tables, int slot, ReadSet readSet) {
        this.tables = tables;
        equivalence = StateEquivalence.of(tables.instance().model());
        this.slot = slot;
        this.readSet = readSet;
    }

    ReadSet read() {
        return readSet;
    }

    /// Returns true if the values behind two ids are equal, which different states can be.
    boolean haveEqualValues(int firstId, int secondId) {
        return firstId == secondId
                || equivalence.hasDistinguished()
                        && tables.value(slot, firstId).equals(tables.value(slot, secondId));
    }

    /// Returns true if two values have the same projection.
    boolean haveSameProjection(int firstId, int secondId) {
        return firstId == secondId || projectionId(firstId) == projectionId(secondId);
    }

    /// Returns the id of a value's projection.
    int projectionId(int valueId) {
        var cachedIds = idsByValue;
        int id =
                valueId < cachedIds.length ? (int) IDS.getAcquire(cachedIds, valueId) - 1 : UNKNOWN;
        return id == UNKNOWN ? project(valueId) : id;
    }

    @Override
    public int applyAsInt(int valueId) {
        return projectionId(valueId);
    }

    private int project(int valueId) {
        synchronized (tables) {
            var fields = readSet.of(tables.value(slot, valueId));
            int id = ids.computeIfAbsent(StateEquivalence.STRICT.wrap(fields), _ -> ids.size());
            if (valueId >= idsByValue.length) {
                idsByValue =
                        Arrays.copyOf(idsByValue, Math.max(2 * idsByValue.length, valueId + 1));
            }
            IDS.setRelease(idsByValue, valueId, id + 1);
            return id;
        }
    }
}
