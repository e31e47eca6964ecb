package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.rows.Channel;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Verifies that the message filters of inbox-reading actions respect the model's declared
/// symmetry. The caller must hold the lock on the tables.
final class InboxSymmetryCheck {

    private final Tables transitionTables;
    private final List<Equivariance.Exchange> swaps;
    private final Map<ReaderAndChannel, Integer> checkedMessageCounts = new HashMap<>();

    private record ReaderAndChannel(InboxReader reader, Channel channel) {}

    InboxSymmetryCheck(Tables transitionTables, List<Equivariance.Exchange> swaps) {
        this.transitionTables = transitionTables;
        this.swaps = List.copyOf(swaps);
    }

    /// Checks the messages sent since the last call.
    void checkNewMessages() {
        assert Thread.holdsLock(transitionTables);
        for (var inboxAction : transitionTables.rowTable().untimedTable().inboxActions) {
            for (var channel : transitionTables.channels()) {
                if (inboxAction.reader().readsChannel(channel)) {
                    checkChannel(
                            inboxAction.actionIndex(),
                            inboxAction.hostIndex(),
                            new ReaderAndChannel(inboxAction.reader(), channel));
                }
            }
        }
    }

    InboxReader findReader(int actionIndex, int hostIndex) {
        return Arrays.stream(transitionTables.rowTable().untimedTable().inboxActions)
                .filter(inboxAction ->
                        inboxAction.actionIndex() == actionIndex
                                && inboxAction.hostIndex() == hostIndex)
                .findFirst()
                .orElseThrow()
                .reader();
    }

    private void checkChannel(int actionIndex, int hostIndex, ReaderAndChannel readerAndChannel) {
        int checkedCount = checkedMessageCounts.getOrDefault(readerAndChannel, 0);
        int messageCount = readerAndChannel.channel.messages().size();
        for (int messageId = checkedCount; messageId < messageCount; messageId++) {
            for (var swap : swaps) {
                checkMessage(actionIndex, hostIndex, readerAndChannel, messageId, swap);
            }
        }
        checkedMessageCounts.put(readerAndChannel, messageCount);
    }

    private void checkMessage(
            int actionIndex,
            int hostIndex,
            ReaderAndChannel readerAndChannel,
            int messageId,
            Equivariance.Exchange swap) {
        var swapMapping = swap.images();
        int permutedActionIndex = swapMapping.permutedActionIndex(actionIndex);
        var originalMessage = readerAndChannel.channel.packet(messageId).message();
        var permutedMessage =
                transitionTables
                        .channelAt(swapMapping.permutedSlot(readerAndChannel.channel.slot()))
                        .packet(swapMapping.permutedMessageId(readerAndChannel.channel, messageId))
                        .message();
        var actions = transitionTables.instance().actions();
        if (permutedActionIndex < 0
                || readerAndChannel.reader.acceptsMessage(originalMessage)
                        != findReader(permutedActionIndex, swapMapping.host(hostIndex))
                                .acceptsMessage(permutedMessage)) {
            throw AsymmetryErrors.createMismatchError(
                    actions.get(actionIndex).action().getClass(),
                    "an inbox filter treats interchangeable hosts or values differently",
                    swap.words(),
                    "%s with the message %s"
                            .formatted(actions.get(actionIndex).action(), originalMessage),
                    "%s with the message %s"
                            .formatted(
                                    swapMapping.of(actions.get(actionIndex).action()),
                                    permutedMessage));
        }
    }
}
