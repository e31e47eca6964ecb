package dev.ironwright.explorer.analysis;

import dev.ironwright.explorer.Shares;
import dev.ironwright.explorer.tables.Tables;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Counts the distinct values that a search found for each host, field, message type and
/// channel.
public final class DistinctValueCounter {

    private DistinctValueCounter() {}

    /// Returns the counts for the states found so far.
    public static Shares countDistinctValues(Tables transitionTables) {
        synchronized (transitionTables) {
            var hostValueCounts = new ArrayList<Shares.Host>();
            for (int hostIndex = 0; hostIndex < transitionTables.hosts(); hostIndex++) {
                hostValueCounts.add(countHostValues(transitionTables, hostIndex));
            }
            var countsByMessageType = new TreeMap<String, Long>();
            var countsByChannel = new LinkedHashMap<String, Long>();
            for (var channel : transitionTables.channels()) {
                var hostIds = transitionTables.instance().hosts();
                var channelName = hostIds.get(channel.from()) + "→" + hostIds.get(channel.to());
                countsByChannel.put(channelName, (long) channel.size());
                for (int messageId = 0; messageId < channel.messages().size(); messageId++) {
                    var messageTypeName =
                            channel.packet(messageId).message().getClass().getSimpleName();
                    countsByMessageType.merge(messageTypeName, 1L, Long::sum);
                }
            }
            return new Shares(hostValueCounts, countsByMessageType, countsByChannel);
        }
    }

    private static Shares.Host countHostValues(Tables transitionTables, int hostIndex) {
        var hostStates = transitionTables.states(hostIndex);
        var valuesByField = new LinkedHashMap<String, Set<Object>>();
        for (int hostStateId = 0; hostStateId < hostStates.size(); hostStateId++) {
            fieldValuesOf(hostStates.value(hostStateId))
                    .forEach((fieldName, value) ->
                            valuesByField
                                    .computeIfAbsent(fieldName, _ -> new HashSet<>())
                                    .add(value));
        }
        var countsByField = new LinkedHashMap<String, Long>();
        valuesByField.forEach((fieldName, distinctValues) ->
                countsByField.put(fieldName, (long) distinctValues.size()));
        return new Shares.Host(
                transitionTables.instance().hosts().get(hostIndex),
                hostStates.size(),
                countsByField);
    }

    /// Returns the components of a record by name, or an empty map for any other value.
    private static Map<String, Object> fieldValuesOf(Object state) {
        var components = state.getClass().getRecordComponents();
        var fieldValues = new LinkedHashMap<String, Object>();
        for (var component :
                components == null ? List.<RecordComponent>of() : List.of(components)) {
            readComponent(component, state, fieldValues);
        }
        return fieldValues;
    }

    private static void readComponent(
            RecordComponent component, Object state, Map<String, Object> fieldValues) {
        try {
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            fieldValues.put(component.getName(), accessor.invoke(state));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "cannot read the record component " + component.getName(), e);
        }
    }
}
