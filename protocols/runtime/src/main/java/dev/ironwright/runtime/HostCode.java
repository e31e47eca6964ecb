package dev.ironwright.runtime;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A protocol as generated: it makes hosts, and conversations with them.
public interface HostCode {

    /// The protocol's name, such as `iron-rsl`.
    String protocol();

    /// The roles whose hosts are servers, in the order of the model. All others are clients.
    List<String> serverRoles();

    /// The parameters that a configuration may set, with their defaults.
    Map<String, String> parameters();

    /// Returns the parameters that may change between restarts and differ between servers.
    default List<String> tuningParameters() {
        return List.of();
    }

    /// Returns the values with which to replay journals that predate these parameters.
    default Map<String, String> legacyParameters() {
        return Map.of();
    }

    /// Identifies the code. Only code with the same digest may replay a journal or be a peer.
    default String codeDigest() {
        return CodeDigest.of(getClass());
    }

    /// False when the protocol was checked only where every packet arrives.
    boolean toleratesLoss();

    /// True when the protocol was checked only where packets of one pair of hosts arrive in order,
    /// so that a packet that is skipped holds back those behind it.
    default boolean ordered() {
        return false;
    }

    /// Returns whether a host may receive a client's packet twice. If not, the runtime numbers the
    /// packets between clients and servers and delivers each once.
    default boolean toleratesDuplicates() {
        return true;
    }

    /// Returns whether servers keep state for each client that is discarded when its session ends.
    /// Must be true if duplicates are not tolerated or there is a [ClientSession#farewell].
    default boolean expiresSessions() {
        return !toleratesDuplicates();
    }

    /// Returns whether the protocol evicts the sessions with the lowest request numbers.
    default boolean boundsSessions() {
        return false;
    }

    /// Returns the maximum number of characters in a request.
    default int maxRequestLength(Map<String, String> parameters) {
        return Integer.MAX_VALUE;
    }

    /// A host that starts for the first time. What it sends at once is in its [Host#drain].
    ///
    /// @param hosts all servers, role by role
    /// @throws IllegalArgumentException when a parameter is unknown or out of its range
    Host start(HostName self, List<HostName> hosts, Map<String, String> parameters);

    /// A host that goes on with the state that [Host#state] gave.
    ///
    /// @throws IOException when these bytes are no such state
    Host restore(HostName self, List<HostName> hosts, Map<String, String> parameters, byte[] state)
            throws IOException;

    /// Like [#restore], but the state may lack trailing components, which get their initial
    /// values. The caller must have verified the snapshot's checksum and owner.
    default Host restoreSnapshot(
            HostName self, List<HostName> hosts, Map<String, String> parameters, byte[] state)
            throws IOException {
        return restore(self, hosts, parameters, state);
    }

    /// A conversation of one client, when the protocol serves clients.
    ///
    /// @throws UnsupportedOperationException when it does not
    ClientSession session(HostName self, List<HostName> hosts, Map<String, String> parameters);

    /// Returns the setting `NAME=VALUE` under which the protocol serves a [KeyValueClient]: an
    /// empty string if it always does, and no value if it never does.
    default Optional<String> keyValueSetting() {
        return Optional.empty();
    }
}
