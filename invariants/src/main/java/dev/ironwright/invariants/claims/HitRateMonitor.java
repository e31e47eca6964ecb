package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.Optimizations;

import java.util.concurrent.ThreadLocalRandom;

/// Detects a cache that misses too often to be useful.
///
/// Lookups are counted only during a sample of the misses, because workers would contend for
/// the counter. Hit rates tend to rise as a search grows, so a low rate expires, and is
/// measured again after twice as many misses.
public final class HitRateMonitor {

    /// The number of misses in a sample. The first sample starts after as many.
    private static final int MISSES_PER_SAMPLE = 1 << 13;

    /// A low rate lasts for this many times more uses than there have been misses.
    private static final int BYPASSES_PER_MISS = 128;

    /// While the rate is low, one use in this many is counted.
    private static final int BYPASS_SAMPLING_INTERVAL = 256;

    private final int missesPerSample;
    private final int minLookupsPerMiss;
    private final int bypassSamplingInterval;
    private final int bypassesPerMiss;
    private volatile boolean isCountingLookups;
    private volatile boolean isRateLow;
    private long missCount;
    private long nextSampleMissCount;
    private long remainingBypassCount;

    /// Not synchronized, because an approximate count is sufficient.
    private long lookupCount;

    public HitRateMonitor(Optimizations optimizations, int minLookupsPerMiss) {
        missesPerSample = optimizations.threshold(MISSES_PER_SAMPLE, 8);
        bypassSamplingInterval = optimizations.isEager() ? 1 : BYPASS_SAMPLING_INTERVAL;
        bypassesPerMiss = optimizations.isEager() ? 4 : BYPASSES_PER_MISS;
        nextSampleMissCount = missesPerSample;
        this.minLookupsPerMiss = minLookupsPerMiss;
    }

    public void countLookup() {
        if (isCountingLookups) {
            lookupCount++;
        }
    }

    public synchronized void countMiss() {
        missCount++;
        if (missCount == nextSampleMissCount) {
            lookupCount = 0;
            isCountingLookups = true;
        } else if (missCount == nextSampleMissCount + missesPerSample) {
            isCountingLookups = false;
            nextSampleMissCount = 2 * missCount;
            remainingBypassCount = bypassesPerMiss * missCount;
            isRateLow = lookupCount < (long) minLookupsPerMiss * missesPerSample;
        }
    }

    /// Returns true if the cache should be bypassed this time.
    public boolean shouldBypassCache() {
        if (isRateLow && ThreadLocalRandom.current().nextInt(bypassSamplingInterval) == 0) {
            countBypasses();
        }
        return isRateLow;
    }

    private synchronized void countBypasses() {
        remainingBypassCount -= bypassSamplingInterval;
        isRateLow &= remainingBypassCount > 0;
    }
}
