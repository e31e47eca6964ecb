package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.Event;
import dev.ironwright.explorer.rows.LocalCell;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.InboxActions.HostInboxAction;
import dev.ironwright.explorer.tables.TransitionAppender.TransitionSource;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Builds the transitions for the packets in a channel: their deliveries and, on a lossy
/// network, their losses. Also builds those of the actions that read an inbox.
///
/// The methods evaluate actions without the lock on the tables, and return a function that adds the
/// transitions to a row under that lock.
final class DeliveryTransitions {

    private final Tables transitionTables;
    private final ActionResultCache actionResultCache;
    private final TransitionAppender transitionAppender;
    private final Instance instance;
    private final ReceiverKeys receiverKeys;
    private final int[][] receiveActionsByHost;

    /// @param clockTick the clock value that the actions read, or [ActionTicks#ANY_TICK]
    DeliveryTransitions(
            Tables transitionTables,
            ActionResultCache actionResultCache,
            ReceiverKeys receiverKeys,
            int clockTick) {
        this.receiverKeys = receiverKeys;
        this.transitionTables = transitionTables;
        this.actionResultCache = actionResultCache;
        transitionAppender = new TransitionAppender(transitionTables, actionResultCache);
        instance = transitionTables.instance();
        receiveActionsByHost =
                ActionsByHost.actionIndexesByHost(instance, Receive.class, clockTick);
    }

    /// Returns true if the host has a receive action.
    boolean hasReceiveActions(int hostIndex) {
        return receiveActionsByHost[hostIndex].length > 0;
    }

    /// Evaluates the deliveries from a channel content.
    Consumer<Row.Builder> evaluateContent(Channel channel, int receiverKey, int contentId) {
        var messageIds = channel.content(contentId);
        int deliverableCount = instance.setup().network().ordered() ? 1 : messageIds.length();
        var evaluationsByIndex = new LinkedHashMap<Integer, List<StepEvaluation>>();
        for (int i = 0; i < deliverableCount; i++) {
            if (i == 0 || messageIds.get(i) != messageIds.get(i - 1)) {
                evaluationsByIndex.put(
                        i, evaluateReceivers(channel, receiverKey, messageIds.get(i)));
            }
        }
        return row -> {
            evaluationsByIndex.forEach((i, evaluations) ->
                    transitionAppender.addTransitions(
                            row, deliveryAt(channel, receiverKey, contentId, i), evaluations));
            if (includesPacketLosses()) {
                addDropTransitions(row, channel, contentId);
            }
        };
    }

    private TransitionSource deliveryAt(
            Channel channel, int receiverKey, int channelContentId, int packetIndex) {
        boolean isPacketConsumed = instance.setup().network().consumes();
        int remainingContentId =
                isPacketConsumed ? channel.without(channelContentId, packetIndex) : -1;
        long fingerprintDelta =
                isPacketConsumed
                        ? channel.word(remainingContentId) - channel.word(channelContentId)
                        : 0;
        return sourceOf(channel.to(), receiverKey, remainingContentId, fingerprintDelta);
    }

    /// Evaluates the delivery of one packet, whatever else the channel contains.
    Consumer<Row.Builder> evaluatePacket(Channel channel, int receiverKey, int messageId) {
        var evaluations = evaluateReceivers(channel, receiverKey, messageId);
        return row -> {
            if (instance.setup().network().consumes()) {
                row.consumingMessage(messageId);
            }
            transitionAppender.addTransitions(
                    row, sourceOf(channel.to(), receiverKey, -1, 0), evaluations);
        };
    }

    /// Evaluates an action that reads an inbox.
    Consumer<Row.Builder> evaluateInbox(HostInboxAction inboxAction, int receiverKey, int inboxId) {
        int hostIndex = inboxAction.hostIndex();
        var transitionSource = sourceOf(hostIndex, receiverKey, -1, 0);
        // The cell is evicted with its row, so it has the row's key even if it reads less.
        var resultKey =
                new LocalCell.Key(
                        inboxAction.actionIndex(),
                        hostIndex,
                        transitionSource.hostStateId(),
                        inboxId,
                        transitionSource.sharedStateId());
        var evaluation =
                actionResultCache.evaluateIfAbsent(
                        resultKey,
                        transitionTables.state(hostIndex, resultKey.state()),
                        inboxAction.reader().inboxWithId(inboxId));
        return row -> transitionAppender.addTransitions(row, transitionSource, List.of(evaluation));
    }

    private TransitionSource sourceOf(
            int hostIndex, int receiverKey, int remainingContentId, long fingerprintDelta) {
        return new TransitionSource(
                receiverKeys.hostStateId(hostIndex, receiverKey),
                remainingContentId,
                receiverKeys.sharedStateId(hostIndex, receiverKey),
                fingerprintDelta);
    }

    private List<StepEvaluation> evaluateReceivers(
            Channel channel, int receiverKey, int messageId) {
        int hostIndex = channel.to();
        var transitionSource = sourceOf(hostIndex, receiverKey, -1, 0);
        var evaluations = new ArrayList<StepEvaluation>();
        var packet = channel.packet(messageId);
        var receiverState =
                transitionTables.states(hostIndex).value(transitionSource.hostStateId());
        long inputKey = (long) channel.slot() << 32 | messageId;
        for (int actionIndex : receiveActionsByHost[hostIndex]) {
            if (acceptsMessage(actionIndex, packet.message())) {
                var resultKey =
                        new LocalCell.Key(
                                actionIndex,
                                hostIndex,
                                transitionSource.hostStateId(),
                                inputKey,
                                instance.actions().get(actionIndex).type().hasSharedComponent()
                                        ? transitionSource.sharedStateId()
                                        : -1);
                evaluations.add(
                        actionResultCache.evaluateIfAbsent(resultKey, receiverState, packet));
            }
        }
        return evaluations;
    }

    /// Returns the indexes of a host's receive actions.
    int[] receiveActionIndexes(int hostIndex) {
        return receiveActionsByHost[hostIndex];
    }

    /// Returns true if the row of a channel content also contains the losses of its packets.
    boolean includesPacketLosses() {
        return instance.setup().network().loses() && !transitionTables.hasEnvironment();
    }

    /// Returns true if some action of the host can receive the message.
    boolean canReceive(int hostIndex, Message message) {
        return IntStream.of(receiveActionsByHost[hostIndex])
                .anyMatch(actionIndex -> acceptsMessage(actionIndex, message));
    }

    private boolean acceptsMessage(int actionIndex, Message message) {
        return instance.actions()
                .get(actionIndex)
                .type()
                .message()
                .orElseThrow()
                .isInstance(message);
    }

    private void addDropTransitions(Row.Builder rowBuilder, Channel channel, int channelContentId) {
        var messageIds = channel.content(channelContentId);
        boolean isNetworkOrdered = instance.setup().network().ordered();
        for (int packetIndex = 0; packetIndex < messageIds.length(); packetIndex++) {
            if (FaultTransitionTable.isDistinctPacket(
                    messageIds, packetIndex, instance.setup().network())) {
                int remainingContentId = channel.without(channelContentId, packetIndex);
                var packet = channel.packet(messageIds.get(packetIndex));
                var dropStep = new Step.Drop(packet, isNetworkOrdered ? packetIndex : 0);
                rowBuilder.addTransition(
                        Row.TransitionWrites.ofEnvironmentStep(-1, remainingContentId, -1),
                        channel.word(remainingContentId) - channel.word(channelContentId),
                        new Event(actionResultCache.nextEventId(), -1, dropStep));
            }
        }
    }

    /// Returns the receive actions of a host.
    List<BoundAction> receiveActionsOf(int hostIndex) {
        return IntStream.of(receiveActionsByHost[hostIndex])
                .mapToObj(instance.actions()::get)
                .toList();
    }
}
