package dev.ironwright.explorer.tables;

import com.google.common.primitives.ImmutableLongArray;

import dev.ironwright.explorer.environment.Ticks;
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
        /// The row of the environment alone: restarts, partitions and ticks.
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
        TAKEN
    }

    /// One journaled computation, with its arguments and result hashes.
    ///
    /// @param resultHashes a hash for each action evaluated, then one for the overall result
    /// @param tick the clock value that the actions read, or [Ticks#ANY]
    record Entry(
            EntryKind entryKind, int tick, int a, int b, int c, ImmutableLongArray resultHashes) {

        /// Returns the encoded length in words.
        int length() {
            return (tick == Ticks.ANY ? 2 : 3) + resultHashes.length();
        }
    }

    /// Appends journal entries for the actions that read one particular clock value.
    @FunctionalInterface
    interface Recorder {
        void record(EntryKind entryKind, int a, int b, int c, long result);
    }

    /// Marks an entry that ends with an extra word, its tick.
    private static final long TIMED = Long.MIN_VALUE;

    private static final EntryKind[] KINDS = EntryKind.values();
    private static final int KIND_SHIFT = 56;
    private static final int COUNT_SHIFT = 32;
    private static final int COUNT_MASK = (1 << 24) - 1;

    private final Object lock;
    private long[] entryData = new long[1 << 10];
    private int size;
    private final List<LocalCell> evaluatedSteps = new ArrayList<>();
    private long[] resultHashes = new long[16];
    private int pendingCount;
    private final List<Images> renamings = new ArrayList<>();
    private Runnable symmetryCheck = () -> {};
    private boolean recording;
    private boolean nested;

    /// Creates a journal that belongs to no tables.
    public Journal() {
        this(new Object());
    }

    /// @param lock the lock on the tables
    Journal(Object lock) {
        this.lock = lock;
    }

    /// Starts recording.
    public void begin() {
        synchronized (lock) {
            recording = true;
        }
    }

    boolean isOn() {
        return recording;
    }

    /// Registers a permutation, and returns its index for journal entries.
    int register(Images images) {
        assert Thread.holdsLock(lock);
        renamings.add(images);
        return renamings.size() - 1;
    }

    Images renaming(int index) {
        return renamings.get(index);
    }

    /// Sets the symmetry check to run on replay.
    void setSymmetryCheck(Runnable computation) {
        assert Thread.holdsLock(lock);
        symmetryCheck = computation;
    }

    void runSymmetryCheck() {
        symmetryCheck.run();
    }

    /// Records a computation as one entry. Nested computations are omitted, because replay
    /// repeats them in the same order.
    void recordAsOne(EntryKind entryKind, Runnable computation) {
        assert Thread.holdsLock(lock);
        nested = true;
        try {
            computation.run();
        } finally {
            nested = false;
        }
        record(entryKind, 0, 0, 0, pendingCount);
    }

    /// Adds a cell's result hash to the next entry.
    void evaluated(LocalCell stepResult, long outcomeHash) {
        assert Thread.holdsLock(lock);
        if (recording) {
            if (pendingCount == 0) {
                evaluatedSteps.clear();
            }
            evaluatedSteps.add(stepResult);
            addResultHash(outcomeHash);
        }
    }

    /// Discards the pending result hashes, which an earlier entry already contains.
    void skip() {
        assert Thread.holdsLock(lock);
        pendingCount = 0;
    }

    /// Returns the cells of the most recent entry.
    List<LocalCell> cells() {
        return evaluatedSteps;
    }

    private void addResultHash(long resultHash) {
        if (pendingCount == resultHashes.length) {
            resultHashes = Arrays.copyOf(resultHashes, 2 * pendingCount);
        }
        resultHashes[pendingCount++] = resultHash;
    }

    /// Appends an entry. `a`, `b` and `c` are its arguments, such as a host index.
    ///
    /// @param result a hash of the result
    void record(EntryKind entryKind, int a, int b, int c, long result) {
        append(entryKind, Ticks.ANY, a, b, c, result);
    }

    /// Returns a recorder for the actions that read this clock value.
    Recorder at(int tick) {
        return (entryKind, a, b, c, result) -> append(entryKind, tick, a, b, c, result);
    }

    @SuppressWarnings("EnumOrdinal") // the order of the constants is part of the format
    private void append(EntryKind entryKind, int tick, int a, int b, int c, long result) {
        assert Thread.holdsLock(lock);
        if (!recording || nested) {
            return;
        }
        if (pendingCount == 0) {
            evaluatedSteps.clear();
        }
        addResultHash(result);
        reserve(3 + pendingCount);
        entryData[size++] =
                (tick == Ticks.ANY ? 0 : TIMED)
                        | (long) entryKind.ordinal() << KIND_SHIFT
                        | (long) pendingCount << COUNT_SHIFT
                        | a & 0xFFFFFFFFL;
        entryData[size++] = (long) b << Integer.SIZE | c & 0xFFFFFFFFL;
        System.arraycopy(resultHashes, 0, entryData, size, pendingCount);
        size += pendingCount;
        if (tick != Ticks.ANY) {
            entryData[size++] = tick;
        }
        pendingCount = 0;
    }

    private void reserve(int extraWords) {
        if (size + extraWords > entryData.length) {
            entryData = Arrays.copyOf(entryData, Math.max(2 * entryData.length, size + extraWords));
        }
    }

    /// Removes and returns the entries recorded since the last call.
    public ImmutableLongArray drain() {
        synchronized (lock) {
            var entries = ImmutableLongArray.copyOf(Arrays.copyOf(entryData, size));
            size = 0;
            pendingCount = 0;
            return entries;
        }
    }

    /// Decodes the entry at an offset in drained data.
    static Entry entry(ImmutableLongArray drainedEntries, int offset) {
        long firstWord = drainedEntries.get(offset);
        long secondWord = drainedEntries.get(offset + 1);
        int count = (int) (firstWord >>> COUNT_SHIFT) & COUNT_MASK;
        return new Entry(
                KINDS[(int) ((firstWord & ~TIMED) >>> KIND_SHIFT)],
                (firstWord & TIMED) == 0 ? Ticks.ANY : (int) drainedEntries.get(offset + 2 + count),
                (int) firstWord,
                (int) (secondWord >> Integer.SIZE),
                (int) secondWord,
                drainedEntries.subArray(offset + 2, offset + 2 + count));
    }
}
