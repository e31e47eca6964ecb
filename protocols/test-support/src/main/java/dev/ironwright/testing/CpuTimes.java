package dev.ironwright.testing;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Records the CPU time of each test class, in milliseconds, in the file `CLASS.cpu` of the folder
/// `-Dtests.reports`. See `config/cpu-times`.
///
/// A JVM runs one class at a time, so the class is charged for all threads, including those of the
/// JIT compilers and the collector. On Linux, it is also charged for the child processes that end
/// while it runs.
///
/// JUnit registers this extension automatically.
public final class CpuTimes implements BeforeAllCallback, AfterAllCallback {
    private static final String FOLDER_PROPERTY = "tests.reports";
    private static final ExtensionContext.Namespace STARTS =
            ExtensionContext.Namespace.create(CpuTimes.class);
    private static final Path PROCESS_STATUS = Path.of("/proc/self/stat");

    /// The index of `cutime` among the fields after the command's name; `cstime` follows it. See
    /// proc_pid_stat(5).
    private static final int CHILDREN_FIELD = 13;

    /// The unit of those fields.
    private static final Duration CLOCK_TICK = Duration.ofMillis(10);

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        context.getStore(STARTS).put(context.getUniqueId(), cpuTime());
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        var start = context.getStore(STARTS).get(context.getUniqueId(), Duration.class);
        var folder = context.getConfigurationParameter(FOLDER_PROPERTY, Path::of);
        if (start == null || folder.isEmpty()) {
            return;
        }
        var name = context.getRequiredTestClass().getName() + ".cpu";
        var file = Files.createDirectories(folder.get()).resolve(name);
        Files.writeString(file, cpuTime().minus(start).toMillis() + "\n");
    }

    private static Duration cpuTime() throws IOException {
        var own = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        return own.plus(cpuTimeOfEndedChildren());
    }

    static Duration cpuTimeOfEndedChildren() throws IOException {
        if (!Files.exists(PROCESS_STATUS)) {
            return Duration.ZERO;
        }
        // The name is in parentheses, and may contain any bytes.
        var status = Files.readString(PROCESS_STATUS, StandardCharsets.ISO_8859_1);
        var fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
        long userTicks = Long.parseLong(fields[CHILDREN_FIELD]);
        long systemTicks = Long.parseLong(fields[CHILDREN_FIELD + 1]);
        return CLOCK_TICK.multipliedBy(userTicks + systemTicks);
    }
}
