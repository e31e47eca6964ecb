package dev.ironwright.explorer.search;

import com.google.common.collect.ObjectArrays;

import dev.ironwright.explorer.rows.Bundle;
import dev.ironwright.explorer.rows.PacketNumbers;
import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// Finds the deliveries of a state on the duplicating network, from its packets as bits.
///
/// Each host state has a mask of the packets that have been tried in it, and one of those that
/// enable a transition. The enabled deliveries are then one `and` for each word of packets. An
/// instance belongs to one worker, and requires that all packets have bits.
final class DeliveryMasks {

    // The words for one host state. The rest are counters of the visits to each packet's row,
    // sliced by bit so that all packets are counted at once.
    private static final int TRIED = 0;
    private static final int ENABLED = 1;
    private static final int COUNTERS = 2;
    private static final int STRIDE = 8;

    private final Tables tables;
    private final RowCounts rowCounts;
    private final Map<Integer, StepInput.PacketRows> rowsByChannel = new HashMap<>();
    private Word[] packetWords = {};
    private int knownPackets;

    // The enabled deliveries of the current state, sorted by channel and message.
    private long[] order = new long[16];
    private Bundle[] foundBundles = new Bundle[16];
    private int count;

    /// Up to 64 packets with the same destination.
    private static final class Word {
        final int index;
        final int host;

        /// The channel slot and message id of each bit.
        final long[] packets = new long[Long.SIZE];

        final RowCache rows = new RowCache();
        long receivable;
        long[] byState = {};

        Word(int index, int host) {
            this.index = index;
            this.host = host;
        }
    }

    DeliveryMasks(Tables tables, RowCounts rowCounts) {
        this.tables = tables;
        this.rowCounts = rowCounts;
        rowCounts.onFlush(this::flush);
    }

    /// Registers the rows of a channel.
    void register(StepInput.Delivery delivery) {
        rowsByChannel.put(delivery.channel().slot(), delivery.rows());
    }

    /// Learns the packets that were discovered since the last call.
    void refresh() {
        var numbers = tables.packetNumbers();
        for (; knownPackets < numbers.size(); knownPackets++) {
            var entry = numbers.discovered(knownPackets);
            if (entry.receivable() && entry.number() < PacketNumbers.BITS) {
                var packetWord = word(entry.number() >>> 6, tables.channelAt(entry.channel()).to());
                packetWord.receivable |= 1L << entry.number();
                packetWord.packets[entry.number() & 63] =
                        (long) entry.channel() << Integer.SIZE | entry.message();
            }
        }
    }

    private Word word(int index, int host) {
        for (var packetWord : packetWords) {
            if (packetWord.index == index) {
                return packetWord;
            }
        }
        packetWords = ObjectArrays.concat(packetWords, new Word(index, host));
        return packetWords[packetWords.length - 1];
    }

    /// Adds the deliveries of a state, and counts the visits to their rows.
    void add(int[] state, PacketSet inFlight, EnabledMoves into) {
        count = 0;
        for (var packetWord : packetWords) {
            long inFlightBits = inFlight.word(packetWord.index) & packetWord.receivable;
            if (inFlightBits == 0) {
                continue;
            }
            int hostState = state[packetWord.host];
            int offset = STRIDE * hostState;
            if (offset >= packetWord.byState.length
                    || (inFlightBits & ~packetWord.byState[offset + TRIED]) != 0) {
                learn(packetWord, hostState, inFlightBits);
            }
            var masks = packetWord.byState;
            long carry = inFlightBits;
            for (int i = COUNTERS; i < STRIDE; i++) {
                long before = masks[offset + i];
                masks[offset + i] = before ^ carry;
                carry &= before;
            }
            if (carry != 0) {
                countVisits(packetWord, hostState, carry, 1L << STRIDE - COUNTERS);
            }
            for (long bits = inFlightBits & masks[offset + ENABLED]; bits != 0; bits &= bits - 1) {
                int bit = Long.numberOfTrailingZeros(bits);
                insert(
                        packetWord.packets[bit],
                        packetWord.rows.bundle(entry(packetWord, hostState, bit)));
            }
        }
        for (int i = 0; i < count; i++) {
            into.add(foundBundles[i]);
        }
    }

    private void insert(long packet, Bundle bundle) {
        if (count == order.length) {
            order = Arrays.copyOf(order, 2 * count);
            foundBundles = Arrays.copyOf(foundBundles, 2 * count);
        }
        int offset = count++;
        for (; offset > 0 && order[offset - 1] > packet; offset--) {
            order[offset] = order[offset - 1];
            foundBundles[offset] = foundBundles[offset - 1];
        }
        order[offset] = packet;
        foundBundles[offset] = bundle;
    }

    private void learn(Word packetWord, int hostState, long inFlightBits) {
        int offset = STRIDE * hostState;
        if (offset >= packetWord.byState.length) {
            packetWord.byState =
                    Arrays.copyOf(
                            packetWord.byState,
                            Math.max(2 * packetWord.byState.length, offset + STRIDE));
        }
        for (long bits = inFlightBits & ~packetWord.byState[offset + TRIED];
                bits != 0;
                bits &= bits - 1) {
            if (entry(packetWord, hostState, Long.numberOfTrailingZeros(bits)) > 0) {
                packetWord.byState[offset + ENABLED] |= Long.lowestOneBit(bits);
            }
        }
        packetWord.byState[offset + TRIED] |= inFlightBits;
    }

    /// Returns the cache entry for delivering a packet to a host in the given state, creating
    /// the entry if necessary. The packet is identified by its bit in `packetWord`.
    private int entry(Word packetWord, int hostState, int bit) {
        int entry = packetWord.rows.get(hostState, bit);
        return entry == RowCache.ABSENT ? newEntry(packetWord, hostState, bit) : entry;
    }

    private int newEntry(Word packetWord, int hostState, int bit) {
        long packet = packetWord.packets[bit];
        var row =
                Objects.requireNonNull(rowsByChannel.get((int) (packet >>> Integer.SIZE)))
                        .row(hostState, (int) packet);
        row.meet();
        return packetWord.rows.put(hostState, bit, row);
    }

    private void countVisits(Word packetWord, int hostState, long packets, long visitCount) {
        for (long bits = packets; bits != 0; bits &= bits - 1) {
            rowCounts.visit(
                    packetWord.rows.rowId(
                            entry(packetWord, hostState, Long.numberOfTrailingZeros(bits))),
                    visitCount);
        }
    }

    private void flush() {
        for (var packetWord : packetWords) {
            for (int offset = 0; offset < packetWord.byState.length; offset += STRIDE) {
                for (int i = COUNTERS; i < STRIDE; i++) {
                    countVisits(
                            packetWord,
                            offset / STRIDE,
                            packetWord.byState[offset + i],
                            1L << i - COUNTERS);
                    packetWord.byState[offset + i] = 0;
                }
            }
        }
    }
}
