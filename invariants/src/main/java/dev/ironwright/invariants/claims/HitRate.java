package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.Optimizations;

import java.util.concurrent.ThreadLocalRandom;

/// Detects a cache that misses too often to be useful.
///
/// Lookups are counted only during a sample of the misses, because workers would contend for
/// the counter. Hit rates tend to rise as a search grows, so a low rate expires, and is
/// measured again after twice as many misses.
public final class HitRate {

    /// The number of misses in a sample. The first sample starts after as many.
    private static final int SAMPLE = 1 << 13;

    /// A low rate lasts for this many times more uses than there have been misses.
    private static final int EXPIRY = 128;

    /// While the rate is low, one use in this many is counted.
    private static final int COUNTED_ONE_IN = 256;

    private final int sample;
    private final int minLookupsPerMiss;
    private final int countedOneIn;
    private final int expiry;
    private volatile boolean counting;
    private volatile boolean low;
    private long misses;
    private long nextSample;
    private long bypassesLeft;

    /// Not synchronized, because an approximate count is sufficient.
    private long lookups;

    public HitRate(Optimizations mode, int minLookupsPerMiss) {
        sample = mode.threshold(SAMPLE, 8);
        countedOneIn = mode.isEager() ? 1 : COUNTED_ONE_IN;
        expiry = mode.isEager() ? 4 : EXPIRY;
        nextSample = sample;
        this.minLookupsPerMiss = minLookupsPerMiss;
    }

    public void countLookup() {
        if (counting) {
            lookups++;
        }
    }

    public synchronized void countMiss() {
        misses++;
        if (misses == nextSample) {
            lookups = 0;
            counting = true;
        } else if (misses == nextSample + sample) {
            counting = false;
            nextSample = 2 * misses;
            bypassesLeft = expiry * misses;
            low = lookups < (long) minLookupsPerMiss * sample;
        }
    }

    /// Returns true if the cache should be bypassed this time.
    public boolean isLow() {
        if (low && ThreadLocalRandom.current().nextInt(countedOneIn) == 0) {
            countBypasses();
        }
        return low;
    }

    private synchronized void countBypasses() {
        bypassesLeft -= countedOneIn;
        low &= bypassesLeft > 0;
    }
}
