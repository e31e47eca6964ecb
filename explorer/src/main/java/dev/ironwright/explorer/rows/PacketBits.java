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
    static final int SLOT_BITS = Integer.SIZE - 1;

    private static final int MARKER = Integer.MAX_VALUE;

    private final Channels channels;
    private final PacketNumbers numbers;
    private final int firstChannelSlot;

    /// @param firstChannelSlot the first channel slot
    public PacketBits(Channels channels, int firstChannelSlot) {
        this.channels = channels;
        this.firstChannelSlot = firstChannelSlot;
        numbers = channels.numbers();
    }

    /// Returns true if a state is in bit form.
    public boolean isBits(int[] state) {
        return firstChannelSlot < state.length && state[firstChannelSlot] == MARKER;
    }

    /// Returns the number of slots that the bit form uses so far.
    public int slots() {
        return firstChannelSlot + 1 + 2 * numbers.words();
    }

    /// Returns the length of a vector with room for all bits.
    public int width() {
        return firstChannelSlot + 1 + 2 * numbers.maxWords();
    }

    private long word(int[] state, int index) {
        int offset = firstChannelSlot + 1 + 2 * index;
        return state[offset] | (long) state[offset + 1] << SLOT_BITS;
    }

    private void addBits(int[] state, int index, long bits) {
        int offset = firstChannelSlot + 1 + 2 * index;
        state[offset] |= (int) bits & Integer.MAX_VALUE;
        state[offset + 1] |= (int) (bits >>> SLOT_BITS);
    }

    /// Replaces the contents of a set by the packets in flight in a state of either form.
    public void load(int[] state, PacketSet into) {
        if (isBits(state)) {
            var words = into.overwrite(numbers.words());
            for (int i = 0; i < words.length; i++) {
                words[i] = word(state, i);
            }
        } else if (!update(state, into)) {
            var allChannels = channels.all();
            into.overwrite(numbers.words());
            into.clear();
            for (var channel : allChannels) {
                channel.masks().addAll(state[channel.slot()], into);
            }
            if (into.listed() == 0) {
                into.setContents(
                        Arrays.copyOfRange(
                                state, firstChannelSlot, firstChannelSlot + allChannels.length));
            }
        }
    }

    /// Updates a packet set incrementally, by reloading only the channels that differ from the
    /// previously loaded state. Returns false if a full reload is needed.
    private boolean update(int[] state, PacketSet into) {
        var allChannels = channels.all();
        var loadedContents = into.contents();
        if (loadedContents == null
                || loadedContents.length != allChannels.length
                || into.words() != numbers.words()) {
            return false;
        }
        for (int i = 0; i < loadedContents.length; i++) {
            int content = state[firstChannelSlot + i];
            if (content != loadedContents[i]) {
                if (!allChannels[i].masks().replace(loadedContents[i], content, into)) {
                    return false;
                }
                loadedContents[i] = content;
            }
        }
        return true;
    }

    /// Replaces the contents of a set by the packets that only `stateAfter` has. Both states
    /// must be in bit form.
    public void loadDifference(int[] stateAfter, int[] stateBefore, PacketSet into) {
        var words = into.overwrite(numbers.words());
        for (int i = 0; i < words.length; i++) {
            words[i] = word(stateAfter, i) & ~word(stateBefore, i);
        }
    }

    /// Converts a state to bit form in place.
    ///
    /// @param inFlight its packets, all of which must have bits
    public void toBits(int[] state, PacketSet inFlight) {
        Arrays.fill(state, firstChannelSlot, state.length, 0);
        state[firstChannelSlot] = MARKER;
        for (int i = 0; i < inFlight.words(); i++) {
            addBits(state, i, inFlight.word(i));
        }
    }

    /// Converts a state from bit form in place. Takes the lock on the tables.
    public void toIds(int[] state) {
        synchronized (channels.lock()) {
            var bits = state.clone();
            Arrays.fill(state, firstChannelSlot, state.length, 0);
            for (var channel : channels.all()) {
                var messages = ImmutableIntArray.builder();
                for (int message = 0; message < channel.sent(); message++) {
                    int number = channel.number(message);
                    if (number < PacketNumbers.BITS && has(bits, number)) {
                        messages.add(message);
                    }
                }
                state[channel.slot()] = channel.content(messages.build());
            }
        }
    }

    private boolean has(int[] state, int number) {
        return (word(state, number >>> 6) >>> number & 1) != 0;
    }

    /// Returns the fingerprint delta of sending a bundle in a state in bit form.
    public long changeBySending(int[] state, Channel channel, int bundle) {
        long addedTermSum = 0;
        boolean changes = false;
        for (int number : channel.numbersOfBundle(bundle)) {
            if (!has(state, number)) {
                addedTermSum += numbers.terms(number >>> 6)[number & 63];
                changes = true;
            }
        }
        return changes ? change(state, channel, addedTermSum) : 0;
    }

    /// Returns the fingerprint delta of sending the packet with this number in a state in bit form.
    public long changeBySending(int[] state, int number) {
        return has(state, number)
                ? 0
                : change(state, numbers.channel(number), numbers.terms(number >>> 6)[number & 63]);
    }

    /// Returns the amount by which a state's fingerprint changes when new packets are added to
    /// a channel.
    ///
    /// @param addedTermSum the sum of the new packets' hashes, as given by [Channel#term]
    private long change(int[] state, Channel channel, long addedTermSum) {
        long sum = 0;
        long anyPresent = 0;
        var masks = channel.everSentBits();
        for (int i = 0; i < masks.length; i += 2) {
            var terms = numbers.terms((int) masks[i]);
            long inFlightBits = word(state, (int) masks[i]) & masks[i + 1];
            anyPresent |= inFlightBits;
            for (long bits = inFlightBits; bits != 0; bits &= bits - 1) {
                sum += terms[Long.numberOfTrailingZeros(bits)];
            }
        }
        return channel.wordOfTerms(sum + addedTermSum)
                - (anyPresent == 0 ? 0 : channel.wordOfTerms(sum));
    }

    /// Sends a bundle in a state in bit form. Returns true if any of its packets is new.
    public boolean send(int[] state, Channel channel, int bundle) {
        boolean changes = false;
        for (int number : channel.numbersOfBundle(bundle)) {
            changes |= !has(state, number);
            addBits(state, number >>> 6, 1L << number);
        }
        return changes;
    }
}
