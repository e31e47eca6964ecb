package dev.ironwright.explorer.rows;

import dev.ironwright.explorer.ids.AppendOnlyArray;
import dev.ironwright.protocols.Packet;

import java.util.concurrent.atomic.AtomicReferenceArray;

/// Numbers the packets of all channels, for use in a [PacketSet]. Reads take no lock.
///
/// A packet's number is its bit position. Each word belongs to one destination, so the
/// packets that a host can receive usually fit in one or two words. When the words run out,
/// further packets get numbers from [#BITS] on, and sets list them individually.
public final class PacketNumbers {

    private static final int MAX_BITSET_WORDS = 64;

    /// The smallest number of a packet that has no bit.
    public static final int BITS = Long.SIZE * MAX_BITSET_WORDS;

    private final int bitsPerWord;
    private final int wordsPerHost;
    private final AppendOnlyArray<Entry> packetsInDiscoveryOrder = new AppendOnlyArray<>();
    private final AtomicReferenceArray<AppendOnlyArray<Entry>> packetsByBitsetWord =
            new AtomicReferenceArray<>(MAX_BITSET_WORDS);
    private final AppendOnlyArray<Entry> overflowPackets = new AppendOnlyArray<>();
    private final int[] lastWordIndexByHost;
    private final int[] wordCountByHost;
    private final long[][] packetHashesByWord = new long[MAX_BITSET_WORDS][];
    private final Channel[][] channelsByWord = new Channel[MAX_BITSET_WORDS][];
    private volatile int bitsetWordCount;

    /// A numbered packet.
    ///
    /// @param channel the slot of its channel
    /// @param message the id of its message in the channel
    /// @param receivable whether some action of the destination receives it
    public record Entry(
            int number, Packet<?> packet, int channel, int message, boolean receivable) {}

    /// @param limitsPacketBitsForTests whether to run out of bits early, for tests
    PacketNumbers(int hostCount, boolean limitsPacketBitsForTests) {
        bitsPerWord = limitsPacketBitsForTests ? 3 : 2 * PacketBits.BITS_PER_SLOT;
        wordsPerHost = limitsPacketBitsForTests ? 2 : 8;
        lastWordIndexByHost = new int[hostCount];
        wordCountByHost = new int[hostCount];
    }

    /// Numbers a new packet. The caller must hold the lock on the tables.
    Entry registerPacket(Channel channel, int messageId, Packet<?> packet, boolean isReceivable) {
        assert channel.holdsTablesLock();
        int receiverIndex = channel.to();
        boolean needsNewWord =
                wordCountByHost[receiverIndex] == 0
                        || packetsByBitsetWord.get(lastWordIndexByHost[receiverIndex]).size()
                                == bitsPerWord;
        if (needsNewWord
                && wordCountByHost[receiverIndex] < wordsPerHost
                && bitsetWordCount < MAX_BITSET_WORDS) {
            wordCountByHost[receiverIndex]++;
            lastWordIndexByHost[receiverIndex] = bitsetWordCount;
            int wordIndex = bitsetWordCount;
            packetsByBitsetWord.set(wordIndex, new AppendOnlyArray<>());
            packetHashesByWord[wordIndex] = new long[Long.SIZE];
            channelsByWord[wordIndex] = new Channel[Long.SIZE];
            bitsetWordCount = wordIndex + 1;
            needsNewWord = false;
        }
        var targetEntries =
                needsNewWord
                        ? overflowPackets
                        : packetsByBitsetWord.get(lastWordIndexByHost[receiverIndex]);
        int packetNumber =
                (needsNewWord ? BITS : Long.SIZE * lastWordIndexByHost[receiverIndex])
                        + targetEntries.size();
        var numberedPacket =
                new Entry(packetNumber, packet, channel.slot(), messageId, isReceivable);
        if (!needsNewWord) {
            packetHashesByWord[packetNumber >>> 6][packetNumber & 63] =
                    channel.hashContributionOf(messageId);
            channelsByWord[packetNumber >>> 6][packetNumber & 63] = channel;
        }
        targetEntries.add(numberedPacket);
        packetsInDiscoveryOrder.add(numberedPacket);
        return numberedPacket;
    }

    /// Returns the packet with this number.
    public Packet<?> packet(int packetNumber) {
        return (packetNumber < BITS
                        ? packetsByBitsetWord.get(packetNumber >>> 6).get(packetNumber & 63)
                        : overflowPackets.get(packetNumber - BITS))
                .packet;
    }

    /// Returns the number of packets so far.
    public int size() {
        return packetsInDiscoveryOrder.size();
    }

    /// Returns the number of words in use.
    int bitsetWordCount() {
        return bitsetWordCount;
    }

    int maxBitsetWords() {
        return Math.min(MAX_BITSET_WORDS, wordsPerHost * lastWordIndexByHost.length);
    }

    /// Returns the channel of a packet that has a bit.
    Channel channelOfPacket(int packetNumber) {
        return channelsByWord[packetNumber >>> 6][packetNumber & 63];
    }

    /// Returns the [Channel#hashContributionOf] of each packet of a word.
    long[] packetHashesOfWord(int wordIndex) {
        return packetHashesByWord[wordIndex];
    }

    /// Returns the packet that was discovered at this position.
    public Entry discovered(int discoveryIndex) {
        return packetsInDiscoveryOrder.get(discoveryIndex);
    }

    /// Returns true if every packet so far has a bit.
    public boolean allHaveBits() {
        return overflowPackets.size() == 0;
    }
}
