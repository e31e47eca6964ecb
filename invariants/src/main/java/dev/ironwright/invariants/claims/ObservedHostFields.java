package dev.ironwright.invariants.claims;

import com.google.common.base.Equivalence;

import dev.ironwright.explorer.ids.AppendOnlyArray;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.internal.collect.ValueOrder;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The state of one host, as observed by claims that can read only some of its fields.
///
/// States that agree in those fields have one id, and the first of them stands for all. Its other
/// fields may differ from those of the current state, so no report may show an element of this part.
public final class ObservedHostFields implements ObservedPart {

    private final Tables tables;
    private final int hostIndex;
    private final List<FieldIds> fields;
    private final PairMap idsByState = new PairMap();

    /// A trie, which extends a sequence of the fields' ids by one more.
    private final PairMap prefixIds = new PairMap();

    private final Map<Integer, Integer> idsByPrefix = new HashMap<>();
    private final AppendOnlyArray<Object> firstHosts = new AppendOnlyArray<>();

    /// Numbers the values of one field of a host. The caller must hold the lock on the tables.
    static final class FieldIds {
        private final Field field;
        private final Equivalence<Object> equivalence;
        private final Map<Object, Integer> idsByValue = new HashMap<>();
        private int lastStateId = PairMap.ABSENT;
        private int lastId;

        FieldIds(Tables tables, Field field) {
            this.field = field;
            equivalence = tables.equivalence().ofField(field);
        }

        /// Several parts usually ask for the same new state in turn.
        int idIn(int stateId, Object state) {
            if (stateId != lastStateId) {
                var value = equivalence.wrap(ValueOrder.read(field, state));
                lastId = idsByValue.computeIfAbsent(value, _ -> idsByValue.size());
                lastStateId = stateId;
            }
            return lastId;
        }
    }

    ObservedHostFields(Tables tables, int hostIndex, List<FieldIds> fields) {
        this.tables = tables;
        this.hostIndex = hostIndex;
        this.fields = List.copyOf(fields);
    }

    @Override
    public int valueId(int[] stateBefore, int[] stateVector) {
        int id = idsByState.get(stateVector[hostIndex], 0);
        return id == PairMap.ABSENT ? assignId(stateVector[hostIndex]) : id;
    }

    private int assignId(int stateId) {
        synchronized (tables) {
            int id = idsByState.get(stateId, 0);
            if (id == PairMap.ABSENT) {
                id =
                        idsByPrefix.computeIfAbsent(
                                prefixIdOf(stateId),
                                _ ->
                                        firstHosts.add(
                                                HostState.hostWithState(
                                                        tables, hostIndex, stateId)));
                idsByState.put(stateId, 0, id);
            }
            return id;
        }
    }

    private int prefixIdOf(int stateId) {
        var state = tables.state(hostIndex, stateId);
        int prefixId = 0;
        for (var field : fields) {
            int fieldId = field.idIn(stateId, state);
            if (prefixIds.get(prefixId, fieldId) == PairMap.ABSENT) {
                prefixIds.put(prefixId, fieldId, prefixIds.size() + 1);
            }
            prefixId = prefixIds.get(prefixId, fieldId);
        }
        return prefixId;
    }

    @Override
    public Object elementValue(int elementId) {
        return firstHosts.get(elementId);
    }

    @Override
    public boolean readsSlot(int slot) {
        return slot == hostIndex;
    }

    @Override
    public boolean ignoresChange(int slot, int[] stateBefore, int[] stateVector) {
        return slot != hostIndex
                || valueId(stateBefore, stateBefore) == valueId(stateBefore, stateVector);
    }
}
