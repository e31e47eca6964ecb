package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostSetup;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/// Decides whether a data directory can be opened with the current code and parameters.
///
/// @param stored the properties under which the journal was written
/// @param wanted the properties of this process
/// @param forced whether the operator has disabled the checks for this start
public record Upgrade(
        HostSetup setup, Map<String, String> stored, Map<String, String> wanted, boolean forced) {

    public static final String CODE = "code";
    public static final String PARAMETER = "parameter ";

    /// The digest of the replicated state machine when the code last changed.
    public static final String BASELINE = "upgrade state";

    private static final String PREVIOUS_CODE = "upgrade previous code";
    private static final String PREVIOUS_BASELINE = "upgrade previous state";

    /// Rejects changes that are unsafe even after a clean shutdown.
    public void check() throws IOException {
        for (var entry : stored.entrySet()) {
            var currentValue = wanted.getOrDefault(entry.getKey(), entry.getValue());
            if (!forced && !currentValue.equals(entry.getValue())) {
                check(entry.getKey(), entry.getValue(), currentValue);
            }
        }
    }

    private void check(String key, String storedValue, String currentValue) throws IOException {
        if (key.equals("cluster")) {
            throw new IOException(
                    "the data directory belongs to cluster %s, not %s. Start %s with its own directory."
                            .formatted(storedValue, currentValue, setup.self()));
        }
        var tuning = new TreeSet<>(setup.code().tuningParameters());
        if (key.startsWith(PARAMETER) && !tuning.contains(key.substring(PARAMETER.length()))) {
            throw new IOException(
                    "%s is %s, but the data directory was written with %s. Restore that value. Only parameters marked @Tuning can change: %s"
                            .formatted(key, currentValue, storedValue, tuning));
        }
        if (key.startsWith(StoredTypes.PREFIX) && !currentValue.startsWith(storedValue)) {
            throw new IOException(
                    "stored %s has changed from %s to %s. Restore its declaration, and append a new case or state component instead."
                            .formatted(key, storedValue, currentValue));
        }
    }

    /// Returns whether the data directory was written by different protocol code than this
    /// process runs. Returns false if the directory has no code digest, as in early releases.
    private boolean changesCode() {
        return stored.containsKey(CODE) && !Objects.equals(stored.get(CODE), wanted.get(CODE));
    }

    /// Rejects replaying a journal through code that did not write it.
    void checkReplay() throws IOException {
        if (changesCode() && !forced) {
            throw new IOException(
                    "the code has changed (digest %s, was %s), and replaying the journal through it could change acknowledged results. Start %s with the previous code, stop it with SIGTERM, then upgrade."
                            .formatted(wanted.get(CODE), stored.get(CODE), setup.self()));
        }
    }

    /// Returns the flag that makes generated hash collections iterate in hash order, if the journal
    /// was written by a release without code digests, which used that order.
    @SuppressWarnings("unchecked")
    Optional<ScopedValue<Boolean>> hashOrder() {
        if (stored.isEmpty() || stored.containsKey(CODE)) {
            return Optional.empty();
        }
        var generatedClass = setup.code().getClass();
        try {
            var order =
                    Class.forName(
                            generatedClass.getPackageName() + ".runtime.ValueOrder",
                            true,
                            generatedClass.getClassLoader());
            return Optional.of((ScopedValue<Boolean>) order.getField("HASH_ORDER").get(null));
        } catch (ReflectiveOperationException _) {
            return Optional.empty(); // The model uses no hash collections.
        }
    }

    /// Returns the setup that wrote the journal.
    HostSetup previous() {
        var parameters = setup.allParameters();
        parameters.putAll(setup.code().parameters());
        parameters.putAll(setup.code().legacyParameters());
        parameters.replaceAll((name, value) -> stored.getOrDefault(PARAMETER + name, value));
        return new HostSetup(setup.code(), setup.self(), setup.hosts(), parameters);
    }

    /// Returns the properties to store for the recovered host.
    Map<String, String> properties(Host host) {
        var newProperties = new TreeMap<>(wanted);
        if (forced) {
            return newProperties;
        }
        if (!changesCode()) {
            stored.forEach(newProperties::putIfAbsent);
            return newProperties;
        }
        var state = host.stateMachine().map(CodeDigest::hash).orElse("");
        var baseline = stored.getOrDefault(BASELINE, "");
        if (state.equals(baseline) && Objects.equals(stored.get(PREVIOUS_CODE), wanted.get(CODE))) {
            // The upgrade is rolled back before it has changed the state.
            newProperties.put(BASELINE, stored.getOrDefault(PREVIOUS_BASELINE, ""));
        } else {
            newProperties.put(BASELINE, state);
            newProperties.put(PREVIOUS_CODE, stored.getOrDefault(CODE, ""));
            newProperties.put(PREVIOUS_BASELINE, baseline);
        }
        return newProperties;
    }
}
