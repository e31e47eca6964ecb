package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.host.Snapshots;
import dev.ironwright.runtime.internal.host.StoredTypes;
import dev.ironwright.runtime.internal.host.Upgrade;
import dev.ironwright.runtime.internal.session.SessionHost;

import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The code, identity, membership and parameters needed to start one server.
///
/// @param hosts all servers including this one, grouped by role, in the same order on every
///   server
/// @param parameters overrides of the protocol's default parameters
public record HostSetup(
        HostCode code, HostName self, List<HostName> hosts, Map<String, String> parameters) {

    /// The version of the journal and snapshot formats. See `JournalRecordType`.
    private static final String FORMAT = "1";

    /// @throws IllegalArgumentException if `hosts` lacks `self` or contains duplicates
    public HostSetup {
        hosts = List.copyOf(hosts);
        parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
        if (!hosts.contains(self)) {
            throw new IllegalArgumentException(
                    "%s is not a server of this cluster; use one of %s".formatted(self, hosts));
        }
        if (new HashSet<>(hosts).size() < hosts.size()) {
            throw new IllegalArgumentException("the server list contains duplicates: " + hosts);
        }
    }

    /// For internal use; this member is not public API.
    public Host start() {
        var host = code.start(self, hosts, parameters);
        return code.expiresSessions() ? new SessionHost(this, host) : host;
    }

    /// For internal use; this member is not public API.
    public Host restore(byte[] state) throws IOException {
        return Snapshots.withLargeStack(() ->
                code.expiresSessions()
                        ? SessionHost.restore(this, state)
                        : code.restoreSnapshot(self, hosts, parameters, state));
    }

    /// Returns a mutable copy of the parameters, including defaults.
    /// For internal use; this member is not public API.
    public Map<String, String> allParameters() {
        var mergedParameters = new TreeMap<>(code.parameters());
        mergedParameters.putAll(parameters);
        return mergedParameters;
    }

    /// Returns [#identity()] with the name of the cluster.
    Map<String, String> identity(String cluster) {
        var identity = identity();
        identity.put("cluster", cluster);
        return identity;
    }

    /// Returns the properties of a data directory: its owner, code, parameters and stored types.
    public Map<String, String> identity() {
        var identity = new TreeMap<>(StoredTypes.of(start()));
        allParameters().forEach((name, value) -> identity.put(Upgrade.PARAMETER + name, value));
        identity.put(Upgrade.CODE, code.codeDigest());
        identity.put("format", FORMAT);
        identity.put("protocol", code.protocol());
        identity.put("host", self.toString());
        identity.put("servers", String.join(" ", hosts.stream().map(HostName::toString).toList()));
        return identity;
    }
}
