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

    private static final VarHandle INT_ARRAY_HANDLE =
            MethodHandles.arrayElementVarHandle(int[].class);
    private static final int UNKNOWN_ID = -1;

    private final Tables transitionTables;
    private final StateEquivalence equivalence;
    private final int slot;
    private final ReadSet readSet;
    private final Map<Object, Integer> idsByProjection = new HashMap<>();

    /// For each value, the id of its projection plus 1, or 0 if not yet computed.
    private volatile int[] projectionIdByValueId = new int[16];

    SlotProjection(Tables transitionTables, int slot, ReadSet readSet) {
        this.transitionTables = transitionTables;
        equivalence = transitionTables.equivalence();
        this.slot = slot;
        this.readSet = readSet;
    }

    ReadSet readSet() {
        return readSet;
    }

    /// Returns true if the values behind two ids are equal, which different states can be.
    boolean haveEqualValues(int firstValueId, int secondValueId) {
        return firstValueId == secondValueId
                || equivalence.hasSplitEqualValues()
                        && transitionTables
                                .value(slot, firstValueId)
                                .equals(transitionTables.value(slot, secondValueId));
    }

    /// Returns true if two values have the same projection.
    boolean haveSameProjection(int firstValueId, int secondValueId) {
        return firstValueId == secondValueId
                || projectionId(firstValueId) == projectionId(secondValueId);
    }

    /// Returns the id of a value's projection.
    int projectionId(int valueId) {
        var cachedIds = projectionIdByValueId;
        int projectionId =
                valueId < cachedIds.length
                        ? (int) INT_ARRAY_HANDLE.getAcquire(cachedIds, valueId) - 1
                        : UNKNOWN_ID;
        return projectionId == UNKNOWN_ID ? computeProjectionId(valueId) : projectionId;
    }

    @Override
    public int applyAsInt(int valueId) {
        return projectionId(valueId);
    }

    private int computeProjectionId(int valueId) {
        synchronized (transitionTables) {
            var projectedFields = readSet.project(transitionTables.value(slot, valueId));
            int projectionId =
                    idsByProjection.computeIfAbsent(
                            StateEquivalence.STRICT_EQUIVALENCE.wrap(projectedFields),
                            _ -> idsByProjection.size());
            if (valueId >= projectionIdByValueId.length) {
                projectionIdByValueId =
                        Arrays.copyOf(
                                projectionIdByValueId,
                                Math.max(2 * projectionIdByValueId.length, valueId + 1));
            }
            INT_ARRAY_HANDLE.setRelease(projectionIdByValueId, valueId, projectionId + 1);
            return projectionId;
        }
    }
}
