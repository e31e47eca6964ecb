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
    private Word[] words = {};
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
                var word = word(entry.number() >>> 6, tables.channelAt(entry.channel()).to());
                word.receivable |= 1L << entry.number();
                word.packets[entry.number() & 63] =
                        (long) entry.channel() << Integer.SIZE | entry.message();
            }
        }
    }

    private Word word(int index, int host) {
        for (var word : words) {
            if (word.index == index) {
                return word;
            }
        }
        words = ObjectArrays.concat(words, new Word(index, host));
        return words[words.length - 1];
    }

    /// Adds the deliveries of a state, and counts the visits to their rows.
    void add(int[] state, PacketSet inFlight, EnabledMoves into) {
        count = 0;
        for (var word : words) {
            long inFlightBits = inFlight.word(word.index) & word.receivable;
            if (inFlightBits == 0) {
                continue;
            }
            int hostState = state[word.host];
            int offset = STRIDE * hostState;
            if (offset >= word.byState.length
                    || (inFlightBits & ~word.byState[offset + TRIED]) != 0) {
                learn(word, hostState, inFlightBits);
            }
            var masks = word.byState;
            long carry = inFlightBits;
            for (int i = COUNTERS; i < STRIDE; i++) {
                long before = masks[offset + i];
                masks[offset + i] = before ^ carry;
                carry &= before;
            }
            if (carry != 0) {
                countVisits(word, hostState, carry, 1L << STRIDE - COUNTERS);
            }
            for (long bits = inFlightBits & masks[offset + ENABLED]; bits != 0; bits &= bits - 1) {
                int bit = Long.numberOfTrailingZeros(bits);
                insert(word.packets[bit], word.rows.bundle(entry(word, hostState, bit)));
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

    private void learn(Word word, int hostState, long inFlightBits) {
        int offset = STRIDE * hostState;
        if (offset >= word.byState.length) {
            word.byState =
                    Arrays.copyOf(word.byState, Math.max(2 * word.byState.length, offset + STRIDE));
        }
        for (long bits = inFlightBits & ~word.byState[offset + TRIED];
                bits != 0;
                bits &= bits - 1) {
            if (entry(word, hostState, Long.numberOfTrailingZeros(bits)) > 0) {
                word.byState[offset + ENABLED] |= Long.lowestOneBit(bits);
            }
        }
        word.byState[offset + TRIED] |= inFlightBits;
    }

    /// Returns the cache entry for delivering a packet to a host in the given state, creating
    /// the entry if necessary. The packet is identified by its bit in `word`.
    private int entry(Word word, int hostState, int bit) {
        int entry = word.rows.get(hostState, bit);
        return entry == RowCache.ABSENT ? newEntry(word, hostState, bit) : entry;
    }

    private int newEntry(Word word, int hostState, int bit) {
        long packet = word.packets[bit];
        var row =
                Objects.requireNonNull(rowsByChannel.get((int) (packet >>> Integer.SIZE)))
                        .row(hostState, (int) packet);
        row.meet();
        return word.rows.put(hostState, bit, row);
    }

    private void countVisits(Word word, int hostState, long packets, long visitCount) {
        for (long bits = packets; bits != 0; bits &= bits - 1) {
            rowCounts.visit(
                    word.rows.rowId(entry(word, hostState, Long.numberOfTrailingZeros(bits))),
                    visitCount);
        }
    }

    private void flush() {
        for (var word : words) {
            for (int offset = 0; offset < word.byState.length; offset += STRIDE) {
                for (int i = COUNTERS; i < STRIDE; i++) {
                    countVisits(
                            word, offset / STRIDE, word.byState[offset + i], 1L << i - COUNTERS);
                    word.byState[offset + i] = 0;
                }
            }
        }
    }
}
