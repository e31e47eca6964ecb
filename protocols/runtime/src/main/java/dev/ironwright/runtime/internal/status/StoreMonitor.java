package dev.ironwright.runtime.internal.status;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Reports a key-value store that is nearly full or rejects writes. Used on the host's thread only.
public final class StoreMonitor {

    private static final long CHECK_INTERVAL_MILLIS = 1000;
    private static final long REJECTION_WARNING_INTERVAL_MILLIS = 60_000;

    /// The start of `KeyValueQuota.rejection`. A model has no side effects, so its response is the
    /// only sign of a rejection.
    private static final String REJECTION = "!OOM the store would exceed its quota of ";

    /// The lengths of the frames that can hold a rejection. No other frame is searched.
    private static final int MIN_REJECTION_BYTES = 100;

    private static final int MAX_REJECTION_BYTES = 256;

    private final Supplier<Optional<StoreUsage>> usage;
    private final Consumer<String> log;
    private final boolean hasStore;
    private boolean wasNearlyFull;
    private long rejectionCount;
    private long reportedRejectionCount;
    private long lastCheckMillis;
    private long lastRejectionWarningMillis = -REJECTION_WARNING_INTERVAL_MILLIS;

    /// Warns at once if the store is nearly full.
    public StoreMonitor(Supplier<Optional<StoreUsage>> usage, Consumer<String> log) {
        this.usage = usage;
        this.log = log;
        var initialUsage = usage.get();
        hasStore = initialUsage.isPresent();
        initialUsage.ifPresent(this::reportLevel);
    }

    /// Counts a frame to a client if it reports a rejected write.
    public void onResponse(byte[] frame) {
        if (hasStore
                && frame.length >= MIN_REJECTION_BYTES
                && frame.length <= MAX_REJECTION_BYTES
                && new String(frame, ISO_8859_1).contains(REJECTION)) {
            rejectionCount++;
        }
    }

    /// Logs what has changed, at most once a second.
    public void check(long nowMillis) {
        if (!hasStore || Math.abs(nowMillis - lastCheckMillis) < CHECK_INTERVAL_MILLIS) {
            return;
        }
        lastCheckMillis = nowMillis;
        usage.get()
                .ifPresent(current -> {
                    reportLevel(current);
                    reportRejections(current, nowMillis);
                });
    }

    private void reportLevel(StoreUsage current) {
        if (current.isNearlyFull() && !wasNearlyFull) {
            warn(
                    current.bytes() < current.quotaBytes()
                            ? "the store is nearly full"
                            : "the store is full",
                    current);
        } else if (!current.isNearlyFull() && wasNearlyFull) {
            ServerLog.info(log, "the store has room again");
        }
        wasNearlyFull = current.isNearlyFull();
    }

    private void reportRejections(StoreUsage current, long nowMillis) {
        if (rejectionCount > reportedRejectionCount
                && Math.abs(nowMillis - lastRejectionWarningMillis)
                        >= REJECTION_WARNING_INTERVAL_MILLIS) {
            reportedRejectionCount = rejectionCount;
            lastRejectionWarningMillis = nowMillis;
            warn("the store is too full for some writes", current);
        }
    }

    private void warn(String problem, StoreUsage current) {
        log.accept(
                ("%s: it holds %s bytes and its quota is %s bytes. Writes beyond the quota are"
                                + " rejected. Delete keys, or raise set.maxStoreBytes and the heap")
                        .formatted(problem, current.bytes(), current.quotaBytes()));
    }

    /// Adds the store's fields to a server's status.
    public void addTo(Map<String, Object> status) {
        usage.get()
                .ifPresent(current -> {
                    status.put("storeBytes", current.bytes());
                    status.put("maxStoreBytes", current.quotaBytes());
                    status.put("storeNearlyFull", current.isNearlyFull());
                    status.put("storeRejections", rejectionCount);
                });
    }
}
