package dev.ironwright.explorer.internal.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.ids.StableHash;

import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

/// Tests the exact and the estimated range of [DistinctCounter].
class DistinctCounterTest {

    private static final int CAPACITY = 100_000;

    @Test
    void smallCountsAreExact() {
        var counter = counterOf(0, CAPACITY);
        counter.addAll(counterOf(0, 100));
        assertEquals(CAPACITY, counter.count());
    }

    @Test
    void estimateIsCloseAndIndependentOfTheOrder() {
        var merged = counterOf(950_000, 1_000_000);
        merged.addAll(counterOf(0, 970_000));
        assertEquals(counterOf(0, 1_000_000).count(), merged.count());
        assertEquals(1e6, (double) merged.count(), 2e4);
    }

    @Test
    void threadsThatShareACounterLoseNoHash() {
        var shared = new DistinctCounter(CAPACITY);
        LongStream.range(0, 500_000)
                .parallel()
                .map(StableHash::mix)
                .forEach(shared::addConcurrently);
        assertEquals(counterOf(0, 500_000).count(), shared.copy().count());
    }

    private static DistinctCounter counterOf(int from, int to) {
        var counter = new DistinctCounter(CAPACITY);
        LongStream.range(from, to).map(StableHash::mix).forEach(counter::add);
        return counter;
    }
}
