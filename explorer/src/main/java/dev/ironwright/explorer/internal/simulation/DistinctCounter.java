package dev.ironwright.explorer.internal.simulation;

import dev.ironwright.explorer.ids.LongIndex;

/// Counts distinct, well-mixed hashes in bounded memory. The count is exact up to the capacity, and
/// estimated from a sample beyond that. It does not depend on the order of insertion.
///
/// Threads may share a counter if they add to it only with [#addConcurrently].
public final class DistinctCounter {

    private final int capacity;
    private LongIndex sample = new LongIndex();

    /// The sample has the hashes with at least this many leading zeros.
    private volatile int zeros;

    public DistinctCounter(int capacity) {
        this.capacity = capacity;
    }

    /// Returns an independent counter with the same hashes.
    public synchronized DistinctCounter copy() {
        var copy = new DistinctCounter(capacity);
        copy.addAll(this);
        return copy;
    }

    /// Takes the lock only for the hashes of the sample, which are rare once the count is large.
    public void addConcurrently(long hash) {
        if (Long.numberOfLeadingZeros(hash) >= zeros) {
            synchronized (this) {
                add(hash);
            }
        }
    }

    void add(long hash) {
        if (Long.numberOfLeadingZeros(hash) >= zeros) {
            sample.add(hash);
            if (sample.size() > capacity) {
                halveSample();
            }
        }
    }

    void addAll(DistinctCounter other) {
        while (zeros < other.zeros) {
            halveSample();
        }
        addAll(other.sample);
    }

    private void addAll(LongIndex hashes) {
        for (int i = 0; i < hashes.size(); i++) {
            add(hashes.key(i));
        }
    }

    private synchronized void halveSample() {
        var previous = sample;
        sample = new LongIndex();
        zeros++;
        addAll(previous);
    }

    public synchronized long count() {
        return (long) sample.size() << zeros;
    }
}
