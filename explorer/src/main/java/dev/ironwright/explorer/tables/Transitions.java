package dev.ironwright.explorer.tables;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.Channel;
import dev.ironwright.explorer.rows.DirectMoves;
import dev.ironwright.explorer.rows.Moves;
import dev.ironwright.explorer.rows.PacketBits;
import dev.ironwright.explorer.rows.Row;
import dev.ironwright.explorer.tables.Journal.EntryKind;

/// Applies cached transitions to state vectors, and computes successor fingerprints
/// incrementally.
class Transitions {

    private final Tables tables;
    private final Ghosts ghosts;
    private final PacketBits bits;
    private final boolean hasGhost;

    Transitions(Tables tables, Ghosts ghosts) {
        this.tables = tables;
        this.ghosts = ghosts;
        bits = tables.packetBits();
        hasGhost = tables.hasGhost();
    }

    /// Returns the fingerprint delta of applying a transition to a state.
    long change(int[] state, Row row, int transition) {
        return row.delta[transition] + changeBeyond(state, row, transition);
    }

    /// Returns the part of the fingerprint delta that depends on slots outside the row's
    /// inputs.
    long changeBeyond(int[] state, Row row, int transition) {
        var code = row.code;
        int first = row.start[transition] + Row.SENDS + 1;
        int end = first + 2 * code[first - 1];
        var channels = tables.channels();
        int firstChannel = tables.firstChannelSlot();
        boolean asBits = bits.isBits(state);
        int remainingContent = contentAfterDelivery(state, row, transition);
        long change =
                row.consumed < 0
                        ? 0
                        : channels[row.channel - firstChannel].change(
                                state[row.channel], remainingContent);
        for (int offset = first; offset < end; offset += 2) {
            int slot = code[offset];
            int before =
                    slot == row.channel && remainingContent >= 0 ? remainingContent : state[slot];
            var channel = channels[slot - firstChannel];
            change +=
                    asBits
                            ? bits.changeBySending(state, channel, code[offset + 1])
                            : channel.change(before, sending(channel, before, code[offset + 1]));
        }
        return hasGhost
                ? change + ghosts.change(state[tables.ghostSlot()], row.events[transition])
                : change;
    }

    /// Returns the id of a channel's content after a transition has received a packet from it,
    /// or -1 if the content is unchanged.
    private int contentAfterDelivery(int[] state, Row row, int transition) {
        return row.consumed < 0
                ? row.code[row.start[transition] + Row.CHANNEL]
                : taking(tables.channelAt(row.channel), state[row.channel], row.consumed);
    }

    /// Fills in the state after a transition.
    void apply(int[] state, Row row, int transition, Arrival after) {
        boolean asBits = bits.isBits(state);
        after.from(state, asBits ? bits.slots() : tables.slots());
        int offset = row.start[transition];
        var code = row.code;
        if (code[offset + Row.HOST] >= 0) {
            after.write(row.host, code[offset + Row.HOST]);
        }
        int remainingContent = contentAfterDelivery(state, row, transition);
        if (remainingContent >= 0) {
            after.write(row.channel, remainingContent);
        }
        if (code[offset + Row.SHARED] >= 0) {
            after.write(row.other, code[offset + Row.SHARED]);
        }
        if (code[offset + Row.ENVIRONMENT] >= 0) {
            after.write(tables.environmentSlot(), code[offset + Row.ENVIRONMENT]);
        }
        int sends = code[offset + Row.SENDS];
        for (int i = 0, sendOffset = offset + Row.SENDS + 1; i < sends; i++, sendOffset += 2) {
            int slot = code[sendOffset];
            var channel = tables.channelAt(slot);
            if (!asBits) {
                after.write(slot, sending(channel, after.state()[slot], code[sendOffset + 1]));
            } else if (bits.send(after.state(), channel, code[sendOffset + 1])) {
                after.markChanged(slot);
            }
        }
        if (hasGhost) {
            after.write(
                    tables.ghostSlot(),
                    ghosts.after(state[tables.ghostSlot()], row.events[transition]));
        }
        after.by(row.events[transition]);
    }

    /// Fills in the state after a move.
    final void apply(int[] state, Moves moves, int move, Arrival after) {
        if (moves instanceof Bundle rows) {
            apply(state, rows.rowAt(move), rows.transition(move), after);
        } else {
            var direct = (DirectMoves) moves;
            after.from(state, tables.slots());
            for (int i = 0; i < direct.writes(move); i++) {
                after.write(direct.slot(move, i), direct.id(move, i));
            }
        }
    }

    final int taking(Channel channel, int content, int message) {
        int cached = channel.afterTaking(content, message);
        return cached != PairMap.ABSENT ? cached : computeTaking(channel, content, message);
    }

    private int computeTaking(Channel channel, int content, int message) {
        assert channel.content(content).contains(message) : "the message is not in flight";
        synchronized (tables) {
            int cached = channel.afterTaking(content, message);
            if (cached != PairMap.ABSENT) {
                return cached;
            }
            int id = channel.computeAfterTaking(content, message);
            tables.journal()
                    .record(EntryKind.TAKEN, channel.slot(), content, message, channel.word(id));
            return id;
        }
    }

    final int sending(Channel channel, int content, int bundle) {
        int cached = channel.afterSending(content, bundle);
        return cached != PairMap.ABSENT ? cached : computeSending(channel, content, bundle);
    }

    private int computeSending(Channel channel, int content, int bundle) {
        synchronized (tables) {
            int cached = channel.afterSending(content, bundle);
            if (cached != PairMap.ABSENT) {
                return cached;
            }
            int id = channel.computeAfterSending(content, bundle);
            tables.journal()
                    .record(EntryKind.SENT, channel.slot(), content, bundle, channel.word(id));
            return id;
        }
    }

    /// See [Tables#fingerprint].
    long fingerprint(int[] state) {
        long sum = 0;
        for (int host = 0; host < tables.hosts(); host++) {
            sum += tables.states(host).word(state[host]);
        }
        if (tables.hasShared()) {
            sum += tables.sharedValues().word(state[tables.sharedSlot()]);
        }
        if (tables.hasGhost()) {
            sum += ghosts.word(state[tables.ghostSlot()]);
        }
        if (tables.hasEnvironment()) {
            sum += tables.environments().word(state[tables.environmentSlot()]);
        }
        for (var channel : tables.channels()) {
            sum += channel.word(state[channel.slot()]);
        }
        return sum;
    }
}
