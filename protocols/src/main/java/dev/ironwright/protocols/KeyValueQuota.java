package dev.ironwright.protocols;

import java.util.Map;

/// The size limit of a key-value store.
///
/// A replicated service [attaches][#attachTo] its quota to a request before it logs the request.
/// All replicas then reject the same writes, even if their own settings differ.
///
/// @param maxBytes the limit on the store's size; there is none unless it is positive
/// @param countsBytes whether the size is [KeyValueTable#bytesOf] rather than
///   [KeyValueTable#sizeOf], which underestimates text that is not ASCII
public record KeyValueQuota(long maxBytes, boolean countsBytes) {

    private static final String BYTES_PREFIX = "[maxStoreUtf8=";
    private static final String CHARACTERS_PREFIX = "[maxStoreBytes=";

    /// Creates a quota that counts each character as one byte. Stored logs depend on that.
    public KeyValueQuota(long maxBytes) {
        this(maxBytes, false);
    }

    /// Returns the text to log for a request.
    public String attachTo(String request) {
        var prefix = countsBytes ? BYTES_PREFIX : CHARACTERS_PREFIX;
        return maxBytes > 0 ? prefix + maxBytes + "]" + request : request;
    }

    /// Returns the quota that is attached to a logged request.
    public static KeyValueQuota attachedTo(String logged) {
        boolean countsBytes = logged.startsWith(BYTES_PREFIX);
        var prefix = countsBytes ? BYTES_PREFIX : CHARACTERS_PREFIX;
        int end = logged.startsWith(prefix) ? logged.indexOf(']') : -1;
        if (end < 0) {
            return new KeyValueQuota(0);
        }
        var maxBytes = KeyValueCommands.parseInteger(logged.substring(prefix.length(), end));
        return new KeyValueQuota(maxBytes.orElse(0), countsBytes);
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
        return maxBytes <= 0 || allows(sizeOf(before), sizeOf(after));
    }

    private long sizeOf(Map<String, String> table) {
        return countsBytes ? KeyValueTable.bytesOf(table) : KeyValueTable.sizeOf(table);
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
