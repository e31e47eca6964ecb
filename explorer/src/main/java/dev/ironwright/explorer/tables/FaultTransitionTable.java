package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.environment.Environments;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowMap;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.tables.Journal.EntryKind;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// The transition tables for a model with faults or clocks.
///
/// Filters out host actions that a crash, a partition or the clock prevents. Adds three kinds
/// of environment transition: restarts, partitions, resets and ticks; crashes; and packet drops and
/// duplications.
final class FaultTransitionTable {

    /// The environment key for drops that consume no fault budget.
    private static final int UNBUDGETED_DROP_KEY = -1;

    private final Tables transitionTables;
    private final Environments environments;
    private final Instance instance;
    private final ActionResultCache actionResultCache;
    private final TransitionRowStore transitionRows;
    private final List<ActionTransitionTable> tablesByTick;
    private final CrashOutcomes crashOutcomes;
    private final RowMap environmentRows = new RowMap();
    private final List<RowMap> crashRowsByHost;
    private final boolean isNetworkLossy;
    private final boolean hasConnections;
    private final boolean hasChannelFaults;
    private volatile CachedRowSources cachedSources = new CachedRowSources(-1, List.of());

    /// The cached list of transition lookups, valid until another channel is created.
    ///
    /// @param channelCount the number of channels when the list was built
    private record CachedRowSources(int channelCount, List<RowSource> rowSources) {}

    /// @param tablesByTick the rows of actions that read no clock, and those for each tick
    FaultTransitionTable(
            Tables transitionTables,
            ActionResultCache actionResultCache,
            TransitionRowStore transitionRows,
            List<ActionTransitionTable> tablesByTick) {
        this.transitionTables = transitionTables;
        this.environments = transitionTables.environments();
        this.actionResultCache = actionResultCache;
        this.transitionRows = transitionRows;
        this.tablesByTick = List.copyOf(tablesByTick);
        instance = transitionTables.instance();
        crashOutcomes = new CrashOutcomes(transitionTables);
        crashRowsByHost = instance.hosts().stream().map(_ -> new RowMap()).toList();
        var network = instance.setup().network();
        var faults = instance.setup().faults();
        isNetworkLossy = network.loses();
        int faultBudget = faults.drops() + faults.duplicates() + faults.partitions();
        hasConnections = network == Network.CONNECTIONS;
        hasChannelFaults =
                hasConnections
                        ? instance.setup().breaksConnections()
                        : isNetworkLossy || network.consumes() && faultBudget > 0;
    }

    CrashOutcomes crashOutcomes() {
        return crashOutcomes;
    }

    int maxRowsPerState() {
        int environmentRowCount =
                1 + transitionTables.hosts() + transitionTables.hosts() * transitionTables.hosts();
        return environmentRowCount
                + tablesByTick.stream().mapToInt(ActionTransitionTable::maxRowsPerState).sum();
    }

    /// See [Tables#rowsOf].
    int lookUpRows(int[] state, Row[] rowBuffer) {
        int rowCount = 0;
        for (var rowSource : rowSources()) {
            var transitionRow = rowSource.row(state);
            if (transitionRow != null) {
                rowBuffer[rowCount++] = transitionRow;
            }
        }
        return rowCount;
    }

    /// Returns the row sources for the current channels.
    List<RowSource> rowSources() {
        var sourcesSnapshot = cachedSources;
        return sourcesSnapshot.channelCount == transitionTables.channels().length
                ? sourcesSnapshot.rowSources
                : buildRowSources();
    }

    private List<RowSource> buildRowSources() {
        synchronized (transitionTables) {
            int environmentSlot = transitionTables.environmentSlot();
            var rowSources = new ArrayList<RowSource>();
            for (var hostTable : tablesByTick) {
                hostTable
                        .rowSources()
                        .forEach(it ->
                                rowSources.add(
                                        it.within(
                                                environments,
                                                environmentSlot,
                                                hostTable.clockTick())));
            }
            rowSources.add(
                    new RowSource(
                            new int[] {environmentSlot},
                            state -> environmentRow(state[environmentSlot])));
            for (int hostIndex : crashOutcomes.crashableHosts()) {
                int[] inputSlots = {hostIndex, environmentSlot};
                rowSources.add(
                        new RowSource(
                                inputSlots,
                                state ->
                                        crashRow(
                                                hostIndex,
                                                state[hostIndex],
                                                state[environmentSlot])));
            }
            if (hasChannelFaults) {
                for (var channel : transitionTables.channels()) {
                    int[] inputSlots = {channel.slot(), environmentSlot};
                    rowSources.add(
                            new RowSource(inputSlots, state -> channelFaultRow(channel, state)));
                }
            }
            cachedSources =
                    new CachedRowSources(
                            transitionTables.channels().length, List.copyOf(rowSources));
            return cachedSources.rowSources;
        }
    }

    private Row environmentRow(int environmentId) {
        var transitionRow = transitionRows.lookup(environmentRows, environmentId, 0);
        return transitionRow != null ? transitionRow : buildEnvironmentRow(environmentId);
    }

    private @Nullable Row crashRow(int hostIndex, int hostStateId, int environmentId) {
        if (!environments.at(environmentId).mayCrash(hostIndex)) {
            return null;
        }
        var transitionRow =
                transitionRows.lookup(crashRowsByHost.get(hostIndex), hostStateId, environmentId);
        return transitionRow != null
                ? transitionRow
                : buildCrashRow(hostIndex, hostStateId, environmentId);
    }

    private @Nullable Row channelFaultRow(Channel channel, int[] state) {
        int channelContentId = state[channel.slot()];
        if (hasConnections && !channel.hasPacketBeforeMarker(channelContentId)) {
            return null;
        }
        int environmentId = state[transitionTables.environmentSlot()];
        boolean dropsAreFree = dropsWithoutBudget(channel, environmentId);
        boolean usesBudget =
                remainingBudget(environmentId).duplicates() > 0
                        || !dropsAreFree && remainingBudget(environmentId).drops() > 0;
        if (channelContentId == 0 || !dropsAreFree && !usesBudget) {
            return null;
        }
        int environmentKey = usesBudget ? environmentId : UNBUDGETED_DROP_KEY;
        var transitionRow =
                transitionRows.lookup(channel.disturbed(), channelContentId, environmentKey + 1);
        return transitionRow != null
                ? transitionRow
                : buildChannelFaultRow(channel, channelContentId, environmentKey);
    }

    /// Returns true if dropping a packet from this channel does not count against the fault
    /// budget, because the network is lossy, a partition cuts the channel, or a reset causes the loss.
    private boolean dropsWithoutBudget(Channel channel, int environmentId) {
        return isNetworkLossy
                || hasConnections
                || environmentId == UNBUDGETED_DROP_KEY
                || !environments.at(environmentId).connects(channel.from(), channel.to());
    }

    Row buildEnvironmentRow(int environmentId) {
        synchronized (transitionTables) {
            var cachedRow = transitionRows.lookup(environmentRows, environmentId, 0);
            if (cachedRow != null) {
                return cachedRow;
            }
            var rowBuilder = newRowBuilder(-1, -1);
            for (var transition : environments.after(environments.value(environmentId))) {
                int nextEnvironmentId = environments.id(transition.after());
                rowBuilder.addTransition(
                        writesOf(transition.step(), -1, nextEnvironmentId),
                        fingerprintDelta(environmentId, nextEnvironmentId),
                        newEvent(transition.step()));
            }
            var storedRow =
                    transitionRows.putIfAbsent(environmentRows, environmentId, 0, rowBuilder);
            return tablesByTick
                    .getFirst()
                    .recordInJournal(EntryKind.ENVIRONMENT, environmentId, 0, 0, storedRow);
        }
    }

    Row buildCrashRow(int hostIndex, int hostStateId, int environmentId) {
        synchronized (transitionTables) {
            var cachedRow =
                    transitionRows.lookup(
                            crashRowsByHost.get(hostIndex), hostStateId, environmentId);
            if (cachedRow != null) {
                return cachedRow;
            }
            var rowBuilder = newRowBuilder(hostIndex, -1);
            var hostId = instance.hosts().get(hostIndex);
            var hostStates = transitionTables.states(hostIndex);
            var restartStateIds = crashOutcomes.restartStateIds(hostIndex, hostStateId);
            var currentEnvironment = environments.value(environmentId);
            int nextEnvironmentId =
                    environments.id(Environments.crashed(currentEnvironment, hostId));
            for (int restartStateId : restartStateIds) {
                rowBuilder.addTransition(
                        writesOf(new Step.Crash(hostId), restartStateId, nextEnvironmentId),
                        hostStates.word(restartStateId)
                                - hostStates.word(hostStateId)
                                + fingerprintDelta(environmentId, nextEnvironmentId),
                        newEvent(new Step.Crash(hostId)));
            }
            var storedRow =
                    transitionRows.putIfAbsent(
                            crashRowsByHost.get(hostIndex), hostStateId, environmentId, rowBuilder);
            return tablesByTick
                    .getFirst()
                    .recordInJournal(
                            EntryKind.CRASH, hostIndex, hostStateId, environmentId, storedRow);
        }
    }

    Row buildChannelFaultRow(Channel channel, int channelContentId, int environmentId) {
        synchronized (transitionTables) {
            var cachedRow =
                    transitionRows.lookup(channel.disturbed(), channelContentId, environmentId + 1);
            if (cachedRow != null) {
                return cachedRow;
            }
            var rowBuilder = newRowBuilder(-1, channel.slot());
            var messageIds = channel.content(channelContentId);
            var network = instance.setup().network();
            for (int packetIndex = 0; packetIndex < messageIds.length(); packetIndex++) {
                if (hasConnections
                        ? channel.precedesMarker(channelContentId, packetIndex)
                        : isDistinctPacket(messageIds, packetIndex, network)) {
                    addPacketFaults(
                            rowBuilder, channel, channelContentId, packetIndex, environmentId);
                }
            }
            var storedRow =
                    transitionRows.putIfAbsent(
                            channel.disturbed(), channelContentId, environmentId + 1, rowBuilder);
            return tablesByTick
                    .getFirst()
                    .recordInJournal(
                            EntryKind.CHANNEL_FAULTS,
                            channel.slot(),
                            channelContentId,
                            environmentId,
                            storedRow);
        }
    }

    /// Returns false if the packet repeats the previous one in an unordered channel.
    static boolean isDistinctPacket(
            ImmutableIntArray messageIds, int packetIndex, Network network) {
        return network.ordered()
                || packetIndex == 0
                || messageIds.get(packetIndex) != messageIds.get(packetIndex - 1);
    }

    private void addPacketFaults(
            Row.Builder rowBuilder,
            Channel channel,
            int channelContentId,
            int packetIndex,
            int environmentId) {
        var packet = channel.packet(channel.content(channelContentId).get(packetIndex));
        int queuePosition = instance.setup().network().ordered() ? packetIndex : 0;
        boolean dropsAreFree = dropsWithoutBudget(channel, environmentId);
        if (dropsAreFree || remainingBudget(environmentId).drops() > 0) {
            int nextEnvironmentId =
                    dropsAreFree
                            ? -1
                            : environments.id(Environments.dropped(environment(environmentId)));
            int remainingContentId = channel.without(channelContentId, packetIndex);
            long fingerprintDelta =
                    channel.word(remainingContentId)
                            - channel.word(channelContentId)
                            + (dropsAreFree
                                    ? 0
                                    : fingerprintDelta(environmentId, nextEnvironmentId));
            rowBuilder.addTransition(
                    Row.TransitionWrites.ofEnvironmentStep(
                            -1, remainingContentId, nextEnvironmentId),
                    fingerprintDelta,
                    newEvent(new Step.Drop(packet, queuePosition)));
        }
        if (environmentId != UNBUDGETED_DROP_KEY
                && remainingBudget(environmentId).duplicates() > 0) {
            int nextEnvironmentId =
                    environments.id(Environments.doubled(environment(environmentId)));
            int contentIdWithDuplicate = channel.twice(channelContentId, packetIndex);
            rowBuilder.addTransition(
                    Row.TransitionWrites.ofEnvironmentStep(
                            -1, contentIdWithDuplicate, nextEnvironmentId),
                    channel.word(contentIdWithDuplicate)
                            - channel.word(channelContentId)
                            + fingerprintDelta(environmentId, nextEnvironmentId),
                    newEvent(new Step.Duplicate(packet, queuePosition)));
        }
    }

    private Row.TransitionWrites writesOf(
            Step.Environmental step, int nextHostStateId, int nextEnvironmentId) {
        var markers = new ResetMarkers(transitionTables).sentBy(step);
        return new Row.TransitionWrites(nextHostStateId, -1, -1, nextEnvironmentId, markers, -1);
    }

    private Environment environment(int environmentId) {
        return environments.value(environmentId);
    }

    private Environment.Budget remainingBudget(int environmentId) {
        return environment(environmentId).left();
    }

    private long fingerprintDelta(int environmentId, int nextEnvironmentId) {
        return environments.word(nextEnvironmentId) - environments.word(environmentId);
    }

    private Event newEvent(Step.Environmental step) {
        return new Event(actionResultCache.nextEventId(), -1, step);
    }

    private Row.Builder newRowBuilder(int hostIndex, int channelSlot) {
        var builder = new Row.Builder(hostIndex, channelSlot, transitionTables.sharedSlot());
        return transitionTables.hasGhost() ? builder.markObservedByGhost() : builder;
    }
}
