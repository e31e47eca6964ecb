package dev.ironwright.explorer.store;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// The log of all states found by a breadth-first search. It serves as the work queue and as
/// the source of counterexample traces.
///
/// States are stored in numbered chunks, which spill to disk when the memory budget is
/// exhausted. After a chunk is taken for expansion, only its predecessor links are still
/// needed, and these may spill too.
public final class ChunkLog implements AutoCloseable {

    private static final long NOT_WRITTEN = -1;

    /// The number of arrays of expanded chunks that are kept for new ones.
    private static final int MAX_BUFFERS = 16;

    private final boolean persistent;
    private final long memoryBudget;
    private @Nullable ChunkFile file;
    private @Nullable Chunk[] chunks = new Chunk[64];
    private long[] @Nullable [] predecessors = new long[64][];
    private long[] offsets = new long[64];
    private final Map<Integer, ChunkValues> valuesOfSpilled = new ConcurrentHashMap<>();
    private final Deque<long[]> buffers = new ArrayDeque<>();
    private int count;
    private long heldBytes;

    private ChunkLog(@Nullable ChunkFile file, long memoryBudget) {
        this.file = file;
        this.memoryBudget = memoryBudget;
        persistent = file != null;
        Arrays.fill(offsets, NOT_WRITTEN);
    }

    /// Creates a log that is discarded when closed.
    ///
    /// @param memoryBudget the memory budget in bytes, beyond which chunks spill to a
    ///   temporary file
    public static ChunkLog temporary(long memoryBudget) {
        return new ChunkLog(null, memoryBudget);
    }

    /// Opens a log that writes every chunk to disk.
    ///
    /// @param end the length to which the file is truncated
    /// @param count the number of chunks allocated at that length
    public static ChunkLog persistent(Path file, long end, int count, long memoryBudget) {
        var log = new ChunkLog(ChunkFile.persistent(file, end), memoryBudget);
        log.count = count;
        log.ensureCapacity();
        return log;
    }

    /// Reads all chunks of a reopened log, and rebuilds the offset index.
    ///
    /// @param progress receives the number of bytes read
    public void readAll(Consumer<Chunk> reader, Consumer<Long> progress) {
        requireFile()
                .forEach(
                        (offset, record) -> {
                            if (record.number() < 0
                                    || record.number() >= count
                                    || !record.hasStates()) {
                                throw new DamageException(
                                        ("the state file contains an invalid chunk"
                                                        + " (number %d of %d)")
                                                .formatted(record.number(), count));
                            }
                            offsets[record.number()] = offset;
                            reader.accept(record.chunk());
                        },
                        progress);
    }

    private ChunkFile requireFile() {
        if (file == null) {
            throw new IllegalStateException("the state log has not been written to disk");
        }
        return file;
    }

    /// Allocates the next chunk.
    public synchronized Chunk begin(PackedLayout layout) {
        int number = count++;
        ensureCapacity();
        return buffers.isEmpty()
                ? new Chunk(number, layout)
                : new Chunk(number, layout, buffers.pop());
    }

    /// Reuses the memory of a chunk that was taken and whose states are no longer needed.
    public synchronized void recycle(Chunk chunk) {
        if (buffers.size() < MAX_BUFFERS) {
            buffers.push(chunk.packed());
        }
    }

    private void ensureCapacity() {
        int length = offsets.length;
        if (count > length) {
            int capacity = Math.max(2 * length, count);
            chunks = Arrays.copyOf(chunks, capacity);
            predecessors = Arrays.copyOf(predecessors, capacity);
            offsets = Arrays.copyOf(offsets, capacity);
            Arrays.fill(offsets, length, capacity, NOT_WRITTEN);
        }
    }

    /// Stores a completed chunk.
    ///
    /// @throws DiskException if it cannot be written
    public void seal(Chunk chunk) {
        if (chunk.size() == 0) {
            return;
        }
        boolean inMemory = tryKeepInMemory(chunk);
        var values = chunk.values();
        if (!inMemory && values != null) {
            valuesOfSpilled.put(chunk.number(), values);
        }
        if (persistent || !inMemory) {
            long offset = fileForWriting().append(ChunkRecord.of(chunk));
            recordOffset(chunk.number(), offset);
        }
    }

    private synchronized boolean tryKeepInMemory(Chunk chunk) {
        if (heldBytes + chunk.bytes() > memoryBudget) {
            return false;
        }
        chunks[chunk.number()] = chunk;
        heldBytes += chunk.bytes();
        return true;
    }

    private synchronized ChunkFile fileForWriting() {
        if (file == null) {
            file = ChunkFile.temporary();
        }
        return file;
    }

    private synchronized void recordOffset(int number, long offset) {
        offsets[number] = offset;
    }

    /// Takes a chunk for expansion. Returns null if it is empty.
    public @Nullable Chunk take(int number) {
        var chunk = removeFromMemory(number);
        if (chunk == null) {
            long offset = offsetOf(number);
            if (offset == NOT_WRITTEN) {
                return null;
            }
            var spilledChunk = requireFile().read(offset).chunk();
            spilledChunk.attach(valuesOfSpilled.remove(number));
            return spilledChunk;
        }
        if (offsetOf(number) == NOT_WRITTEN) {
            storePredecessors(
                    number,
                    chunk.size() == chunk.predecessors().length
                            ? chunk.predecessors()
                            : Arrays.copyOf(chunk.predecessors(), chunk.size()));
        }
        return chunk;
    }

    private synchronized @Nullable Chunk removeFromMemory(int number) {
        var chunk = chunks[number];
        if (chunk != null) {
            chunks[number] = null;
            heldBytes -= chunk.bytes();
        }
        return chunk;
    }

    private synchronized long offsetOf(int number) {
        return offsets[number];
    }

    /// Stores the predecessor links of a block of states. They stay in memory unless that
    /// would use more than half of the memory budget, in which case they go to disk. The other
    /// half is reserved for unexpanded states.
    private void storePredecessors(int number, long[] links) {
        if (tryKeepPredecessorsInMemory(number, links)) {
            return;
        }
        recordOffset(number, fileForWriting().append(ChunkRecord.ofPredecessors(number, links)));
    }

    private synchronized boolean tryKeepPredecessorsInMemory(int number, long[] links) {
        long bytes = (long) Long.BYTES * links.length;
        if (heldBytes + bytes > memoryBudget / 2) {
            return false;
        }
        predecessors[number] = links;
        heldBytes += bytes;
        return true;
    }

    /// Returns the [Predecessor] link of the state with this number.
    ///
    /// @throws DamageException if the file is corrupt
    public long predecessor(long state) {
        int number = (int) (state / Chunk.CAPACITY);
        int index = (int) (state % Chunk.CAPACITY);
        synchronized (this) {
            var cachedPredecessors = predecessors[number];
            if (cachedPredecessors != null) {
                return cachedPredecessors[index];
            }
            var chunk = chunks[number];
            if (chunk != null) {
                return chunk.predecessor(index);
            }
        }
        var record = requireFile().read(offsetOf(number));
        if (record.number() != number) {
            throw new DamageException(
                    "expected chunk %d in the state file, but found chunk %d"
                            .formatted(number, record.number()));
        }
        return record.predecessors()[index];
    }

    /// Returns the number of allocated chunks.
    public synchronized int chunks() {
        return count;
    }

    /// The bytes of memory that chunks take.
    public synchronized long memoryBytes() {
        return heldBytes + 20L * offsets.length;
    }

    /// Returns the file's size if it is on a RAM-backed file system, otherwise 0.
    public synchronized long fileInMemoryBytes() {
        return file == null || !file.inMemory() ? 0 : file.bytes();
    }

    /// The bytes of the file.
    public synchronized long diskBytes() {
        return file == null ? 0 : file.bytes();
    }

    /// Syncs the log to disk.
    public void force() {
        requireFile().force();
    }

    @Override
    public synchronized void close() {
        if (file != null) {
            file.close();
        }
    }
}
