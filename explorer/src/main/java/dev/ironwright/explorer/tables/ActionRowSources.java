package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.environment.ActionTicks;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.tables.InboxActions.HostInboxAction;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Describes the inputs of each row of an [ActionTransitionTable], for searches that look up rows
/// one state component at a time.
record ActionRowSources(Tables transitionTables, ActionTransitionTable table) {

    /// Returns the sources of the rows of [ActionTransitionTable#lookUpRows], in the same order.
    List<RowSource> toList() {
        var rowSources = new ArrayList<RowSource>();
        for (int hostIndex : table.hostsWithLocalActions) {
            var rowSource =
                    new RowSource(
                            new int[] {hostIndex},
                            state -> table.localRow(hostIndex, state[hostIndex]));
            rowSources.add(
                    rowSource
                            .by(hostIndex)
                            .reading(
                                    new StepInput.OwnStateOnly(
                                            table.localActionsByHost[hostIndex])));
        }
        for (var channel : transitionTables.channels()) {
            if (table.clockTick() == ActionTicks.ANY_TICK
                    || table.deliveryTransitions().hasReceiveActions(channel.to())) {
                rowSources.add(deliveryRowSource(channel));
            }
        }
        for (var inboxAction : table.inboxActions) {
            var rowSource =
                    new RowSource(
                            inboxSlots(inboxAction), state -> table.inboxRow(inboxAction, state));
            var stepInput =
                    new StepInput.ReadsInbox(
                            new int[] {inboxAction.actionIndex()}, inboxAction.reader());
            rowSources.add(rowSource.by(inboxAction.hostIndex()).reading(stepInput));
        }
        for (var hostPair : table.hostPairs) {
            int[] inputSlots = {hostPair.hostIndex(), hostPair.partnerIndex()};
            var rowSource =
                    new RowSource(
                            inputSlots,
                            state ->
                                    table.hostPairRow(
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
        int[] inputSlots =
                withSharedSlotIfRead(channel.to(), IntStream.of(channel.to(), channel.slot()));
        var rowSource =
                new RowSource(inputSlots, state -> table.deliveryRow(channel, state))
                        .by(channel.to())
                        .from(channel.from());
        return table.deliveryTransitions().includesPacketLosses()
                ? rowSource
                : rowSource.reading(
                        new StepInput.PacketDelivery(
                                table.deliveryTransitions().receiveActionIndexes(channel.to()),
                                channel,
                                (receiverKey, messageId) ->
                                        table.packetRow(channel, receiverKey, messageId)));
    }

    private void addSharedSources(List<RowSource> rowSources) {
        int sharedSlot = transitionTables.sharedSlot();
        for (int hostIndex : table.hostsWithSharedActions) {
            int[] inputSlots = {hostIndex, sharedSlot};
            var rowSource =
                    new RowSource(
                            inputSlots,
                            state ->
                                    table.hostSharedRow(
                                            hostIndex, state[hostIndex], state[sharedSlot]));
            rowSources.add(
                    rowSource
                            .by(hostIndex)
                            .reading(
                                    new StepInput.ReadsOtherSlot(
                                            table.sharedActionsByHost[hostIndex], sharedSlot)));
        }
        if (table.sharedOnlyActions.length > 0) {
            var rowSource =
                    new RowSource(
                            new int[] {sharedSlot},
                            state -> table.sharedOnlyRow(state[sharedSlot]));
            rowSources.add(rowSource.reading(new StepInput.OwnStateOnly(table.sharedOnlyActions)));
        }
        for (var hostsReader : table.hostsReaders) {
            int[] inputSlots =
                    IntStream.concat(
                                    IntStream.of(hostsReader.hostIndexes()),
                                    IntStream.of(sharedSlot))
                            .toArray();
            var rowSource =
                    new RowSource(
                            inputSlots,
                            state ->
                                    table.allHostsRow(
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
        return withSharedSlotIfRead(
                inboxAction.hostIndex(),
                IntStream.concat(
                        IntStream.of(inboxAction.hostIndex()),
                        incomingChannels.mapToInt(Channel::slot)));
    }

    private int[] withSharedSlotIfRead(int receiverIndex, IntStream inputSlots) {
        return table.receiverKeys.readsShared(receiverIndex)
                ? IntStream.concat(inputSlots, IntStream.of(transitionTables.sharedSlot()))
                        .toArray()
                : inputSlots.toArray();
    }
}
