package dev.ironwright.explorer.search;

import com.sun.management.OperatingSystemMXBean;

import java.lang.management.ManagementFactory;
import java.util.OptionalLong;

/// Checks the combined heap and off-heap memory of a search against its limit.
public final class MemoryLimit {

    /// The approximate non-heap overhead of the JVM.
    private static final long JVM_OVERHEAD = 144L << 20;

    /// Below this the machine's memory is not queried.
    private static final long SMALL = 512L << 20;

    private final OptionalLong given;
    private volatile long limit;

    /// @param given the limit for the whole process in bytes; if empty, 75% of physical memory
    public MemoryLimit(OptionalLong given) {
        this.given = given;
        limit = given.isPresent() ? given.getAsLong() - JVM_OVERHEAD : 0;
    }

    /// Returns true if the limit is exceeded.
    ///
    /// @param offHeapBytes the off-heap memory in use, in bytes
    public boolean exceeded(long offHeapBytes) {
        long heap = heap();
        if (given.isEmpty()
                && offHeapBytes + heap < SMALL
                && heap < Runtime.getRuntime().maxMemory() / 2) {
            return false;
        }
        return over(offHeapBytes, heap) && overWithoutGarbage(offHeapBytes);
    }

    private boolean over(long offHeapBytes, long heap) {
        return offHeapBytes + heap > limit() || heap > Runtime.getRuntime().maxMemory() / 20 * 19;
    }

    /// Checks again after a garbage collection, with a margin that prevents repeated
    /// collections from freeing only a little each.
    @SuppressWarnings("PMD.DoNotCallGarbageCollectionExplicitly")
    private synchronized boolean overWithoutGarbage(long offHeapBytes) {
        if (!over(offHeapBytes, heap())) {
            return false;
        }
        System.gc();
        return over(offHeapBytes + limit() / 32, heap());
    }

    private long limit() {
        if (limit == 0) {
            var machine = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
            limit = machine.getTotalMemorySize() / 4 * 3 - JVM_OVERHEAD;
        }
        return limit;
    }

    /// The bytes of heap in use, garbage included.
    public static long heap() {
        var runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
