package dev.ironwright.explorer.search;

import dev.ironwright.explorer.rows.PacketNumbers;
import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.rows.StepInput;
import dev.ironwright.explorer.tables.Tables;

import java.util.Arrays;

/// Identifies the inbox of one action on the duplicating network by the bits of the packets that
/// it reads, which is faster than finding the inbox's id. An instance belongs to one worker.
final class InboxMask {

    private static final int MAX_BITS = 16;

    private final Tables tables;
    private final int host;
    private final StepInput.Inboxes inboxes;
    private int[] wordIndexes = {};
    private long[] masks = {};
    private int onlyWord = -1;
    private long onlyMask;
    private int bits;
    private int knownPackets;

    InboxMask(Tables tables, int host, StepInput.Inboxes inboxes) {
        this.tables = tables;
        this.host = host;
        this.inboxes = inboxes;
    }

    /// Learns the packets that were discovered since the last call. Returns true if earlier keys
    /// have become invalid.
    boolean refresh() {
        int before = bits;
        var numbers = tables.packetNumbers();
        for (; bits <= MAX_BITS && knownPackets < numbers.size(); knownPackets++) {
            var entry = numbers.discovered(knownPackets);
            if (tables.channelAt(entry.channel()).to() == host
                    && inboxes.mayRead(entry.packet().message())) {
                add(entry.number());
            }
        }
        onlyWord = wordIndexes.length == 1 ? wordIndexes[0] : -1;
        onlyMask = wordIndexes.length == 1 ? masks[0] : 0;
        return bits != before;
    }

    private void add(int number) {
        if (number >= PacketNumbers.BITS) {
            bits = MAX_BITS + 1;
            return;
        }
        if (wordIndexes.length == 0 || wordIndexes[wordIndexes.length - 1] != number >>> 6) {
            wordIndexes = Arrays.copyOf(wordIndexes, wordIndexes.length + 1);
            masks = Arrays.copyOf(masks, wordIndexes.length);
            wordIndexes[wordIndexes.length - 1] = number >>> 6;
        }
        masks[masks.length - 1] |= 1L << number;
        bits++;
    }

    /// Returns true if the action reads too many packets for a key.
    boolean isTooWide() {
        return bits > MAX_BITS;
    }

    /// Returns a key that determines the inbox.
    int key(PacketSet inFlight) {
        if (onlyWord >= 0) {
            return (int) Long.compress(inFlight.word(onlyWord), onlyMask);
        }
        long key = 0;
        for (int i = 0; i < wordIndexes.length; i++) {
            key =
                    key << Long.bitCount(masks[i])
                            | Long.compress(inFlight.word(wordIndexes[i]), masks[i]);
        }
        return (int) key;
    }
}
