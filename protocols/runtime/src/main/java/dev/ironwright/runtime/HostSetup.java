package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.host.CodeDigest;
import dev.ironwright.runtime.internal.host.TickRange;
import dev.ironwright.runtime.internal.io.LargeStack;
import dev.ironwright.runtime.internal.machine.MachineFormat;
import dev.ironwright.runtime.internal.schema.ExportedSchema;
import dev.ironwright.runtime.internal.schema.IdentityKeys;
import dev.ironwright.runtime.internal.schema.StoredSchema;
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
    private static final String STORAGE_FORMAT_VERSION = "1";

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
        return code.expiresSessions() ? new SessionHost(code, self, hosts, parameters, host) : host;
    }

    /// For internal use; this member is not public API.
    public Host restore(byte[] encodedState) throws IOException {
        return LargeStack.call(() ->
                code.expiresSessions()
                        ? SessionHost.restore(code, self, hosts, parameters, encodedState)
                        : code.restoreSnapshot(self, hosts, parameters, encodedState));
    }

    /// Returns a mutable copy of the parameters, including defaults.
    /// For internal use; this member is not public API.
    public Map<String, String> allParameters() {
        var mergedParameters = new TreeMap<>(code.parameters());
        mergedParameters.putAll(parameters);
        return mergedParameters;
    }

    /// Returns [#identity()] with the name of the cluster.
    Map<String, String> identityInCluster(String clusterName) {
        var identityProperties = identity();
        identityProperties.put("cluster", clusterName);
        return identityProperties;
    }

    /// Returns the properties of a data directory: its owner, code, parameters and stored types.
    public Map<String, String> identity() {
        var hostClass = code.start(self, hosts, parameters).getClass();
        var identityProperties =
                new TreeMap<>(
                        StoredSchema.propertiesOf(ExportedSchema.of(code.getClass()), hostClass));
        allParameters()
                .forEach((name, value) ->
                        identityProperties.put(IdentityKeys.PARAMETER_PREFIX + name, value));
        identityProperties.put(IdentityKeys.CODE_DIGEST, code.codeDigest());
        CodeDigest.of(code).ifPresent(it -> it.addTo(identityProperties));
        code.clockEpoch()
                .filter(year -> code.choosesClockEpoch() || year != TickRange.DEFAULT.year())
                .map(year -> code.choosesClockEpoch() ? "cluster" : year.toString())
                .ifPresent(epoch -> identityProperties.put(IdentityKeys.CLOCK_EPOCH, epoch));
        MachineFormat.of(code.getClass()).addTo(identityProperties);
        identityProperties.put("format", STORAGE_FORMAT_VERSION);
        identityProperties.put("protocol", code.protocol());
        identityProperties.put("host", self.toString());
        identityProperties.put(
                "servers", String.join(" ", hosts.stream().map(HostName::toString).toList()));
        return identityProperties;
    }
}
