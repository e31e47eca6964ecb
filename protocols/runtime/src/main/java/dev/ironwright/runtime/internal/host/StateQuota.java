package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.RequestFailedException;
import dev.ironwright.runtime.internal.config.StoreQuota;
import dev.ironwright.runtime.internal.machine.MachineGauge;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.function.Consumer;

/// Rejects the requests that would enlarge an application's state machine beyond the quota.
///
/// It decides before a request is logged, and never at its execution. Replicas therefore agree even
/// if their quotas or measurements differ. Far from the quota, it only estimates a request's
/// growth. Near the quota it tries the request, so that reads and deletions still succeed.
final class StateQuota {

    /// Requests are tried once less than this part of the quota would remain.
    private static final int MARGIN_DIVISOR = 8;

    /// A machine that must be saved to be measured is measured for this part of the host's time.
    private static final int INTERVAL_PER_MEASURING_TIME = 200;

    /// The first measurements of a small machine need no interval. They show how fast it grows.
    private static final int EARLY_MEASUREMENTS = 100;

    private static final int SMALL_BYTES = 256 << 10;
    private static final long IDLE_MILLIS = 1000;
    private static final long WARNING_INTERVAL_MILLIS = 60_000;

    private final DurableHost host;
    private final Consumer<String> log;

    /// 0 if there is no quota, or no machine.
    private final long quotaBytes;

    private @Nullable MachineGauge gauge;
    private long measuredIndex;
    private long measurementCount;
    private long nextMeasurementNanos;

    /// The requests that were admitted since the last measurement, and their expected growth.
    private long admittedCount;

    private long reservedBytes;

    /// The recent average, which exceeds the requests' lengths if the machine creates data itself.
    private long growthPerRequest;

    private boolean hadRequest;
    private long nextIdleCheckMillis;
    private long nextWarningMillis;

    StateQuota(DurableHost host, Consumer<String> log) {
        this.host = host;
        this.log = log;
        long configured = StoreQuota.ofMachine(host.setup().code(), host.setup().allParameters());
        boolean hasMachine =
                configured > 0 && appliedIndex() >= 0 && host.machines.current().size() == 1;
        quotaBytes = hasMachine ? configured : 0;
    }

    boolean isEnabled() {
        return quotaBytes > 0;
    }

    /// Checks a client's request that the host is about to queue.
    ///
    /// @throws RequestFailedException if the state has no room for it
    void admit(String request) {
        if (!isEnabled()) {
            return;
        }
        try {
            reservedBytes = reserve(request);
            admittedCount++;
        } catch (IOException _) {
            // The machine cannot be saved, which its monitor and its snapshots report.
        }
    }

    /// Returns the reserved bytes including those of the request.
    private long reserve(String request) throws IOException {
        hadRequest = true;
        var current = gauge == null || isMeasurementDue(gauge) ? measure() : gauge;
        long expected = Math.max(request.length(), growthPerRequest);
        if (current.bytes() + reservedBytes + expected
                <= quotaBytes - quotaBytes / MARGIN_DIVISOR) {
            return reservedBytes + expected;
        }
        current = measure();
        long growth = current.growthBy(request);
        if (growth > 0 && current.bytes() + reservedBytes + growth > quotaBytes) {
            throw rejection(current.bytes());
        }
        return reservedBytes + Math.max(0, growth);
    }

    private boolean isMeasurementDue(MachineGauge current) {
        return current.isIncremental()
                || (measurementCount < EARLY_MEASUREMENTS && current.bytes() < SMALL_BYTES)
                || System.nanoTime() - nextMeasurementNanos >= 0;
    }

    private MachineGauge measure() throws IOException {
        long index = appliedIndex();
        var previous = gauge;
        if (previous != null && index == measuredIndex) {
            return previous;
        }
        long startNanos = System.nanoTime();
        var machine = host.machines.current().getFirst();
        var current = previous == null ? MachineGauge.of(machine) : previous.next(machine);
        if (previous != null) {
            long average = (current.bytes() - previous.bytes()) / Math.max(1, admittedCount);
            growthPerRequest = Math.max(average, growthPerRequest - growthPerRequest / 16 - 1);
        }
        nextMeasurementNanos =
                startNanos + INTERVAL_PER_MEASURING_TIME * (System.nanoTime() - startNanos);
        measurementCount++;
        measuredIndex = index;
        admittedCount = 0;
        reservedBytes = 0;
        gauge = current;
        return current;
    }

    private long appliedIndex() {
        return host.host.replicaView().map(it -> it.appliedIndex().orElse(-1)).orElse(-1L);
    }

    private RequestFailedException rejection(long stateBytes) {
        var problem =
                ("the state has about %s bytes, and the command would enlarge it beyond its quota"
                     + " of %s bytes. Remove data, or raise set.maxStoreBytes and the heap")
                        .formatted(stateBytes, quotaBytes);
        if (host.timeMillis >= nextWarningMillis) {
            nextWarningMillis = host.timeMillis + WARNING_INTERVAL_MILLIS;
            log.accept("a command was rejected: " + problem);
        }
        return new RequestFailedException(problem);
    }

    /// Releases the measured state once requests go to another replica. Call it in each turn.
    void onTurn() {
        if (gauge == null || host.timeMillis < nextIdleCheckMillis) {
            return;
        }
        nextIdleCheckMillis = host.timeMillis + IDLE_MILLIS;
        try {
            if (hadRequest && gauge.isIncremental()) {
                var _ = measure(); // An idle leader thus keeps its gauge.
            } else if (!hadRequest && !gauge.measures(host.machines.current().getFirst())) {
                gauge = null;
            }
        } catch (IOException _) {
            gauge = null;
        }
        hadRequest = false;
    }
}
