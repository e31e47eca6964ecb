package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.environment.ActionTicks;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.RowMap;
import dev.ironwright.explorer.rows.RowSource;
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

import java.util.List;
import java.util.stream.IntStream;

/// Looks up the transitions of a model's actions by the ids of their inputs, building each
/// [Row] on first use.
///
/// There are seven kinds of input: a host state alone, or with an incoming channel, an inbox,
/// another host's state or the shared variables; and the shared variables alone, or with the
/// states of all hosts of a role. With a channel or an inbox, the host state is given by its
/// [receiver key][ReceiverKeys], which may include the shared variables.
final class ActionTransitionTable {

    private final Tables transitionTables;
    private final ActionResultCache actionResultCache;
    private final TransitionAppender transitionAppender;
    private final Instance instance;
    final int[][] localActionsByHost;
    private final DeliveryTransitions deliveryTransitions;
    final int[][] sharedActionsByHost;
    final int[] hostsWithLocalActions;
    final int[] hostsWithSharedActions;
    final RowMap[] localRowsByHost;
    final RowMap[] sharedRowsByHost;
    final RowMap sharedOnlyRows = new RowMap();

    final int[] sharedOnlyActions;
    final List<HostStatesInterner> hostsReaders;
    final HostInboxAction[] inboxActions;
    final List<HostPair> hostPairs;
    private final TransitionRowStore rowStore;
    private final int clockTick;
    final ReceiverKeys receiverKeys;

    /// @param clockTick the clock value that the actions read, or [ActionTicks#ANY_TICK]
    /// @param hostsReaders the readers of the `ReadHosts` actions
    ActionTransitionTable(
            Tables transitionTables,
            ActionResultCache actionResultCache,
            TransitionRowStore rowStore,
            int clockTick,
            List<HostStatesInterner> hostsReaders,
            ReceiverKeys receiverKeys) {
        this.receiverKeys = receiverKeys;
        this.transitionTables = transitionTables;
        this.actionResultCache = actionResultCache;
        transitionAppender = new TransitionAppender(transitionTables, actionResultCache);
        this.rowStore = rowStore;
        this.clockTick = clockTick;
        instance = transitionTables.instance();
        localActionsByHost =
                ActionsByHost.actionIndexesByHost(instance, HostAction.class, clockTick);
        deliveryTransitions =
                new DeliveryTransitions(
                        transitionTables, actionResultCache, receiverKeys, clockTick);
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
        int sharedSlot = transitionTables.sharedSlot();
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
            rowBuffer[rowCount++] = hostSharedRow(hostIndex, state[hostIndex], state[sharedSlot]);
        }
        if (sharedOnlyActions.length > 0) {
            rowBuffer[rowCount++] = sharedOnlyRow(state[sharedSlot]);
        }
        for (var hostsReader : hostsReaders) {
            rowBuffer[rowCount++] =
                    allHostsRow(hostsReader, state[sharedSlot], hostsReader.combinedIdOf(state));
        }
        return rowCount;
    }

    /// Returns the sources of the rows of [#lookUpRows], in the same order.
    List<RowSource> rowSources() {
        return new ActionRowSources(transitionTables, this).toList();
    }

    /// Returns the clock value that these actions read, or [ActionTicks#ANY_TICK].
    int clockTick() {
        return clockTick;
    }

    @Nullable Row deliveryRow(Channel channel, int[] state) {
        int channelContentId = channel.whatMatters(state[channel.slot()]);
        return channelContentId == 0
                ? null
                : channelContentRow(
                        channel, receiverKeys.keyIn(state, channel.to()), channelContentId);
    }

    Row inboxRow(HostInboxAction inboxAction, int[] state) {
        return inboxRowById(
                inboxAction,
                receiverKeys.keyIn(state, inboxAction.hostIndex()),
                inboxAction.reader().inboxIdIn(state));
    }

    Row localRow(int hostIndex, int hostStateId) {
        var cachedRow = rowStore.lookup(localRowsByHost[hostIndex], hostStateId, 0);
        return cachedRow != null ? cachedRow : buildLocalRow(hostIndex, hostStateId);
    }

    private Row channelContentRow(Channel channel, int receiverKey, int channelContentId) {
        var cachedRow = rowStore.lookup(channelRows(channel), receiverKey, channelContentId);
        return cachedRow != null
                ? cachedRow
                : buildChannelRow(channel, receiverKey, channelContentId);
    }

    Row packetRow(Channel channel, int receiverKey, int messageId) {
        var cachedRow = rowStore.lookup(packetRows(channel), receiverKey, messageId);
        return cachedRow != null ? cachedRow : buildPacketRow(channel, receiverKey, messageId);
    }

    private RowMap packetRows(Channel channel) {
        return channel.packetRows(clockTick);
    }

    private Row inboxRowById(HostInboxAction inboxAction, int receiverKey, int inboxId) {
        var cachedRow = rowStore.lookup(inboxAction.transitionRows(), receiverKey, inboxId);
        return cachedRow != null ? cachedRow : buildInboxRow(inboxAction, receiverKey, inboxId);
    }

    Row hostPairRow(HostPair hostPair, int hostStateId, int partnerStateId) {
        var cachedRow = rowStore.lookup(hostPair.transitionRows(), hostStateId, partnerStateId);
        return cachedRow != null
                ? cachedRow
                : buildHostPairRow(hostPair, hostStateId, partnerStateId);
    }

    Row hostSharedRow(int hostIndex, int hostStateId, int sharedStateId) {
        var cachedRow = rowStore.lookup(sharedRowsByHost[hostIndex], hostStateId, sharedStateId);
        return cachedRow != null
                ? cachedRow
                : buildHostSharedRow(hostIndex, hostStateId, sharedStateId);
    }

    Row sharedOnlyRow(int sharedStateId) {
        var cachedRow = rowStore.lookup(sharedOnlyRows, sharedStateId, 0);
        return cachedRow != null ? cachedRow : buildSharedOnlyRow(sharedStateId);
    }

    Row allHostsRow(HostStatesInterner hostsReader, int sharedStateId, int hostStatesId) {
        var cachedRow = rowStore.lookup(hostsReader.transitionRows(), sharedStateId, hostStatesId);
        return cachedRow != null
                ? cachedRow
                : buildAllHostsRow(hostsReader, sharedStateId, hostStatesId);
    }

    private RowMap channelRows(Channel channel) {
        return channel.rows(clockTick);
    }

    // Checks again under the lock, because building a row twice would consume event ids that
    // the journal depends on.

    Row buildLocalRow(int hostIndex, int hostStateId) {
        synchronized (transitionTables) {
            var cachedRow = rowStore.lookup(localRowsByHost[hostIndex], hostStateId, 0);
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
            var storedRow =
                    rowStore.putIfAbsent(localRowsByHost[hostIndex], hostStateId, 0, rowBuilder);
            return recordInJournal(EntryKind.OWN, hostIndex, hostStateId, 0, storedRow);
        }
    }

    Row buildHostPairRow(HostPair hostPair, int hostStateId, int partnerStateId) {
        synchronized (transitionTables) {
            var cachedRow = rowStore.lookup(hostPair.transitionRows(), hostStateId, partnerStateId);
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
                    rowStore.putIfAbsent(
                            hostPair.transitionRows(), hostStateId, partnerStateId, rowBuilder);
            return recordInJournal(
                    EntryKind.PAIR, hostPair.pairIndex(), hostStateId, partnerStateId, storedRow);
        }
    }

    Row buildHostSharedRow(int hostIndex, int hostStateId, int sharedStateId) {
        synchronized (transitionTables) {
            var cachedRow =
                    rowStore.lookup(sharedRowsByHost[hostIndex], hostStateId, sharedStateId);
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
                    rowStore.putIfAbsent(
                            sharedRowsByHost[hostIndex], hostStateId, sharedStateId, rowBuilder);
            return recordInJournal(
                    EntryKind.SHARING, hostIndex, hostStateId, sharedStateId, storedRow);
        }
    }

    Row buildSharedOnlyRow(int sharedStateId) {
        synchronized (transitionTables) {
            var cachedRow = rowStore.lookup(sharedOnlyRows, sharedStateId, 0);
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
            var storedRow = rowStore.putIfAbsent(sharedOnlyRows, sharedStateId, 0, rowBuilder);
            return recordInJournal(EntryKind.ALONE, sharedStateId, 0, 0, storedRow);
        }
    }

    Row buildAllHostsRow(HostStatesInterner hostsReader, int sharedStateId, int hostStatesId) {
        synchronized (transitionTables) {
            var cachedRow =
                    rowStore.lookup(hostsReader.transitionRows(), sharedStateId, hostStatesId);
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
                    rowStore.putIfAbsent(
                            hostsReader.transitionRows(), sharedStateId, hostStatesId, rowBuilder);
            return recordInJournal(
                    EntryKind.HOSTS,
                    hostsReader.actionIndex(),
                    sharedStateId,
                    hostStatesId,
                    storedRow);
        }
    }

    Row buildInboxRow(HostInboxAction inboxAction, int receiverKey, int inboxId) {
        synchronized (transitionTables) {
            var cachedRow = rowStore.lookup(inboxAction.transitionRows(), receiverKey, inboxId);
            if (cachedRow != null) {
                return cachedRow;
            }
            var rowBuilder = newRowBuilder(inboxAction.hostIndex(), -1).markReadsInbox();
            deliveryTransitions.addInboxTransitions(rowBuilder, inboxAction, receiverKey, inboxId);
            var storedRow =
                    rowStore.putIfAbsent(
                            inboxAction.transitionRows(), receiverKey, inboxId, rowBuilder);
            return recordInJournal(
                    EntryKind.INBOX, inboxAction.readerIndex(), receiverKey, inboxId, storedRow);
        }
    }

    Row buildChannelRow(Channel channel, int receiverKey, int channelContentId) {
        synchronized (transitionTables) {
            var cachedRow = rowStore.lookup(channelRows(channel), receiverKey, channelContentId);
            if (cachedRow != null) {
                return cachedRow;
            }
            var rowBuilder = newRowBuilder(channel.to(), channel.slot());
            deliveryTransitions.addTransitions(rowBuilder, channel, receiverKey, channelContentId);
            var storedRow =
                    rowStore.putIfAbsent(
                            channelRows(channel), receiverKey, channelContentId, rowBuilder);
            return recordInJournal(
                    EntryKind.CHANNEL, channel.slot(), receiverKey, channelContentId, storedRow);
        }
    }

    Row buildPacketRow(Channel channel, int receiverKey, int messageId) {
        synchronized (transitionTables) {
            var cachedRow = rowStore.lookup(packetRows(channel), receiverKey, messageId);
            if (cachedRow != null) {
                return cachedRow;
            }
            var rowBuilder = newRowBuilder(channel.to(), channel.slot());
            deliveryTransitions.addPacketDelivery(rowBuilder, channel, receiverKey, messageId);
            var storedRow =
                    rowStore.putIfAbsent(packetRows(channel), receiverKey, messageId, rowBuilder);
            return recordInJournal(
                    EntryKind.PACKET, channel.slot(), receiverKey, messageId, storedRow);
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
