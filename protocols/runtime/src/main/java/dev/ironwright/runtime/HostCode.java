package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.host.ReleasedDigest;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A protocol implementation: the factory for its hosts and client sessions. The main class of
/// a generated server implements this interface.
public interface HostCode {

    /// The protocol's name, such as `iron-rsl`.
    String protocol();

    /// The roles whose hosts are servers, in the order of the model. All others are clients.
    List<String> serverRoles();

    /// The parameters that a configuration may set, with their defaults.
    Map<String, String> parameters();

    /// Returns the same text for all accepted spellings of a parameter's value, such as `7` for
    /// `+07`. Returns the text unchanged if the name or the value is invalid.
    default String canonicalParameter(String name, String text) {
        return text;
    }

    /// Returns the parameters that may change between restarts and differ between servers.
    default List<String> tuningParameters() {
        return List.of();
    }

    /// Returns the values with which to replay journals that predate these parameters.
    default Map<String, String> legacyParameters() {
        return Map.of();
    }

    /// Identifies the code. Only code with the same digest may be a peer. A journal may also be
    /// replayed by [compatible code][#compatibleCodeDigests].
    default String codeDigest() {
        return ReleasedDigest.of(getClass());
    }

    /// Maps the digests of earlier code to the digest of the code that behaves identically. An
    /// entry applies only if its value is [#codeDigest], which does not cover this method.
    default Map<String, String> compatibleCodeDigests() {
        return Map.of();
    }

    /// Returns the timers of all roles, with their default durations.
    default List<ActionTimer> timers() {
        return List.of();
    }

    /// Returns the actions that model faults. Servers take them only in earlier journals.
    default List<String> faultActions() {
        return List.of();
    }

    /// Returns the year that starts with tick 0, or empty if no server reads its time in ticks.
    default Optional<Integer> clockEpoch() {
        return Optional.empty();
    }

    /// Returns whether each cluster chooses its epoch, for which [#clockEpoch] is the earliest.
    /// For internal use; this member is not public API.
    default boolean choosesClockEpoch() {
        return false;
    }

    /// Returns the actions that read the time, or empty if any action may.
    /// For internal use; this member is not public API.
    default Optional<List<String>> clockActions() {
        return Optional.empty();
    }

    /// Returns the components that may hold a tick of a fixed epoch, such as `Lease.until`.
    /// For internal use; this member is not public API.
    default List<String> tickComponents() {
        return List.of();
    }

    /// Returns a bound on the ticks for which a lease lasts, or empty if none is known.
    /// For internal use; this member is not public API.
    default Optional<Long> longestLease(Map<String, String> parameters) {
        return Optional.empty();
    }

    /// Returns whether the protocol relies on a limited skew between clocks. If so, each step has
    /// the time of the system clock, and a server waits if that is before one that it has read.
    default boolean limitsClockSkew() {
        return false;
    }

    /// Returns whether the protocol remains correct when packets are lost.
    boolean toleratesLoss();

    /// Returns whether the protocol requires FIFO delivery between each pair of hosts. If so, a
    /// skipped packet blocks later packets from the same source.
    default boolean ordered() {
        return false;
    }

    /// Returns whether the protocol runs over connections. Packets to a peer may then be dropped,
    /// but only if both hosts receive a [reset][#connectionReset], the receiver exactly at the gap.
    default boolean resetsConnections() {
        return false;
    }

    /// Returns the message that reports a reset connection to a host of this role, or empty if the
    /// role has no action for it.
    default Optional<byte[]> connectionReset(String role) {
        return Optional.empty();
    }

    /// Returns whether a host may receive a client's packet twice. If not, the runtime numbers the
    /// packets between clients and servers and delivers each once.
    default boolean toleratesDuplicates() {
        return true;
    }

    /// Returns whether a client's retry of this message is a new packet, which the host receives
    /// although it does not tolerate duplicates. That is so if the model's client repeats it.
    default boolean repeatsRequest(byte[] message) {
        return false;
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

    /// Creates a host in its initial state. [Host#drain] returns its initial messages.
    ///
    /// @param servers all servers, grouped by role
    /// @throws IllegalArgumentException if a parameter is unknown or out of range
    Host start(HostName hostName, List<HostName> servers, Map<String, String> parameters);

    /// Restores a host from the result of [Host#state].
    ///
    /// @throws IOException if the state cannot be decoded
    Host restore(
            HostName hostName,
            List<HostName> servers,
            Map<String, String> parameters,
            byte[] encodedState)
            throws IOException;

    /// Like [#restore], but the state may lack trailing components, which get their initial
    /// values. The caller must have verified the snapshot's checksum and owner.
    default Host restoreSnapshot(
            HostName hostName,
            List<HostName> servers,
            Map<String, String> parameters,
            byte[] encodedState)
            throws IOException {
        return restore(hostName, servers, parameters, encodedState);
    }

    /// Creates a client session.
    ///
    /// @throws UnsupportedOperationException if the protocol has no clients
    ClientSession session(
            HostName hostName, List<HostName> servers, Map<String, String> parameters);

    /// Returns the setting `NAME=VALUE` under which the protocol serves a [KeyValueClient]: an
    /// empty string if it always does, and no value if it never does.
    default Optional<String> keyValueSetting() {
        return Optional.empty();
    }

    /// Returns whether the key-value service executes conditional writes and transactions.
    default boolean supportsKeyValueTransactions() {
        return false;
    }
}
