package dev.ironwright.runtime.internal.status;

import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.internal.config.StoreQuota;
import dev.ironwright.runtime.internal.session.SessionHost;

import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The size of a server's key-value store, and its quota.
///
/// The store is the least deeply nested record of the state that has a `Map<String, String>`.
/// It is found by reflection, because a generated accessor would change the code digest.
///
/// @param quotaBytes 0 if the store is unlimited
public record StoreUsage(long bytes, long quotaBytes) {

    private static final String TABLE_TYPE = "java.util.Map<java.lang.String, java.lang.String>";

    /// Measures the store, if the host has one. Must not run concurrently with the host.
    public static Optional<StoreUsage> of(HostSetup setup, Host host) {
        var parameters = setup.allParameters();
        var quota = StoreQuota.of(setup.code(), parameters);
        if (quota.isEmpty()) {
            return Optional.empty();
        }
        var generatedHost = host instanceof SessionHost sessions ? sessions.innerHost() : host;
        var sizeMethod = StoreQuota.countsBytes(setup.code(), parameters) ? "bytesOf" : "sizeOf";
        try {
            return measure(generatedHost, sizeMethod)
                    .map(bytes -> new StoreUsage(bytes, quota.getAsLong()));
        } catch (ReflectiveOperationException _) {
            return Optional.empty(); // The host is handwritten, or does not use KeyValueTable.
        }
    }

    private static Optional<Long> measure(Host host, String sizeMethod)
            throws ReflectiveOperationException {
        if (!(call(host.getClass().getDeclaredMethod("saved"), host) instanceof Record state)) {
            return Optional.empty();
        }
        var recordsToVisit = new ArrayDeque<>(List.of(state));
        while (!recordsToVisit.isEmpty()) {
            var owner = recordsToVisit.remove();
            for (var component : owner.getClass().getRecordComponents()) {
                var value = call(component.getAccessor(), owner);
                if (component.getGenericType().getTypeName().equals(TABLE_TYPE)) {
                    return Optional.of(sizeOf(owner, value, host.getClass(), sizeMethod));
                }
                if (value instanceof Record nested) {
                    recordsToVisit.add(nested);
                }
            }
        }
        return Optional.empty();
    }

    /// A store that holds more than its table declares `long bytes()`.
    private static long sizeOf(Record store, Object table, Class<?> hostClass, String sizeMethod)
            throws ReflectiveOperationException {
        for (var method : store.getClass().getDeclaredMethods()) {
            if (method.getName().equals("bytes")
                    && method.getParameterCount() == 0
                    && method.getReturnType() == long.class) {
                return (long) call(method, store);
            }
        }
        var tables =
                hostClass
                        .getClassLoader()
                        .loadClass(hostClass.getPackageName() + ".runtime.KeyValueTable");
        return (long) tables.getMethod(sizeMethod, Map.class).invoke(null, table);
    }

    private static Object call(Method method, Object target) throws ReflectiveOperationException {
        method.setAccessible(true);
        return method.invoke(target);
    }

    /// Returns whether the store has reached 90% of its quota. It rarely reaches the quota
    /// itself, because the write that would exceed it is rejected.
    public boolean isNearlyFull() {
        return quotaBytes > 0 && bytes >= quotaBytes - quotaBytes / 10;
    }
}
