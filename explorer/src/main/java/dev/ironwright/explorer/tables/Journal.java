package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.environment.ActionTicks;
import dev.ironwright.explorer.rows.LocalCell;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Logs every computation that assigns value ids, so that a resumed search can rebuild
/// identical transition tables.
///
/// Ids depend on evaluation order, so replaying the log reproduces them. Each entry includes
/// hashes of its results, which detect changes to the model. The public methods take the lock
/// on the tables, and all others require it.
public final class Journal {

    /// The kinds of computation recorded in the checkpoint journal. Ordinals are stored on
    /// disk, so add new kinds at the end.
    enum EntryKind {
        /// The initial states.
        INITIAL,
        /// The row of a host's state.
        OWN,
        /// The row of a channel's content and the receiver's state.
        CHANNEL,
        /// The row of an inbox and the reader's state.
        INBOX,
        /// The row of a host's state and the shared variables.
        SHARING,
        /// The row of the shared variables alone.
        ALONE,
        /// A channel's content after a bundle was sent.
        SENT,
        /// The ghost variables after an event.
        GHOST,
        /// The filtered view of a channel's content.
        SEEN,
        /// An inbox extended by the view of one more channel.
        FOLDED,
        /// The image of a slot under a renaming.
        IMAGE_SLOT,
        /// The image of an id under a renaming.
        IMAGE,
        /// The image of a message under a renaming.
        IMAGE_MESSAGE,
        /// A symmetry check of the reached cells.
        SYMMETRY_CHECK,
        /// The row of the states of two hosts that act together.
        PAIR,
        /// The row of the environment alone: restarts, partitions, resets and ticks.
        ENVIRONMENT,
        /// The row of a host's crash.
        CRASH,
        /// The row of the drops and duplications in a channel.
        CHANNEL_FAULTS,
        /// The id of a sequence of host states, extended by one host.
        HOST_STATES,
        /// The row of the shared variables and the states of all hosts of a role.
        HOSTS,
        /// The row of one packet and the receiver's state.
        PACKET,
        /// A channel's content after a packet was received.
        TAKEN,
        /// The key of a host's state and the shared variables; see [ReceiverKeys].
        RECEIVER_KEY
    }

    /// One journaled computation, with its arguments and result hashes.
    ///
    /// @param resultHashes a hash for each action evaluated, then one for the overall result
    /// @param clockTick the clock value that the actions read, or [ActionTicks#ANY_TICK]
    record Entry(
            EntryKind entryKind,
            int clockTick,
            int firstArgument,
            int secondArgument,
            int thirdArgument,
            ImmutableLongArray resultHashes) {

        /// Returns the encoded length in words.
        int lengthInWords() {
            return (clockTick == ActionTicks.ANY_TICK ? 2 : 3) + resultHashes.length();
        }

        /// Returns this entry without the evaluations of disabled actions, which assign no ids.
        Entry withoutDisabledActions() {
            int actionCount = resultHashes.length() - 1;
            var hashes = ImmutableLongArray.builder();
            hashes.addAll(
                    resultHashes.stream().limit(actionCount).filter(hash -> hash != DISABLED_HASH));
            // The overall result of a symmetry check is only its number of evaluations.
            hashes.add(entryKind == EntryKind.SYMMETRY_CHECK ? 0 : resultHashes.get(actionCount));
            return new Entry(
                    entryKind,
                    clockTick,
                    firstArgument,
                    secondArgument,
                    thirdArgument,
                    hashes.build());
        }
    }

    /// Appends journal entries for the actions that read one particular clock value.
    @FunctionalInterface
    interface Recorder {
        void record(
                EntryKind entryKind,
                int firstArgument,
                int secondArgument,
                int thirdArgument,
                long resultHash);
    }

    /// The result hash of an action without outcomes.
    static final long DISABLED_HASH = 0;

    /// Marks an entry that ends with an extra word, its tick.
    private static final long HAS_TICK_FLAG = Long.MIN_VALUE;

    private static final EntryKind[] ENTRY_KINDS = EntryKind.values();
    private static final int KIND_SHIFT = 56;
    private static final int HASH_COUNT_SHIFT = 32;
    private static final int HASH_COUNT_MASK = (1 << 24) - 1;

    private final Object tablesLock;
    private long[] encodedEntries = new long[1 << 10];
    private int usedWordCount;
    private final List<LocalCell> lastActionResults = new ArrayList<>();
    private long[] pendingHashes = new long[16];
    private int pendingHashCount;
    private final List<Images> permutations = new ArrayList<>();
    private Runnable symmetryCheck = () -> {};
    private boolean isRecording;
    private boolean isInNestedComputation;

    /// @param tablesLock the lock on the tables
    Journal(Object tablesLock) {
        this.tablesLock = tablesLock;
    }

    /// Starts recording.
    public void begin() {
        synchronized (tablesLock) {
            isRecording = true;
        }
    }

    boolean isRecording() {
        return isRecording;
    }

    /// Registers a permutation, and returns its index for journal entries.
    int registerPermutation(Images permutation) {
        assert Thread.holdsLock(tablesLock);
        permutations.add(permutation);
        return permutations.size() - 1;
    }

    Images permutationAt(int index) {
        return permutations.get(index);
    }

    /// Sets the symmetry check to run on replay.
    void setSymmetryCheck(Runnable checkTask) {
        assert Thread.holdsLock(tablesLock);
        symmetryCheck = checkTask;
    }

    void runSymmetryCheck() {
        symmetryCheck.run();
    }

    /// Records a computation as one entry. Nested computations are omitted, because replay
    /// repeats them in the same order.
    void recordAsSingleEntry(EntryKind entryKind, Runnable computation) {
        assert Thread.holdsLock(tablesLock);
        isInNestedComputation = true;
        try {
            computation.run();
        } finally {
            isInNestedComputation = false;
        }
        record(entryKind, 0, 0, 0, pendingHashCount);
    }

    /// Adds a cell's result hash to the next entry.
    void addActionResult(LocalCell actionResult, long outcomeHash) {
        assert !actionResult.moves().isEmpty() || outcomeHash == DISABLED_HASH;
        assert Thread.holdsLock(tablesLock);
        if (isRecording) {
            if (pendingHashCount == 0) {
                lastActionResults.clear();
            }
            lastActionResults.add(actionResult);
            addResultHash(outcomeHash);
        }
    }

    /// Discards the pending result hashes, which an earlier entry already contains.
    void discardPendingHashes() {
        assert Thread.holdsLock(tablesLock);
        pendingHashCount = 0;
    }

    /// Returns the cells of the most recent entry.
    List<LocalCell> lastActionResults() {
        return lastActionResults;
    }

    private void addResultHash(long resultHash) {
        if (pendingHashCount == pendingHashes.length) {
            pendingHashes = Arrays.copyOf(pendingHashes, 2 * pendingHashCount);
        }
        pendingHashes[pendingHashCount++] = resultHash;
    }

    /// Appends an entry. `firstArgument`, `secondArgument` and `thirdArgument` are its
    /// arguments, such as a host index.
    ///
    /// @param resultHash a hash of the result
    void record(
            EntryKind entryKind,
            int firstArgument,
            int secondArgument,
            int thirdArgument,
            long resultHash) {
        appendEntry(
                entryKind,
                ActionTicks.ANY_TICK,
                firstArgument,
                secondArgument,
                thirdArgument,
                resultHash);
    }

    /// Returns a recorder for the actions that read this clock value.
    Recorder recorderForTick(int clockTick) {
        return (entryKind, firstArgument, secondArgument, thirdArgument, resultHash) ->
                appendEntry(
                        entryKind,
                        clockTick,
                        firstArgument,
                        secondArgument,
                        thirdArgument,
                        resultHash);
    }

    @SuppressWarnings("EnumOrdinal") // the order of the constants is part of the format
    private void appendEntry(
            EntryKind entryKind,
            int clockTick,
            int firstArgument,
            int secondArgument,
            int thirdArgument,
            long resultHash) {
        assert Thread.holdsLock(tablesLock);
        if (!isRecording || isInNestedComputation) {
            return;
        }
        if (pendingHashCount == 0) {
            lastActionResults.clear();
        }
        addResultHash(resultHash);
        ensureCapacity(3 + pendingHashCount);
        encodedEntries[usedWordCount++] =
                (clockTick == ActionTicks.ANY_TICK ? 0 : HAS_TICK_FLAG)
                        | (long) entryKind.ordinal() << KIND_SHIFT
                        | (long) pendingHashCount << HASH_COUNT_SHIFT
                        | firstArgument & 0xFFFFFFFFL;
        encodedEntries[usedWordCount++] =
                (long) secondArgument << Integer.SIZE | thirdArgument & 0xFFFFFFFFL;
        System.arraycopy(pendingHashes, 0, encodedEntries, usedWordCount, pendingHashCount);
        usedWordCount += pendingHashCount;
        if (clockTick != ActionTicks.ANY_TICK) {
            encodedEntries[usedWordCount++] = clockTick;
        }
        pendingHashCount = 0;
    }

    private void ensureCapacity(int extraWords) {
        if (usedWordCount + extraWords > encodedEntries.length) {
            encodedEntries =
                    Arrays.copyOf(
                            encodedEntries,
                            Math.max(2 * encodedEntries.length, usedWordCount + extraWords));
        }
    }

    /// Removes and returns the entries recorded since the last call.
    public ImmutableLongArray drain() {
        synchronized (tablesLock) {
            var drainedEntries =
                    ImmutableLongArray.copyOf(Arrays.copyOf(encodedEntries, usedWordCount));
            usedWordCount = 0;
            pendingHashCount = 0;
            return drainedEntries;
        }
    }

    /// Decodes the entry at an offset in drained data.
    static Entry decodeEntry(ImmutableLongArray drainedEntries, int offset) {
        long firstWord = drainedEntries.get(offset);
        long secondWord = drainedEntries.get(offset + 1);
        int hashCount = (int) (firstWord >>> HASH_COUNT_SHIFT) & HASH_COUNT_MASK;
        return new Entry(
                ENTRY_KINDS[(int) ((firstWord & ~HAS_TICK_FLAG) >>> KIND_SHIFT)],
                (firstWord & HAS_TICK_FLAG) == 0
                        ? ActionTicks.ANY_TICK
                        : (int) drainedEntries.get(offset + 2 + hashCount),
                (int) firstWord,
                (int) (secondWord >> Integer.SIZE),
                (int) secondWord,
                drainedEntries.subArray(offset + 2, offset + 2 + hashCount));
    }
}
