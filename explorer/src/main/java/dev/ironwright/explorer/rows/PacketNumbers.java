package dev.ironwright.explorer.rows;

import dev.ironwright.explorer.ids.GrowingArray;
import dev.ironwright.protocols.Packet;

import java.util.concurrent.atomic.AtomicReferenceArray;

/// Numbers the packets of all channels, for use in a [PacketSet]. Reads take no lock.
///
/// A packet's number is its bit position. Each word belongs to one destination, so the
/// packets that a host can receive usually fit in one or two words. When the words run out,
/// further packets get numbers from [#BITS] on, and sets list them individually.
public final class PacketNumbers {

    private static final int MAX_WORDS = 64;

    /// The smallest number of a packet that has no bit.
    public static final int BITS = Long.SIZE * MAX_WORDS;

    private final int bitsPerWord;
    private final int wordsPerHost;
    private final GrowingArray<Entry> entries = new GrowingArray<>();
    private final AtomicReferenceArray<GrowingArray<Entry>> entriesByWord =
            new AtomicReferenceArray<>(MAX_WORDS);
    private final GrowingArray<Entry> listedEntries = new GrowingArray<>();
    private final int[] lastWord;
    private final int[] hostWords;
    private final long[][] terms = new long[MAX_WORDS][];
    private final Channel[][] channels = new Channel[MAX_WORDS][];
    private volatile int wordCount;

    /// A numbered packet.
    ///
    /// @param channel the slot of its channel
    /// @param message the id of its message in the channel
    /// @param receivable whether some action of the destination receives it
    public record Entry(
            int number, Packet<?> packet, int channel, int message, boolean receivable) {}

    /// @param fewBits whether to run out of bits early, for tests
    PacketNumbers(int hosts, boolean fewBits) {
        bitsPerWord = fewBits ? 3 : 2 * PacketBits.SLOT_BITS;
        wordsPerHost = fewBits ? 2 : 8;
        lastWord = new int[hosts];
        hostWords = new int[hosts];
    }

    /// Numbers a new packet. The caller must hold the lock on the tables.
    Entry add(Channel channel, int message, Packet<?> packet, boolean receivable) {
        assert channel.holdsLock();
        int host = channel.to();
        boolean needsNewWord =
                hostWords[host] == 0 || entriesByWord.get(lastWord[host]).size() == bitsPerWord;
        if (needsNewWord && hostWords[host] < wordsPerHost && wordCount < MAX_WORDS) {
            hostWords[host]++;
            lastWord[host] = wordCount;
            int wordIndex = wordCount;
            entriesByWord.set(wordIndex, new GrowingArray<>());
            terms[wordIndex] = new long[Long.SIZE];
            channels[wordIndex] = new Channel[Long.SIZE];
            wordCount = wordIndex + 1;
            needsNewWord = false;
        }
        var into = needsNewWord ? listedEntries : entriesByWord.get(lastWord[host]);
        int number = (needsNewWord ? BITS : Long.SIZE * lastWord[host]) + into.size();
        var entry = new Entry(number, packet, channel.slot(), message, receivable);
        if (!needsNewWord) {
            terms[number >>> 6][number & 63] = channel.term(message);
            channels[number >>> 6][number & 63] = channel;
        }
        into.add(entry);
        entries.add(entry);
        return entry;
    }

    /// Returns the packet with this number.
    public Packet<?> packet(int number) {
        return (number < BITS
                        ? entriesByWord.get(number >>> 6).get(number & 63)
                        : listedEntries.get(number - BITS))
                .packet;
    }

    /// Returns the number of packets so far.
    public int size() {
        return entries.size();
    }

    /// Returns the number of words in use.
    int words() {
        return wordCount;
    }

    int maxWords() {
        return Math.min(MAX_WORDS, wordsPerHost * lastWord.length);
    }

    /// Returns the channel of a packet that has a bit.
    Channel channel(int number) {
        return channels[number >>> 6][number & 63];
    }

    /// Returns the [Channel#term] of each packet of a word.
    long[] terms(int wordIndex) {
        return terms[wordIndex];
    }

    /// Returns the packet that was discovered at this position.
    public Entry discovered(int position) {
        return entries.get(position);
    }

    /// Returns true if every packet so far has a bit.
    public boolean allHaveBits() {
        return listedEntries.size() == 0;
    }
}
