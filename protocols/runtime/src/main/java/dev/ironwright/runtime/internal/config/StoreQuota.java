package dev.ironwright.runtime.internal.config;

import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.TcpTransport;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/// Derives the default quota of a key-value service from the server's heap.
public final class StoreQuota {

    private static final String PARAMETER = "maxStoreBytes";
    private static final String UNIT_PARAMETER = "quotaCountsBytes";
    private static final String AUTOMATIC = "-1";

    /// Writing and verifying a snapshot takes several copies of the store.
    private static final int HEAP_PER_STORED_BYTE = 16;

    /// Below this size, a replica's log takes as much of a snapshot as its store.
    private static final long SMALL_HEAP_BYTES = 256L << 20;

    /// A state transfer is one message, which also holds the cached replies.
    private static final long MAX_AUTOMATIC_BYTES = TcpTransport.SERVER_FRAME / 2;

    private StoreQuota() {}

    /// Returns whether the parameters make the protocol a key-value service.
    public static boolean hasStore(HostCode code, Map<String, String> parameters) {
        var required = code.keyValueSetting();
        if (required.isEmpty() || required.get().isEmpty()) {
            return required.isPresent();
        }
        return parameters.entrySet().stream()
                .map(it -> it.getKey() + "=" + code.canonicalParameter(it.getKey(), it.getValue()))
                .anyMatch(required.get()::equalsIgnoreCase);
    }

    /// Returns the quota in resolved parameters, which is 0 if the store is unlimited.
    /// The result is empty if the protocol has no store or no such parameter.
    public static OptionalLong of(HostCode code, Map<String, String> parameters) {
        var text = code.canonicalParameter(PARAMETER, parameters.getOrDefault(PARAMETER, ""));
        try {
            return hasStore(code, parameters)
                    ? OptionalLong.of(Math.max(0, Long.parseLong(text)))
                    : OptionalLong.empty();
        } catch (NumberFormatException _) {
            return OptionalLong.empty();
        }
    }

    /// Returns the parameters with a number in place of an automatic quota. The number is a power
    /// of two, so that servers with similar heaps have equal parameters.
    public static Map<String, String> resolve(
            HostCode code, Map<String, String> parameters, long heapBytes) {
        if (code.keyValueSetting().isEmpty() || !code.tuningParameters().contains(PARAMETER)) {
            return parameters;
        }
        var resolved = new HashMap<>(code.parameters());
        resolved.putAll(parameters);
        if (code.canonicalParameter(PARAMETER, resolved.getOrDefault(PARAMETER, ""))
                .equals(AUTOMATIC)) {
            resolved.put(PARAMETER, Long.toString(automaticQuota(heapBytes)));
        }
        return resolved;
    }

    private static long automaticQuota(long heapBytes) {
        // Some collectors report slightly less than -Xmx. An unlimited heap is Long.MAX_VALUE.
        long nominalHeapBytes = Math.min(heapBytes, Long.MAX_VALUE / 2) + heapBytes / 7;
        long share = nominalHeapBytes / HEAP_PER_STORED_BYTE;
        return Math.min(
                Long.highestOneBit(nominalHeapBytes < SMALL_HEAP_BYTES ? share / 2 : share),
                MAX_AUTOMATIC_BYTES);
    }

    /// Returns whether the service measures its store in bytes rather than characters.
    public static boolean countsBytes(HostCode code, Map<String, String> parameters) {
        var text = parameters.getOrDefault(UNIT_PARAMETER, "false");
        return code.canonicalParameter(UNIT_PARAMETER, text).equals("true");
    }
}
