package dev.ironwright.runtime;

import com.sun.management.OperatingSystemMXBean;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/// Measures the CPU time and memory usage of this process.
public final class ProcessUse {

    private static final Path PROC_STATUS_FILE = Path.of("/proc/self/status");
    private static final String RESIDENT_SIZE_PREFIX = "VmRSS:";
    private static final int BYTES_PER_KIB = 1024;

    private ProcessUse() {}

    /// Returns the current measurements, keyed as in `/status.json`.
    public static Map<String, Object> now() {
        var usage = new LinkedHashMap<String, Object>();
        usage.put("id", ProcessHandle.current().pid());
        usage.put("processorMicros", cpuTimeMicros());
        usage.put("heapBytes", heapUsage().getUsed());
        usage.put("heapBytesAfterCollection", heapBytesAfterGc());
        residentBytes().ifPresent(bytes -> usage.put("residentBytes", bytes));
        return usage;
    }

    private static long cpuTimeMicros() {
        var operatingSystemBean =
                (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        return operatingSystemBean.getProcessCpuTime() / 1000;
    }

    private static MemoryUsage heapUsage() {
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
    }

    private static long heapBytesAfterGc() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .map(memoryPool -> memoryPool.getCollectionUsage())
                .filter(Objects::nonNull)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }

    /// Returns the resident set size, which is available only on Linux.
    private static OptionalLong residentBytes() {
        if (!Files.isReadable(PROC_STATUS_FILE)) {
            return OptionalLong.empty();
        }
        try (var lines = Files.lines(PROC_STATUS_FILE)) {
            return lines.filter(line -> line.startsWith(RESIDENT_SIZE_PREFIX))
                    .mapToLong(line -> BYTES_PER_KIB * Long.parseLong(line.replaceAll("\\D", "")))
                    .findFirst();
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }
}
