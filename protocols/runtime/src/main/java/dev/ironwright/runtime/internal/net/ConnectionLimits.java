package dev.ironwright.runtime.internal.net;

import com.sun.management.UnixOperatingSystemMXBean;

import java.lang.management.ManagementFactory;

/// Divides the process's file descriptors among its ports, so that connections never take those
/// that the journal needs.
public final class ConnectionLimits {

    private static final int MAX_CONNECTIONS = 10_000;
    private static final int MIN_CONNECTIONS = 8;

    /// For data files, event loops, outgoing connections, and those that are being rejected.
    private static final int RESERVED_DESCRIPTORS = 128;

    private static final long SPARE_DESCRIPTORS =
            ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                            && unix.getMaxFileDescriptorCount() > 0
                    ? unix.getMaxFileDescriptorCount()
                            - unix.getOpenFileDescriptorCount()
                            - RESERVED_DESCRIPTORS
                    : Long.MAX_VALUE;

    public static final int REDIS_PORT = share(2);
    public static final int HOST_PORT = share(4);

    /// The limit for each of the status port's two addresses.
    public static final int STATUS_PORT = share(8);

    private ConnectionLimits() {}

    private static int share(int divisor) {
        return Math.clamp(SPARE_DESCRIPTORS / divisor, MIN_CONNECTIONS, MAX_CONNECTIONS);
    }
}
