package dev.ironwright.protocols;

import java.util.Map;

/// The size limit of a key-value store.
///
/// A replicated service [attaches][#attachTo] its quota to a request before it logs the request.
/// All replicas then reject the same writes, even if their own settings differ.
///
/// @param maxBytes the limit on [KeyValueTable#sizeOf]; there is none unless it is positive
public record KeyValueQuota(long maxBytes) {

    private static final String PREFIX = "[maxStoreBytes=";

    /// Returns the text to log for a request.
    public String attachTo(String request) {
        return maxBytes > 0 ? PREFIX + maxBytes + "]" + request : request;
    }

    /// Returns the quota that is attached to a logged request.
    public static KeyValueQuota attachedTo(String logged) {
        int end = logged.startsWith(PREFIX) ? logged.indexOf(']') : -1;
        return new KeyValueQuota(
                end < 0
                        ? 0
                        : KeyValueCommands.parseInteger(logged.substring(PREFIX.length(), end))
                                .orElse(0));
    }

    /// Returns a logged request as its client sent it.
    public static String detachFrom(String logged) {
        return attachedTo(logged).maxBytes > 0 ? logged.substring(logged.indexOf(']') + 1) : logged;
    }

    /// Returns false if a write would enlarge the store and leave it above the quota.
    public boolean allows(long bytesBefore, long bytesAfter) {
        return maxBytes <= 0 || bytesAfter <= Math.max(maxBytes, bytesBefore);
    }

    /// Returns false if a write would enlarge the table and leave it above the quota.
    public boolean allows(Map<String, String> before, Map<String, String> after) {
        return maxBytes <= 0 || allows(KeyValueTable.sizeOf(before), KeyValueTable.sizeOf(after));
    }

    /// Returns the reply to a write that the quota does not allow.
    public String rejection() {
        return KeyValueTransaction.rejection(
                "OOM the store would exceed its quota of "
                        + maxBytes
                        + " bytes, so nothing was executed; delete keys or raise"
                        + " set.maxStoreBytes");
    }
}
