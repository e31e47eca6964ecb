package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.Moves;
import dev.ironwright.explorer.rows.PacketBits;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.rows.UncachedTransitions;
import dev.ironwright.explorer.tables.Journal.EntryKind;

/// Applies cached transitions to state vectors, and computes successor fingerprints
/// incrementally.
class TransitionApplier {

    private final Tables transitionTables;
    private final GhostVariableTable ghostTable;
    private final PacketBits packetBits;
    private final boolean hasGhost;

    TransitionApplier(Tables transitionTables, GhostVariableTable ghostTable) {
        this.transitionTables = transitionTables;
        this.ghostTable = ghostTable;
        packetBits = transitionTables.packetBits();
        hasGhost = transitionTables.hasGhost();
    }

    /// Returns the fingerprint delta of applying a transition to a state.
    long fingerprintDelta(int[] state, Row transitionRow, int transitionIndex) {
        return transitionRow.delta[transitionIndex]
                + deltaOutsideInputs(state, transitionRow, transitionIndex);
    }

    /// Returns the part of the fingerprint delta that depends on slots outside the row's
    /// inputs.
    long deltaOutsideInputs(int[] state, Row transitionRow, int transitionIndex) {
        var encodedTransitions = transitionRow.code;
        int sendsStart = transitionRow.start[transitionIndex] + Row.SENDS + 1;
        int sendsEnd = sendsStart + 2 * encodedTransitions[sendsStart - 1];
        int nextEnvironmentId =
                encodedTransitions[transitionRow.start[transitionIndex] + Row.ENVIRONMENT];
        var channels = transitionTables.channels();
        int firstChannelSlot = transitionTables.firstChannelSlot();
        boolean isBitEncoded = packetBits.isBits(state);
        int remainingContentId = contentIdAfterDelivery(state, transitionRow, transitionIndex);
        long fingerprintDelta =
                transitionRow.consumed < 0
                        ? 0
                        : channels[transitionRow.channel - firstChannelSlot].change(
                                state[transitionRow.channel], remainingContentId);
        for (int sendOffset = sendsStart; sendOffset < sendsEnd; sendOffset += 2) {
            int slot = encodedTransitions[sendOffset];
            int contentIdBefore =
                    slot == transitionRow.channel && remainingContentId >= 0
                            ? remainingContentId
                            : state[slot];
            var channel = channels[slot - firstChannelSlot];
            fingerprintDelta +=
                    isBitEncoded
                            ? packetBits.changeBySending(
                                    state, channel, encodedTransitions[sendOffset + 1])
                            : channel.change(
                                    contentIdBefore,
                                    contentIdAfterSend(
                                            state,
                                            nextEnvironmentId,
                                            channel,
                                            contentIdBefore,
                                            encodedTransitions[sendOffset + 1]));
        }
        return hasGhost
                ? fingerprintDelta
                        + ghostTable.fingerprintDelta(
                                state[transitionTables.ghostSlot()],
                                transitionRow.events[transitionIndex])
                : fingerprintDelta;
    }

    /// Returns a channel's content after a transition has sent a bundle. A closed channel discards
    /// the packets of a host, and is overwritten by the marker of a fault.
    ///
    /// @param nextEnvironmentId the environment after a fault, or -1 for the step of a host
    private int contentIdAfterSend(
            int[] state, int nextEnvironmentId, Channel channel, int contentId, int bundleId) {
        if (nextEnvironmentId >= 0 && transitionTables.isClosed(channel, nextEnvironmentId)) {
            return contentIdAfterSend(channel, 0, bundleId);
        }
        return nextEnvironmentId < 0 && transitionTables.isClosed(channel, state)
                ? contentId
                : contentIdAfterSend(channel, contentId, bundleId);
    }

    /// Returns the id of a channel's content after a transition has received a packet from it,
    /// or -1 if the content is unchanged.
    private int contentIdAfterDelivery(int[] state, Row transitionRow, int transitionIndex) {
        return transitionRow.consumed < 0
                ? transitionRow.code[transitionRow.start[transitionIndex] + Row.CHANNEL]
                : contentIdAfterReceive(
                        transitionTables.channelAt(transitionRow.channel),
                        state[transitionRow.channel],
                        transitionRow.consumed);
    }

    /// Fills in the state after a transition.
    void apply(int[] state, Row transitionRow, int transitionIndex, Arrival successor) {
        boolean isBitEncoded = packetBits.isBits(state);
        successor.resetTo(state, isBitEncoded ? packetBits.slots() : transitionTables.slots());
        int transitionOffset = transitionRow.start[transitionIndex];
        var encodedTransitions = transitionRow.code;
        if (encodedTransitions[transitionOffset + Row.HOST] >= 0) {
            successor.write(transitionRow.host, encodedTransitions[transitionOffset + Row.HOST]);
        }
        int remainingContentId = contentIdAfterDelivery(state, transitionRow, transitionIndex);
        if (remainingContentId >= 0) {
            successor.write(transitionRow.channel, remainingContentId);
        }
        if (encodedTransitions[transitionOffset + Row.SHARED] >= 0) {
            successor.write(transitionRow.other, encodedTransitions[transitionOffset + Row.SHARED]);
        }
        if (encodedTransitions[transitionOffset + Row.ENVIRONMENT] >= 0) {
            successor.write(
                    transitionTables.environmentSlot(),
                    encodedTransitions[transitionOffset + Row.ENVIRONMENT]);
        }
        int sendCount = encodedTransitions[transitionOffset + Row.SENDS];
        for (int i = 0, sendOffset = transitionOffset + Row.SENDS + 1;
                i < sendCount;
                i++, sendOffset += 2) {
            int slot = encodedTransitions[sendOffset];
            var channel = transitionTables.channelAt(slot);
            if (!isBitEncoded) {
                successor.write(
                        slot,
                        contentIdAfterSend(
                                state,
                                encodedTransitions[transitionOffset + Row.ENVIRONMENT],
                                channel,
                                successor.state()[slot],
                                encodedTransitions[sendOffset + 1]));
            } else if (packetBits.send(
                    successor.state(), channel, encodedTransitions[sendOffset + 1])) {
                successor.markChanged(slot);
            }
        }
        if (hasGhost) {
            successor.write(
                    transitionTables.ghostSlot(),
                    ghostTable.ghostIdAfter(
                            state[transitionTables.ghostSlot()],
                            transitionRow.events[transitionIndex]));
        }
        successor.recordEvent(transitionRow.events[transitionIndex]);
    }

    /// Fills in the state after a move.
    final void apply(int[] state, Moves transitions, int transitionIndex, Arrival successor) {
        if (transitions instanceof Bundle cachedTransitions) {
            apply(
                    state,
                    cachedTransitions.rowAt(transitionIndex),
                    cachedTransitions.transition(transitionIndex),
                    successor);
        } else {
            var uncachedTransitions = (UncachedTransitions) transitions;
            successor.resetTo(state, transitionTables.slots());
            for (int i = 0; i < uncachedTransitions.writeCount(transitionIndex); i++) {
                successor.write(
                        uncachedTransitions.writtenSlot(transitionIndex, i),
                        uncachedTransitions.writtenValueId(transitionIndex, i));
            }
        }
    }

    final int contentIdAfterReceive(Channel channel, int channelContentId, int messageId) {
        int cachedContentId = channel.afterTaking(channelContentId, messageId);
        return cachedContentId != PairMap.ABSENT
                ? cachedContentId
                : computeAfterReceive(channel, channelContentId, messageId);
    }

    private int computeAfterReceive(Channel channel, int channelContentId, int messageId) {
        assert channel.content(channelContentId).contains(messageId)
                : "the message is not in flight";
        synchronized (transitionTables) {
            int cachedContentId = channel.afterTaking(channelContentId, messageId);
            if (cachedContentId != PairMap.ABSENT) {
                return cachedContentId;
            }
            int nextContentId = channel.computeAfterTaking(channelContentId, messageId);
            transitionTables
                    .journal()
                    .record(
                            EntryKind.TAKEN,
                            channel.slot(),
                            channelContentId,
                            messageId,
                            channel.word(nextContentId));
            return nextContentId;
        }
    }

    final int contentIdAfterSend(Channel channel, int channelContentId, int messageBatchId) {
        int cachedContentId = channel.afterSending(channelContentId, messageBatchId);
        return cachedContentId != PairMap.ABSENT
                ? cachedContentId
                : computeAfterSend(channel, channelContentId, messageBatchId);
    }

    private int computeAfterSend(Channel channel, int channelContentId, int messageBatchId) {
        synchronized (transitionTables) {
            int cachedContentId = channel.afterSending(channelContentId, messageBatchId);
            if (cachedContentId != PairMap.ABSENT) {
                return cachedContentId;
            }
            int nextContentId = channel.computeAfterSending(channelContentId, messageBatchId);
            transitionTables
                    .journal()
                    .record(
                            EntryKind.SENT,
                            channel.slot(),
                            channelContentId,
                            messageBatchId,
                            channel.word(nextContentId));
            return nextContentId;
        }
    }

    /// See [Tables#fingerprint].
    long fingerprint(int[] state) {
        long hashSum = 0;
        for (int hostIndex = 0; hostIndex < transitionTables.hosts(); hostIndex++) {
            hashSum += transitionTables.states(hostIndex).word(state[hostIndex]);
        }
        if (transitionTables.hasShared()) {
            hashSum += transitionTables.sharedValues().word(state[transitionTables.sharedSlot()]);
        }
        if (transitionTables.hasGhost()) {
            hashSum += ghostTable.hashOf(state[transitionTables.ghostSlot()]);
        }
        if (transitionTables.hasEnvironment()) {
            hashSum +=
                    transitionTables.environments().word(state[transitionTables.environmentSlot()]);
        }
        for (var channel : transitionTables.channels()) {
            hashSum += channel.word(state[channel.slot()]);
        }
        return hashSum;
    }
}
