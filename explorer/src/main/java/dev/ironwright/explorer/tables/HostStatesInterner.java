package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.ids.AppendOnlyArray;
import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.RowMap;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.ReadHosts;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Interns the combined host states that a [ReadHosts] action reads as a single id.
///
/// The id is computed like a trie lookup, one host at a time. Reads take no lock.
final class HostStatesInterner {

    private final Tables transitionTables;
    private final int actionIndex;
    private final int[] hostIndexes;
    private final PairMap extendedIds = new PairMap();
    private final AppendOnlyArray<ImmutableIntArray> stateIdSequences = new AppendOnlyArray<>();
    private final RowMap transitionRows = new RowMap();

    private HostStatesInterner(Tables transitionTables, int actionIndex) {
        this.transitionTables = transitionTables;
        this.actionIndex = actionIndex;
        stateIdSequences.add(ImmutableIntArray.of());
        var instance = transitionTables.instance();
        var stateClass = instance.actions().get(actionIndex).type().other().orElseThrow();
        hostIndexes =
                IntStream.range(0, transitionTables.hosts())
                        .filter(hostIndex ->
                                stateClass.isAssignableFrom(instance.role(hostIndex).state()))
                        .toArray();
    }

    /// Creates one reader per `ReadHosts` action, in action order.
    static List<HostStatesInterner> createAll(Tables transitionTables) {
        var actions = transitionTables.instance().actions();
        return IntStream.range(0, actions.size())
                .filter(i -> actions.get(i).action() instanceof ReadHosts<?, ?>)
                .mapToObj(i -> new HostStatesInterner(transitionTables, i))
                .toList();
    }

    /// Returns the action's index in the instance.
    int actionIndex() {
        return actionIndex;
    }

    /// Returns the indexes of the hosts read.
    int[] hostIndexes() {
        return hostIndexes.clone();
    }

    /// Returns the rows, keyed by shared variables and combined id.
    RowMap transitionRows() {
        return transitionRows;
    }

    /// Returns the combined id of the host states in a state vector.
    int combinedIdOf(int[] state) {
        int combinedId = 0;
        for (int hostIndex : hostIndexes) {
            int cachedId = extendedIds.get(combinedId, state[hostIndex]);
            combinedId =
                    cachedId != PairMap.ABSENT
                            ? cachedId
                            : appendHostState(combinedId, state[hostIndex]);
        }
        return combinedId;
    }

    /// Returns the id of a sequence of states with one more appended.
    int appendHostState(int combinedId, int hostStateId) {
        synchronized (transitionTables) {
            int cachedId = extendedIds.get(combinedId, hostStateId);
            if (cachedId != PairMap.ABSENT) {
                return cachedId;
            }
            var prefixSequence = stateIdSequences.get(combinedId);
            stateIdSequences.add(
                    ImmutableIntArray.builder(prefixSequence.length() + 1)
                            .addAll(prefixSequence)
                            .add(hostStateId)
                            .build());
            extendedIds.put(combinedId, hostStateId, stateIdSequences.size() - 1);
            transitionTables
                    .journal()
                    .record(
                            Journal.EntryKind.HOST_STATES,
                            actionIndex,
                            combinedId,
                            hostStateId,
                            stateIdSequences.size() - 1);
            return stateIdSequences.size() - 1;
        }
    }

    /// Extracts one host's state id from a combined id.
    int hostStateId(int combinedId, int hostPosition) {
        return stateIdSequences.get(combinedId).get(hostPosition);
    }

    /// Returns the argument to pass to the action.
    Hosts<?> toHostsArgument(int combinedId) {
        var hostStates = new ArrayList<At<Object>>();
        for (int hostPosition = 0; hostPosition < hostIndexes.length; hostPosition++) {
            var hostId = transitionTables.instance().hosts().get(hostIndexes[hostPosition]);
            hostStates.add(
                    new At<>(
                            hostId,
                            transitionTables
                                    .states(hostIndexes[hostPosition])
                                    .value(hostStateId(combinedId, hostPosition))));
        }
        return new Hosts<>(hostStates);
    }
}
