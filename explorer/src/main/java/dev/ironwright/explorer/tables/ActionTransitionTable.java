package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.environment.ActionTicks;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowMap;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.tables.InboxActions.HostInboxAction;
import dev.ironwright.explorer.tables.Journal.EntryKind;
import dev.ironwright.explorer.tables.TransitionAppender.TransitionSource;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Looks up the transitions of a model's actions by the ids of their inputs, building each
/// [Row] on first use.
///
/// There are seven kinds of input: a host state alone, or with an incoming channel, an inbox,
/// another host's state or the shared variables; and the shared variables alone, or with the
/// states of all hosts of a role.
final class ActionTransitionTable {

    private final Tables transitionTables;
    private final ActionResultCache actionResultCache;
    private final TransitionAppender transitionAppender;
    private final Instance instance;
    private final int[][] localActionsByHost;
    private final DeliveryTransitions deliveryTransitions;
    private final int[][] sharedActionsByHost;
    private final int[] hostsWithLocalActions;
    private final int[] hostsWithSharedActions;
    final RowMap[] localRowsByHost;
    final RowMap[] sharedRowsByHost;
    final RowMap sharedOnlyRows = new RowMap();

    private final int[] sharedOnlyActions;
    final List<HostStatesInterner> hostsReaders;
    final HostInboxAction[] inboxActions;
    final List<HostPair> hostPairs;
    private final TransitionRowStore transitionRows;
    private final int clockTick;

    /// @param clockTick the clock value that the actions read, or [ActionTicks#ANY_TICK]
    /// @param hostsReaders the readers of the `ReadHosts` actions
    ActionTransitionTable(
            Tables transitionTables,
            ActionResultCache actionResultCache,
            TransitionRowStore transitionRows,
            int clockTick,
            List<HostStatesInterner> hostsReaders) {
        this.transitionTables = transitionTables;
        this.actionResultCache = actionResultCache;
        transitionAppender = new TransitionAppender(transitionTables, actionResultCache);
        this.transitionRows = transitionRows;
        this.clockTick = clockTick;
        instance = transitionTables.instance();
        localActionsByHost =
                ActionsByHost.actionIndexesByHost(instance, HostAction.class, clockTick);
        deliveryTransitions =
                new DeliveryTransitions(transitionTables, actionResultCache, clockTick);
        sharedActionsByHost =
                ActionsByHost.actionIndexesByHost(instance, HostSharedAction.class, clockTick);
        hostsWithLocalActions = ActionsByHost.hostsWithActions(localActionsByHost);
        hostsWithSharedActions = ActionsByHost.hostsWithActions(sharedActionsByHost);
        localRowsByHost = newRowMapPerHost();
        sharedRowsByHost = newRowMapPerHost();
        sharedOnlyActions =
                actionIndexesAtTick().filter(i -> actionAt(i) instanceof SharedAction<?>).toArray();
        this.hostsReaders = hostsReaders;
        inboxActions = new InboxActions(transitionTables, clockTick).toArray();
        hostPairs = HostPair.allWithActions(instance, clockTick);
    }

    private RowMap[] newRowMapPerHost() {
        return IntStream.range(0, transitionTables.hosts())
                .mapToObj(_ -> new RowMap())
                .toArray(RowMap[]::new);
    }

    private IntStream actionIndexesAtTick() {
        return IntStream.range(0, instance.actions().size())
                .filter(i -> ActionTicks.requiredTickOf(instance.actions().get(i)) == clockTick);
    }

    private Action<?> actionAt(int actionIndex) {
        return instance.actions().get(actionIndex).action();
    }

    DeliveryTransitions deliveryTransitions() {
        return deliveryTransitions;
    }

    int maxRowsPerState() {
        int hostCount = transitionTables.hosts();
        return (2 + hostCount) * hostCount
                + inboxActions.length
                + hostPairs.size()
                + 1
                + hostsReaders.size();
    }

    /// See [Tables#rowsOf].
    int lookUpRows(int[] state, Row[] rowBuffer) {
        int rowCount = 0;
        for (int hostIndex : hostsWithLocalActions) {
            rowBuffer[rowCount++] = localRow(hostIndex, state[hostIndex]);
        }
        for (var channel : transitionTables.channels()) {
            var transitionRow = deliveryRow(channel, state);
            if (transitionRow != null) {
                rowBuffer[rowCount++] = transitionRow;
            }
        }
        for (var inboxAction : inboxActions) {
            rowBuffer[rowCount++] = inboxRow(inboxAction, state);
        }
        for (var hostPair : hostPairs) {
            rowBuffer[rowCount++] =
                    hostPairRow(
                            hostPair, state[hostPair.hostIndex()], state[hostPair.partnerIndex()]);
        }
        for (int hostIndex : hostsWithSharedActions) {
            rowBuffer[rowCount++] =
                    hostSharedRow(
                            hostIndex, state[hostIndex], state[transitionTables.sharedSlot()]);
        }
        if (sharedOnlyActions.length > 0) {
            rowBuffer[rowCount++] = sharedOnlyRow(state[transitionTables.sharedSlot()]);
        }
        for (var hostsReader : hostsReaders) {
            rowBuffer[rowCount++] =
                    allHostsRow(
                            hostsReader,
                            state[transitionTables.sharedSlot()],
                            hostsReader.combinedIdOf(state));
        }
        return rowCount;
    }

    /// Returns the clock value that these actions read, or [ActionTicks#ANY_TICK].
    int clockTick() {
        return clockTick;
    }

    /// Returns the sources of the rows of [#lookUpRows], in the same order.
    List<RowSource> rowSources() {
        var rowSources = new ArrayList<RowSource>();
        for (int hostIndex : hostsWithLocalActions) {
            var rowSource =
                    new RowSource(
                            new int[] {hostIndex}, state -> localRow(hostIndex, state[hostIndex]));
            rowSources.add(
                    rowSource
                            .by(hostIndex)
                            .reading(new StepInput.OwnStateOnly(localActionsByHost[hostIndex])));
        }
        for (var channel : transitionTables.channels()) {
            if (clockTick == ActionTicks.ANY_TICK
                    || deliveryTransitions.hasReceiveActions(channel.to())) {
                rowSources.add(deliveryRowSource(channel));
            }
        }
        for (var inboxAction : inboxActions) {
            var rowSource =
                    new RowSource(inboxSlots(inboxAction), state -> inboxRow(inboxAction, state));
            var stepInput =
                    new StepInput.ReadsInbox(
                            new int[] {inboxAction.actionIndex()}, inboxAction.reader());
            rowSources.add(rowSource.by(inboxAction.hostIndex()).reading(stepInput));
        }
        for (var hostPair : hostPairs) {
            int[] inputSlots = {hostPair.hostIndex(), hostPair.partnerIndex()};
            var rowSource =
                    new RowSource(
                            inputSlots,
                            state ->
                                    hostPairRow(
                                            hostPair,
                                            state[hostPair.hostIndex()],
                                            state[hostPair.partnerIndex()]));
            var stepInput =
                    new StepInput.ReadsOtherSlot(hostPair.actionIndexes(), hostPair.partnerIndex());
            rowSources.add(
                    rowSource
                            .by(hostPair.hostIndex())
                            .with(hostPair.partnerIndex())
                            .reading(stepInput));
        }
        addSharedSources(rowSources);
        return rowSources;
    }

    private RowSource deliveryRowSource(Channel channel) {
        int[] inputSlots = {channel.to(), channel.slot()};
        var rowSource =
                new RowSource(inputSlots, state -> deliveryRow(channel, state))
                        .by(channel.to())
                        .from(channel.from());
        return deliveryTransitions.includesPacketLosses()
                ? rowSource
                : rowSource.reading(
                        new StepInput.PacketDelivery(
                                deliveryTransitions.receiveActionIndexes(channel.to()),
                                channel,
                                (state, messageId) -> packetRow(channel, state, messageId)));
    }

    private void addSharedSources(List<RowSource> rowSources) {
        int sharedSlot = transitionTables.sharedSlot();
        for (int hostIndex : hostsWithSharedActions) {
            int[] inputSlots = {hostIndex, sharedSlot};
            var rowSource =
                    new RowSource(
                            inputSlots,
                            state -> hostSharedRow(hostIndex, state[hostIndex], state[sharedSlot]));
            rowSources.add(
                    rowSource
                            .by(hostIndex)
                            .reading(
                                    new StepInput.ReadsOtherSlot(
                                            sharedActionsByHost[hostIndex], sharedSlot)));
        }
        if (sharedOnlyActions.length > 0) {
            var rowSource =
                    new RowSource(
                            new int[] {sharedSlot}, state -> sharedOnlyRow(state[sharedSlot]));
            rowSources.add(rowSource.reading(new StepInput.OwnStateOnly(sharedOnlyActions)));
        }
        for (var hostsReader : hostsReaders) {
            int[] inputSlots =
                    IntStream.concat(
                                    IntStream.of(hostsReader.hostIndexes()),
                                    IntStream.of(sharedSlot))
                            .toArray();
            var rowSource =
                    new RowSource(
                            inputSlots,
                            state ->
                                    allHostsRow(
                                            hostsReader,
                                            state[sharedSlot],
                                            hostsReader.combinedIdOf(state)));
            int[] actionIndexes = {hostsReader.actionIndex()};
            rowSources.add(
                    rowSource.reading(
                            new StepInput.ReadsAllHosts(actionIndexes, hostsReader.hostIndexes())));
        }
    }

    private int[] inboxSlots(HostInboxAction inboxAction) {
        var incomingChannels =
                Stream.of(transitionTables.channels()).filter(inboxAction.reader()::readsChannel);
        return IntStream.concat(
                        IntStream.of(inboxAction.hostIndex()),
                        incomingChannels.mapToInt(Channel::slot))
                .toArray();
    }

    private @Nullable Row deliveryRow(Channel channel, int[] state) {
        int channelContentId = channel.whatMatters(state[channel.slot()]);
        return channelContentId == 0
                ? null
                : channelContentRow(channel, state[channel.to()], channelContentId);
    }

    private Row inboxRow(HostInboxAction inboxAction, int[] state) {
        return inboxRowById(
                inboxAction, state[inboxAction.hostIndex()], inboxAction.reader().inboxIdIn(state));
    }

    private Row localRow(int hostIndex, int hostStateId) {
        var transitionRow = transitionRows.lookup(localRowsByHost[hostIndex], hostStateId, 0);
        return transitionRow != null ? transitionRow : buildLocalRow(hostIndex, hostStateId);
    }

    private Row channelContentRow(Channel channel, int hostStateId, int channelContentId) {
        var transitionRow =
                transitionRows.lookup(channelRows(channel), hostStateId, channelContentId);
        return transitionRow != null
                ? transitionRow
                : buildChannelRow(channel, hostStateId, channelContentId);
    }

    private Row packetRow(Channel channel, int hostStateId, int messageId) {
        var transitionRow = transitionRows.lookup(packetRows(channel), hostStateId, messageId);
        return transitionRow != null
                ? transitionRow
                : buildPacketRow(channel, hostStateId, messageId);
    }

    private RowMap packetRows(Channel channel) {
        return channel.packetRows(clockTick);
    }

    private Row inboxRowById(HostInboxAction inboxAction, int hostStateId, int inboxId) {
        var transitionRow =
                transitionRows.lookup(inboxAction.transitionRows(), hostStateId, inboxId);
        return transitionRow != null
                ? transitionRow
                : buildInboxRow(inboxAction, hostStateId, inboxId);
    }

    private Row hostPairRow(HostPair hostPair, int hostStateId, int partnerStateId) {
        var transitionRow =
                transitionRows.lookup(hostPair.transitionRows(), hostStateId, partnerStateId);
        return transitionRow != null
                ? transitionRow
                : buildHostPairRow(hostPair, hostStateId, partnerStateId);
    }

    private Row hostSharedRow(int hostIndex, int hostStateId, int sharedStateId) {
        var transitionRow =
                transitionRows.lookup(sharedRowsByHost[hostIndex], hostStateId, sharedStateId);
        return transitionRow != null
                ? transitionRow
                : buildHostSharedRow(hostIndex, hostStateId, sharedStateId);
    }

    private Row sharedOnlyRow(int sharedStateId) {
        var transitionRow = transitionRows.lookup(sharedOnlyRows, sharedStateId, 0);
        return transitionRow != null ? transitionRow : buildSharedOnlyRow(sharedStateId);
    }

    private Row allHostsRow(HostStatesInterner hostsReader, int sharedStateId, int hostStatesId) {
        var transitionRow =
                transitionRows.lookup(hostsReader.transitionRows(), sharedStateId, hostStatesId);
        return transitionRow != null
                ? transitionRow
                : buildAllHostsRow(hostsReader, sharedStateId, hostStatesId);
    }

    private RowMap channelRows(Channel channel) {
        return channel.rows(clockTick);
    }

    // Checks again under the lock, because building a row twice would consume event ids that
    // the journal depends on.

    Row buildLocalRow(int hostIndex, int hostStateId) {
        synchronized (transitionTables) {
            var cachedRow = transitionRows.lookup(localRowsByHost[hostIndex], hostStateId, 0);
            if (cachedRow != null) {
                return cachedRow;
            }
            var rowBuilder = newRowBuilder(hostIndex, -1);
            var actorState = transitionTables.states(hostIndex).value(hostStateId);
            for (int actionIndex : localActionsByHost[hostIndex]) {
                var resultKey = new LocalCell.Key(actionIndex, hostIndex, hostStateId, -1);
                transitionAppender.addTransitions(
                        rowBuilder,
                        new TransitionSource(hostStateId, -1, -1, 0),
                        actionResultCache.getAndMarkReached(resultKey, actorState, actorState));
            }
            return recordInJournal(
                    EntryKind.OWN,
                    hostIndex,
                    hostStateId,
                    0,
                    transitionRows.putIfAbsent(
                            localRowsByHost[hostIndex], hostStateId, 0, rowBuilder));
        }
    }

    Row buildHostPairRow(HostPair hostPair, int hostStateId, int partnerStateId) {
        synchronized (transitionTables) {
            var cachedRow =
                    transitionRows.lookup(hostPair.transitionRows(), hostStateId, partnerStateId);
            if (cachedRow != null) {
                return cachedRow;
            }
            var rowBuilder = newRowBuilder(hostPair.hostIndex(), -1, hostPair.partnerIndex());
            var actorState = transitionTables.states(hostPair.hostIndex()).value(hostStateId);
            var partnerInput =
                    new At<>(
                            instance.hosts().get(hostPair.partnerIndex()),
                            transitionTables.states(hostPair.partnerIndex()).value(partnerStateId));
            for (int actionIndex : hostPair.actionIndexes()) {
                var resultKey =
                        new LocalCell.Key(
                                actionIndex,
                                hostPair.hostIndex(),
                                hostStateId,
                                HostPair.packHostAndState(hostPair.partnerIndex(), partnerStateId));
                transitionAppender.addTransitions(
                        rowBuilder,
                        new TransitionSource(hostStateId, -1, partnerStateId, 0),
                        actionResultCache.getAndMarkReached(resultKey, actorState, partnerInput));
            }
            var storedRow =
                    transitionRows.putIfAbsent(
                            hostPair.transitionRows(), hostStateId, partnerStateId, rowBuilder);
            return recordInJournal(
                    EntryKind.PAIR, hostPair.pairIndex(), hostStateId, partnerStateId, storedRow);
        }
    }

    Row buildHostSharedRow(int hostIndex, int hostStateId, int sharedStateId) {
        synchronized (transitionTables) {
            var cachedRow =
                    transitionRows.lookup(sharedRowsByHost[hostIndex], hostStateId, sharedStateId);
            if (cachedRow != null) {
                return cachedRow;
            }
            var rowBuilder = newRowBuilder(hostIndex, -1);
            var actorState = transitionTables.states(hostIndex).value(hostStateId);
            var sharedValue = transitionTables.shared(sharedStateId);
            for (int actionIndex : sharedActionsByHost[hostIndex]) {
                var resultKey =
                        new LocalCell.Key(actionIndex, hostIndex, hostStateId, sharedStateId);
                transitionAppender.addTransitions(
                        rowBuilder,
                        new TransitionSource(hostStateId, -1, sharedStateId, 0),
                        actionResultCache.getAndMarkReached(resultKey, actorState, sharedValue));
            }
            var storedRow =
                    transitionRows.putIfAbsent(
                            sharedRowsByHost[hostIndex], hostStateId, sharedStateId, rowBuilder);
            return recordInJournal(
                    EntryKind.SHARING, hostIndex, hostStateId, sharedStateId, storedRow);
        }
    }

    Row buildSharedOnlyRow(int sharedStateId) {
        synchronized (transitionTables) {
            var cachedRow = transitionRows.lookup(sharedOnlyRows, sharedStateId, 0);
            if (cachedRow != null) {
                return cachedRow;
            }
            var rowBuilder = newRowBuilder(-1, -1);
            var actorState = transitionTables.shared(sharedStateId);
            for (int actionIndex : sharedOnlyActions) {
                var resultKey = new LocalCell.Key(actionIndex, -1, sharedStateId, -1);
                transitionAppender.addTransitions(
                        rowBuilder,
                        new TransitionSource(-1, -1, sharedStateId, 0),
                        actionResultCache.getAndMarkReached(resultKey, actorState, actorState));
            }
            return recordInJournal(
                    EntryKind.ALONE,
                    sharedStateId,
                    0,
                    0,
                    transitionRows.putIfAbsent(sharedOnlyRows, sharedStateId, 0, rowBuilder));
        }
    }

    Row buildAllHostsRow(HostStatesInterner hostsReader, int sharedStateId, int hostStatesId) {
        synchronized (transitionTables) {
            var cachedRow =
                    transitionRows.lookup(
                            hostsReader.transitionRows(), sharedStateId, hostStatesId);
            if (cachedRow != null) {
                return cachedRow;
            }
            var rowBuilder = newRowBuilder(-1, -1);
            var resultKey =
                    new LocalCell.Key(hostsReader.actionIndex(), -1, sharedStateId, hostStatesId);
            var actionResult =
                    actionResultCache.getAndMarkReached(
                            resultKey,
                            transitionTables.shared(sharedStateId),
                            hostsReader.toHostsArgument(hostStatesId));
            transitionAppender.addTransitions(
                    rowBuilder, new TransitionSource(-1, -1, sharedStateId, 0), actionResult);
            var storedRow =
                    transitionRows.putIfAbsent(
                            hostsReader.transitionRows(), sharedStateId, hostStatesId, rowBuilder);
            return recordInJournal(
                    EntryKind.HOSTS,
                    hostsReader.actionIndex(),
                    sharedStateId,
                    hostStatesId,
                    storedRow);
        }
    }

    Row buildInboxRow(HostInboxAction inboxAction, int hostStateId, int inboxId) {
        synchronized (transitionTables) {
            var cachedRow =
                    transitionRows.lookup(inboxAction.transitionRows(), hostStateId, inboxId);
            if (cachedRow != null) {
                return cachedRow;
            }
            var rowBuilder = newRowBuilder(inboxAction.hostIndex(), -1).markReadsInbox();
            var actorState = transitionTables.states(inboxAction.hostIndex()).value(hostStateId);
            var resultKey =
                    new LocalCell.Key(
                            inboxAction.actionIndex(),
                            inboxAction.hostIndex(),
                            hostStateId,
                            inboxId);
            transitionAppender.addTransitions(
                    rowBuilder,
                    new TransitionSource(hostStateId, -1, -1, 0),
                    actionResultCache.getAndMarkReached(
                            resultKey, actorState, inboxAction.reader().inboxWithId(inboxId)));
            var storedRow =
                    transitionRows.putIfAbsent(
                            inboxAction.transitionRows(), hostStateId, inboxId, rowBuilder);
            return recordInJournal(
                    EntryKind.INBOX, inboxAction.readerIndex(), hostStateId, inboxId, storedRow);
        }
    }

    Row buildChannelRow(Channel channel, int hostStateId, int channelContentId) {
        synchronized (transitionTables) {
            var cachedRow =
                    transitionRows.lookup(channelRows(channel), hostStateId, channelContentId);
            if (cachedRow != null) {
                return cachedRow;
            }
            var rowBuilder = newRowBuilder(channel.to(), channel.slot());
            deliveryTransitions.addTransitions(rowBuilder, channel, hostStateId, channelContentId);
            var storedRow =
                    transitionRows.putIfAbsent(
                            channelRows(channel), hostStateId, channelContentId, rowBuilder);
            return recordInJournal(
                    EntryKind.CHANNEL, channel.slot(), hostStateId, channelContentId, storedRow);
        }
    }

    Row buildPacketRow(Channel channel, int hostStateId, int messageId) {
        synchronized (transitionTables) {
            var cachedRow = transitionRows.lookup(packetRows(channel), hostStateId, messageId);
            if (cachedRow != null) {
                return cachedRow;
            }
            var rowBuilder = newRowBuilder(channel.to(), channel.slot());
            deliveryTransitions.addPacketDelivery(rowBuilder, channel, hostStateId, messageId);
            var storedRow =
                    transitionRows.putIfAbsent(
                            packetRows(channel), hostStateId, messageId, rowBuilder);
            return recordInJournal(
                    EntryKind.PACKET, channel.slot(), hostStateId, messageId, storedRow);
        }
    }

    private Row.Builder newRowBuilder(int hostIndex, int channelSlot) {
        return newRowBuilder(hostIndex, channelSlot, transitionTables.sharedSlot());
    }

    private Row.Builder newRowBuilder(int hostIndex, int channelSlot, int otherSlot) {
        var builder = new Row.Builder(hostIndex, channelSlot, otherSlot);
        return transitionTables.hasGhost() ? builder.markObservedByGhost() : builder;
    }

    /// Journals a new row, unless it was rebuilt after eviction.
    Row recordInJournal(
            EntryKind entryKind,
            int firstArgument,
            int secondArgument,
            int thirdArgument,
            Row transitionRow) {
        assert Thread.holdsLock(transitionTables);
        if (transitionRow.again) {
            transitionTables.journal().discardPendingHashes();
        } else if (transitionTables.journal().isRecording()) {
            if (transitionTables.hasGhost()) {
                transitionTables.ghostTable().indexEvents(transitionRow.events);
            }
            transitionTables
                    .journal()
                    .recorderForTick(clockTick)
                    .record(
                            entryKind,
                            firstArgument,
                            secondArgument,
                            thirdArgument,
                            transitionRow.word());
        }
        return transitionRow;
    }

    /// Returns the name of the inbox action with this index.
    String inboxActionName(int inboxActionIndex) {
        return instance.actions().get(inboxActions[inboxActionIndex].actionIndex()).type().name();
    }
}
