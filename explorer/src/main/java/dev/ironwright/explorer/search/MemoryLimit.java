package dev.ironwright.explorer.search;

import com.sun.management.OperatingSystemMXBean;

import java.lang.management.ManagementFactory;
import java.util.OptionalLong;

/// Checks the combined heap and off-heap memory of a search against its limit.
public final class MemoryLimit {

    /// The approximate non-heap overhead of the JVM.
    private static final long JVM_OVERHEAD = 144L << 20;

    /// Below this the machine's memory is not queried.
    private static final long QUERY_THRESHOLD = 512L << 20;

    private final OptionalLong configuredLimit;
    private volatile long limit;

    /// @param configuredLimit the limit for the whole process in bytes; if empty, 75% of
    ///   physical memory
    public MemoryLimit(OptionalLong configuredLimit) {
        this.configuredLimit = configuredLimit;
        limit = configuredLimit.isPresent() ? configuredLimit.getAsLong() - JVM_OVERHEAD : 0;
    }

    /// Returns true if the limit is exceeded.
    ///
    /// @param offHeapBytes the off-heap memory in use, in bytes
    public boolean exceeded(long offHeapBytes) {
        long heap = heap();
        if (configuredLimit.isEmpty()
                && offHeapBytes + heap < QUERY_THRESHOLD
                && heap < Runtime.getRuntime().maxMemory() / 2) {
            return false;
        }
        return isOverLimit(offHeapBytes, heap) && isOverLimitAfterGc(offHeapBytes);
    }

    private boolean isOverLimit(long offHeapBytes, long heap) {
        return offHeapBytes + heap > limit() || heap > Runtime.getRuntime().maxMemory() / 20 * 19;
    }

    /// Returns true if memory use exceeds the limit even after a garbage collection. Use just
    /// below the limit after the collection also counts, to prevent repeated collections that
    /// each free little.
    @SuppressWarnings("PMD.DoNotCallGarbageCollectionExplicitly")
    private synchronized boolean isOverLimitAfterGc(long offHeapBytes) {
        if (!isOverLimit(offHeapBytes, heap())) {
            return false;
        }
        System.gc();
        return isOverLimit(offHeapBytes + limit() / 32, heap());
    }

    private long limit() {
        if (limit == 0) {
            var machine = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
            limit = machine.getTotalMemorySize() / 4 * 3 - JVM_OVERHEAD;
        }
        return limit;
    }

    /// Returns the heap usage in bytes, including garbage.
    public static long heap() {
        var runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
