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

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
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

    Row buildLocalRow(int host, int stateId) {
        var source = new TransitionSource(stateId, -1, -1, 0);
        var steps =
                evaluate(
                        localActionsByHost[host],
                        host,
                        source,
                        -1,
                        transitionTables.state(host, stateId));
        return store(
                localRowsByHost[host],
                stateId,
                0,
                newRowBuilder(host, -1),
                steps,
                row -> recordInJournal(EntryKind.OWN, host, stateId, 0, row));
    }

    Row buildHostPairRow(HostPair pair, int stateId, int partnerStateId) {
        int partner = pair.partnerIndex();
        var input =
                new At<>(
                        transitionTables.hostId(partner),
                        transitionTables.state(partner, partnerStateId));
        var source = new TransitionSource(stateId, -1, partnerStateId, 0);
        long inputId = HostPair.packHostAndState(partner, partnerStateId);
        var steps = evaluate(pair.actionIndexes(), pair.hostIndex(), source, inputId, input);
        return store(
                pair.transitionRows(),
                stateId,
                partnerStateId,
                newRowBuilder(pair.hostIndex(), -1, partner),
                steps,
                row ->
                        recordInJournal(
                                EntryKind.PAIR, pair.pairIndex(), stateId, partnerStateId, row));
    }

    Row buildHostSharedRow(int host, int stateId, int sharedId) {
        var source = new TransitionSource(stateId, -1, sharedId, 0);
        var shared = transitionTables.shared(sharedId);
        var steps = evaluate(sharedActionsByHost[host], host, source, sharedId, shared);
        return store(
                sharedRowsByHost[host],
                stateId,
                sharedId,
                newRowBuilder(host, -1),
                steps,
                row -> recordInJournal(EntryKind.SHARING, host, stateId, sharedId, row));
    }

    Row buildSharedOnlyRow(int sharedId) {
        var source = new TransitionSource(-1, -1, sharedId, 0);
        var steps = evaluate(sharedOnlyActions, -1, source, -1, transitionTables.shared(sharedId));
        return store(
                sharedOnlyRows,
                sharedId,
                0,
                newRowBuilder(-1, -1),
                steps,
                row -> recordInJournal(EntryKind.ALONE, sharedId, 0, 0, row));
    }

    Row buildAllHostsRow(HostStatesInterner reader, int sharedId, int statesId) {
        int action = reader.actionIndex();
        var source = new TransitionSource(-1, -1, sharedId, 0);
        var steps =
                evaluate(
                        new int[] {action}, -1, source, statesId, reader.toHostsArgument(statesId));
        return store(
                reader.transitionRows(),
                sharedId,
                statesId,
                newRowBuilder(-1, -1),
                steps,
                row -> recordInJournal(EntryKind.HOSTS, action, sharedId, statesId, row));
    }

    Row buildInboxRow(HostInboxAction action, int receiverKey, int inboxId) {
        return store(
                action.transitionRows(),
                receiverKey,
                inboxId,
                newRowBuilder(action.hostIndex(), -1).markReadsInbox(),
                deliveryTransitions.evaluateInbox(action, receiverKey, inboxId),
                row ->
                        recordInJournal(
                                EntryKind.INBOX, action.readerIndex(), receiverKey, inboxId, row));
    }

    Row buildChannelRow(Channel channel, int receiverKey, int contentId) {
        return store(
                channelRows(channel),
                receiverKey,
                contentId,
                newRowBuilder(channel.to(), channel.slot()),
                deliveryTransitions.evaluateContent(channel, receiverKey, contentId),
                row ->
                        recordInJournal(
                                EntryKind.CHANNEL, channel.slot(), receiverKey, contentId, row));
    }

    Row buildPacketRow(Channel channel, int receiverKey, int messageId) {
        return store(
                packetRows(channel),
                receiverKey,
                messageId,
                newRowBuilder(channel.to(), channel.slot()),
                deliveryTransitions.evaluatePacket(channel, receiverKey, messageId),
                row ->
                        recordInJournal(
                                EntryKind.PACKET, channel.slot(), receiverKey, messageId, row));
    }

    /// Evaluates actions without the lock, and returns a function that adds their transitions.
    ///
    /// @param host the index of the acting host, or -1
    private Consumer<Row.Builder> evaluate(
            int[] actions, int host, TransitionSource source, long inputId, Object input) {
        int stateId = host < 0 ? source.sharedStateId() : source.hostStateId();
        var state =
                transitionTables.value(host < 0 ? transitionTables.sharedSlot() : host, stateId);
        var evaluations = new ArrayList<StepEvaluation>(actions.length);
        for (int action : actions) {
            var key = new LocalCell.Key(action, host, stateId, inputId);
            evaluations.add(actionResultCache.evaluateIfAbsent(key, state, input));
        }
        return row -> transitionAppender.addTransitions(row, source, evaluations);
    }

    /// Assigns ids to evaluated steps and stores their row, unless another worker was faster.
    /// Building a row twice would consume event ids that the journal depends on.
    private Row store(
            RowMap rows,
            int firstKey,
            int secondKey,
            Row.Builder builder,
            Consumer<Row.Builder> steps,
            UnaryOperator<Row> journal) {
        Row row;
        List<LocalCell> unverifiedCells;
        synchronized (transitionTables) {
            var cachedRow = rowStore.lookup(rows, firstKey, secondKey);
            if (cachedRow != null) {
                return cachedRow;
            }
            steps.accept(builder);
            row = journal.apply(rowStore.putIfAbsent(rows, firstKey, secondKey, builder));
            unverifiedCells = actionResultCache.takeFullBatch();
        }
        actionResultCache.verifyDeterminism(unverifiedCells);
        return row;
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
