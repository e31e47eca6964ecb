package dev.ironwright.explorer.search;

import com.sun.management.OperatingSystemMXBean;

import java.lang.management.ManagementFactory;
import java.util.OptionalLong;

/// Checks the combined heap and off-heap memory of a search against its limit.
public final class MemoryLimit {

    /// The approximate non-heap overhead of the JVM.
    private static final long MACHINE = 144L << 20;

    /// Below this the machine's memory is not queried.
    private static final long SMALL = 512L << 20;

    private final OptionalLong given;
    private volatile long most;

    /// @param given the limit for the whole process in bytes; if empty, 75% of physical memory
    public MemoryLimit(OptionalLong given) {
        this.given = given;
        most = given.isPresent() ? given.getAsLong() - MACHINE : 0;
    }

    /// Returns true if the limit is exceeded.
    ///
    /// @param outside the off-heap memory in use, in bytes
    public boolean exceeded(long outside) {
        long heap = heap();
        if (given.isEmpty()
                && outside + heap < SMALL
                && heap < Runtime.getRuntime().maxMemory() / 2) {
            return false;
        }
        return over(outside, heap) && overWithoutGarbage(outside);
    }

    private boolean over(long outside, long heap) {
        return outside + heap > most() || heap > Runtime.getRuntime().maxMemory() / 20 * 19;
    }

    /// Checks again after a garbage collection, with a margin that prevents repeated
    /// collections from freeing only a little each.
    @SuppressWarnings("PMD.DoNotCallGarbageCollectionExplicitly")
    private synchronized boolean overWithoutGarbage(long outside) {
        if (!over(outside, heap())) {
            return false;
        }
        System.gc();
        return over(outside + most() / 32, heap());
    }

    private long most() {
        if (most == 0) {
            var machine = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
            most = machine.getTotalMemorySize() / 4 * 3 - MACHINE;
        }
        return most;
    }

    /// The bytes of heap in use, garbage included.
    static long heap() {
        var runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory();
    }
}
