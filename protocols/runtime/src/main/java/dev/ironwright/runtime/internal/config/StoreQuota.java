package dev.ironwright.runtime.internal.config;

import dev.ironwright.runtime.HostCode;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/// Derives the default quota of a key-value service from the server's heap.
public final class StoreQuota {

    private static final String PARAMETER = "maxStoreBytes";
    private static final String AUTOMATIC = "-1";

    /// Writing and verifying a snapshot takes several copies of the store.
    private static final int HEAP_PER_STORED_BYTE = 16;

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
            // Some collectors report slightly less than -Xmx.
            long nominalHeapBytes = heapBytes + heapBytes / 7;
            resolved.put(
                    PARAMETER,
                    Long.toString(Long.highestOneBit(nominalHeapBytes / HEAP_PER_STORED_BYTE)));
        }
        return resolved;
    }
}
