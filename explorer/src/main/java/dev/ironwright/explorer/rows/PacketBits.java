package dev.ironwright.explorer.rows;

import com.google.common.primitives.ImmutableIntArray;

import java.util.Arrays;

/// The *bit form* of a state vector on the duplicating network, which holds one bit for each
/// packet instead of an id for each channel's content. No content is interned while a search
/// stays in this form, and both forms of a state have the same fingerprint.
///
/// The first channel slot holds a marker. It is followed by two slots for each word of a
/// [PacketSet].
public final class PacketBits {

    /// The bits of a word that a slot holds. Slots cannot be negative.
    static final int BITS_PER_SLOT = Integer.SIZE - 1;

    private static final int BITSET_FORM_MARKER = Integer.MAX_VALUE;

    private final Channels channels;
    private final PacketNumbers packetNumbering;
    private final int firstChannelSlot;

    /// @param firstChannelSlot the first channel slot
    public PacketBits(Channels channels, int firstChannelSlot) {
        this.channels = channels;
        this.firstChannelSlot = firstChannelSlot;
        packetNumbering = channels.numbers();
    }

    /// Returns true if a state is in bit form.
    public boolean isBits(int[] state) {
        return firstChannelSlot < state.length && state[firstChannelSlot] == BITSET_FORM_MARKER;
    }

    /// Returns the number of slots that the bit form uses so far.
    public int slots() {
        return firstChannelSlot + 1 + 2 * packetNumbering.bitsetWordCount();
    }

    /// Returns the length of a vector with room for all bits.
    public int width() {
        return firstChannelSlot + 1 + 2 * packetNumbering.maxBitsetWords();
    }

    private long bitsetWordAt(int[] state, int wordIndex) {
        int slotOffset = firstChannelSlot + 1 + 2 * wordIndex;
        return state[slotOffset] | (long) state[slotOffset + 1] << BITS_PER_SLOT;
    }

    private void addBits(int[] state, int wordIndex, long packetMask) {
        int slotOffset = firstChannelSlot + 1 + 2 * wordIndex;
        state[slotOffset] |= (int) packetMask & Integer.MAX_VALUE;
        state[slotOffset + 1] |= (int) (packetMask >>> BITS_PER_SLOT);
    }

    /// Replaces the contents of a set by the packets in flight in a state of either form.
    public void load(int[] state, PacketSet targetSet) {
        if (isBits(state)) {
            var bitsetWords = targetSet.resetForOverwrite(packetNumbering.bitsetWordCount());
            for (int i = 0; i < bitsetWords.length; i++) {
                bitsetWords[i] = bitsetWordAt(state, i);
            }
        } else if (!tryUpdateIncrementally(state, targetSet)) {
            var allChannels = channels.all();
            targetSet.resetForOverwrite(packetNumbering.bitsetWordCount());
            targetSet.clear();
            for (var channel : allChannels) {
                channel.contentMasks().addPacketsOfContent(state[channel.slot()], targetSet);
            }
            if (targetSet.listed() == 0) {
                targetSet.setContentIds(
                        Arrays.copyOfRange(
                                state, firstChannelSlot, firstChannelSlot + allChannels.length));
            }
        }
    }

    /// Updates `targetSet` to hold the packets in flight in `state`, reloading only the
    /// channels that changed since the set was last loaded. Returns true on success, and false
    /// if the caller must reload the whole set.
    private boolean tryUpdateIncrementally(int[] state, PacketSet targetSet) {
        var allChannels = channels.all();
        var loadedContentIds = targetSet.contentIdByChannel();
        if (loadedContentIds == null
                || loadedContentIds.length != allChannels.length
                || targetSet.words() != packetNumbering.bitsetWordCount()) {
            return false;
        }
        for (int i = 0; i < loadedContentIds.length; i++) {
            int contentId = state[firstChannelSlot + i];
            if (contentId != loadedContentIds[i]) {
                if (!allChannels[i]
                        .contentMasks()
                        .tryReplaceContent(loadedContentIds[i], contentId, targetSet)) {
                    return false;
                }
                loadedContentIds[i] = contentId;
            }
        }
        return true;
    }

    /// Replaces the contents of a set by the packets that only `stateAfter` has. Both states
    /// must be in bit form.
    public void loadDifference(int[] stateAfter, int[] stateBefore, PacketSet targetSet) {
        var bitsetWords = targetSet.resetForOverwrite(packetNumbering.bitsetWordCount());
        for (int i = 0; i < bitsetWords.length; i++) {
            bitsetWords[i] = bitsetWordAt(stateAfter, i) & ~bitsetWordAt(stateBefore, i);
        }
    }

    /// Converts a state to bit form in place.
    ///
    /// @param packetsInFlight its packets, all of which must have bits
    public void toBits(int[] state, PacketSet packetsInFlight) {
        Arrays.fill(state, firstChannelSlot, state.length, 0);
        state[firstChannelSlot] = BITSET_FORM_MARKER;
        for (int i = 0; i < packetsInFlight.words(); i++) {
            addBits(state, i, packetsInFlight.word(i));
        }
    }

    /// Converts a state from bit form in place. Takes the lock on the tables.
    public void toIds(int[] state) {
        synchronized (channels.tablesLock()) {
            var bitsetState = state.clone();
            Arrays.fill(state, firstChannelSlot, state.length, 0);
            for (var channel : channels.all()) {
                var messageIds = ImmutableIntArray.builder();
                for (int messageId = 0; messageId < channel.sent(); messageId++) {
                    int packetNumber = channel.packetNumberOf(messageId);
                    if (packetNumber < PacketNumbers.BITS
                            && containsPacket(bitsetState, packetNumber)) {
                        messageIds.add(messageId);
                    }
                }
                state[channel.slot()] = channel.internContent(messageIds.build());
            }
        }
    }

    private boolean containsPacket(int[] state, int packetNumber) {
        return (bitsetWordAt(state, packetNumber >>> 6) >>> packetNumber & 1) != 0;
    }

    /// Returns the fingerprint delta of sending a bundle in a state in bit form.
    public long changeBySending(int[] state, Channel channel, int messageListId) {
        long addedPacketHashSum = 0;
        boolean addsNewPacket = false;
        for (int packetNumber : channel.packetNumbersOf(messageListId)) {
            if (!containsPacket(state, packetNumber)) {
                addedPacketHashSum +=
                        packetNumbering.packetHashesOfWord(packetNumber >>> 6)[packetNumber & 63];
                addsNewPacket = true;
            }
        }
        return addsNewPacket ? fingerprintDelta(state, channel, addedPacketHashSum) : 0;
    }

    /// Returns the fingerprint delta of sending the packet with this number in a state in bit form.
    public long changeBySending(int[] state, int packetNumber) {
        return containsPacket(state, packetNumber)
                ? 0
                : fingerprintDelta(
                        state,
                        packetNumbering.channelOfPacket(packetNumber),
                        packetNumbering.packetHashesOfWord(packetNumber >>> 6)[packetNumber & 63]);
    }

    /// Returns the amount by which a state's fingerprint changes when new packets are added to
    /// a channel.
    ///
    /// @param addedPacketHashSum the sum of the new packets' hashes, as given by
    ///     [Channel#hashContributionOf]
    private long fingerprintDelta(int[] state, Channel channel, long addedPacketHashSum) {
        long inFlightHashSum = 0;
        long combinedInFlightBits = 0;
        var sentPacketMasks = channel.sentPacketMasks();
        for (int i = 0; i < sentPacketMasks.length; i += 2) {
            var packetHashes = packetNumbering.packetHashesOfWord((int) sentPacketMasks[i]);
            long inFlightBits =
                    bitsetWordAt(state, (int) sentPacketMasks[i]) & sentPacketMasks[i + 1];
            combinedInFlightBits |= inFlightBits;
            for (long remainingBits = inFlightBits;
                    remainingBits != 0;
                    remainingBits &= remainingBits - 1) {
                inFlightHashSum += packetHashes[Long.numberOfTrailingZeros(remainingBits)];
            }
        }
        return channel.hashFromContributions(inFlightHashSum + addedPacketHashSum)
                - (combinedInFlightBits == 0 ? 0 : channel.hashFromContributions(inFlightHashSum));
    }

    /// Sends a bundle in a state in bit form. Returns true if any of its packets is new.
    public boolean send(int[] state, Channel channel, int messageListId) {
        boolean addsNewPacket = false;
        for (int packetNumber : channel.packetNumbersOf(messageListId)) {
            addsNewPacket |= !containsPacket(state, packetNumber);
            addBits(state, packetNumber >>> 6, 1L << packetNumber);
        }
        return addsNewPacket;
    }
}
