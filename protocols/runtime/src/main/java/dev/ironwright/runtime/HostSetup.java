package dev.ironwright.runtime;

import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// One host of one system: what it runs, who it is, and with whom.
///
/// @param hosts all servers, role by role, this one among them; the same list on every host
/// @param parameters those that differ from the defaults
public record HostSetup(
        HostCode code, HostName self, List<HostName> hosts, Map<String, String> parameters) {

    /// Another number when journals or snapshots say things in another way; see [Change].
    private static final String FORMAT = "1";

    /// @throws IllegalArgumentException when the host is none of the servers, or one is named twice
    public HostSetup {
        hosts = List.copyOf(hosts);
        parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
        if (!hosts.contains(self)) {
            throw new IllegalArgumentException(
                    "the host is none of the servers: host=%s servers=%s".formatted(self, hosts));
        }
        if (new HashSet<>(hosts).size() < hosts.size()) {
            throw new IllegalArgumentException("a server is named twice: servers=" + hosts);
        }
    }

    Host start() {
        var host = code.start(self, hosts, parameters);
        return code.expiresSessions() ? new SessionHost(this, host) : host;
    }

    Host restore(byte[] state) throws IOException {
        return Snapshots.withLargeStack(() ->
                code.expiresSessions()
                        ? SessionHost.restore(this, state)
                        : code.restoreSnapshot(self, hosts, parameters, state));
    }

    /// Returns a mutable copy of the parameters, including defaults.
    Map<String, String> allParameters() {
        var all = new TreeMap<>(code.parameters());
        all.putAll(parameters);
        return all;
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
