package dev.ironwright.runtime.internal.net;

import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostName;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The first frame on a TCP connection, which identifies the sender and its cluster.
///
/// @param sender the sender; for a client, the first of its session names
/// @param sessionCount the number of consecutive session names of a client; 1 for a server
/// @param processId a random ID that distinguishes two processes with the same name
/// @param messages the signatures of the sender's requests and replies; empty without a schema
/// @param isLeader whether the sender leads; empty unless it is a server of a model with leaders
public record Greeting(
        ClusterIdentity cluster,
        HostName sender,
        int sessionCount,
        long processId,
        String messages,
        Optional<Boolean> isLeader) {

    /// The maximum size of a greeting or refusal, in bytes.
    static final int MAX_BYTES = 1 << 16;

    /// The maximum number of session names per client.
    public static final int MAX_SESSIONS = 1 << 16;

    private static final String VERSION_LINE = "ironwright 1";
    private static final String REJECTION_PREFIX = "refused: ";
    private static final String PARAMETER_KEY_PREFIX = "set.";

    /// The cluster identity that both ends of a connection must share.
    ///
    /// @param name distinguishes clusters that run the same protocol
    /// @param serverNames the names of all servers, in order
    public record ClusterIdentity(
            String name, String protocol, String serverNames, Map<String, String> parameters) {

        public static ClusterIdentity of(ClusterConfiguration configuration) {
            return new ClusterIdentity(
                    configuration.name(),
                    configuration.protocol(),
                    configuration.servers().toString(),
                    configuration.parameters());
        }
    }

    public Greeting(ClusterIdentity cluster, HostName sender, int sessionCount, long processId) {
        this(cluster, sender, sessionCount, processId, "", Optional.empty());
    }

    public Greeting withMessages(String signatures) {
        return new Greeting(cluster, sender, sessionCount, processId, signatures, isLeader);
    }

    public Greeting withLeadership(Optional<Boolean> leads) {
        return new Greeting(cluster, sender, sessionCount, processId, messages, leads);
    }

    public byte[] encode() {
        var text = new StringBuilder(VERSION_LINE).append('\n');
        appendKeyValue(text, "cluster", cluster.name);
        appendKeyValue(text, "protocol", cluster.protocol);
        appendKeyValue(text, "servers", cluster.serverNames);
        cluster.parameters.forEach(
                (key, value) -> appendKeyValue(text, PARAMETER_KEY_PREFIX + key, value));
        appendKeyValue(text, "role", sender.role());
        appendKeyValue(text, "index", Integer.toString(sender.index()));
        appendKeyValue(text, "names", Integer.toString(sessionCount));
        appendKeyValue(text, "process", Long.toString(processId));
        if (!messages.isEmpty()) {
            appendKeyValue(text, "messages", messages);
        }
        isLeader.ifPresent(it -> appendKeyValue(text, "leader", it.toString()));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void appendKeyValue(StringBuilder text, String key, String value) {
        text.append(key).append('=').append(value).append('\n');
    }

    static byte[] encodeRejection(String reason) {
        return (REJECTION_PREFIX + reason).getBytes(StandardCharsets.UTF_8);
    }

    /// Parses the peer's first frame.
    ///
    /// @throws PeerRejectedException if the frame is a refusal or not a valid greeting
    static Greeting read(byte[] bytes) throws PeerRejectedException {
        var text = new String(bytes, StandardCharsets.UTF_8);
        if (text.startsWith(REJECTION_PREFIX)) {
            throw new PeerRejectedException(
                    CloseReason.REFUSED_BY_PEER, text.substring(REJECTION_PREFIX.length()));
        }
        var lines = text.lines().toList();
        if (lines.isEmpty() || !lines.getFirst().equals(VERSION_LINE)) {
            throw new PeerRejectedException(
                    CloseReason.NO_HELLO,
                    "the peer sent an unrecognized greeting; expected " + VERSION_LINE);
        }
        var valuesByKey = new LinkedHashMap<String, String>();
        var parameters = new LinkedHashMap<String, String>();
        for (var line : lines.subList(1, lines.size())) {
            int equalsIndex = line.indexOf('=');
            if (equalsIndex < 0) {
                throw new PeerRejectedException(
                        CloseReason.NO_HELLO, "the peer's greeting has a line without a value");
            }
            var key = line.substring(0, equalsIndex);
            var targetMap = key.startsWith(PARAMETER_KEY_PREFIX) ? parameters : valuesByKey;
            targetMap.put(
                    key.startsWith(PARAMETER_KEY_PREFIX)
                            ? key.substring(PARAMETER_KEY_PREFIX.length())
                            : key,
                    line.substring(equalsIndex + 1));
        }
        return fromValues(valuesByKey, parameters);
    }

    private static Greeting fromValues(
            Map<String, String> valuesByKey, Map<String, String> parameters)
            throws PeerRejectedException {
        try {
            var cluster =
                    new ClusterIdentity(
                            valuesByKey.getOrDefault("cluster", ""),
                            valuesByKey.getOrDefault("protocol", ""),
                            valuesByKey.getOrDefault("servers", ""),
                            parameters);
            var sender =
                    new HostName(
                            valuesByKey.getOrDefault("role", ""),
                            Integer.parseInt(valuesByKey.getOrDefault("index", "")));
            int sessionCount = Integer.parseInt(valuesByKey.getOrDefault("names", ""));
            if (sender.index() < 0
                    || sessionCount < 1
                    || sessionCount > MAX_SESSIONS
                    || sender.index() > Integer.MAX_VALUE - sessionCount) {
                throw new PeerRejectedException(
                        CloseReason.NO_HELLO,
                        "the peer's greeting has an invalid host index or session count");
            }
            return new Greeting(
                    cluster,
                    sender,
                    sessionCount,
                    Long.parseLong(valuesByKey.getOrDefault("process", "")),
                    valuesByKey.getOrDefault("messages", ""),
                    Optional.ofNullable(valuesByKey.get("leader")).map(Boolean::valueOf));
        } catch (NumberFormatException e) {
            throw new PeerRejectedException(
                    CloseReason.NO_HELLO, "the peer's greeting has an invalid number", e);
        }
    }

    /// Verifies that the other side is of the same cluster.
    ///
    /// @throws PeerRejectedException if a setting differs
    public void checkSameCluster(Greeting peerGreeting) throws PeerRejectedException {
        requireSameSetting("protocol", cluster.protocol, peerGreeting.cluster.protocol);
        requireSameSetting("cluster", cluster.name, peerGreeting.cluster.name);
        requireSameSetting("servers", cluster.serverNames, peerGreeting.cluster.serverNames);
        // Servers compare parameters in their Handshake, where tuning parameters are exempt.
    }

    /// Verifies that this greeting comes from the server that was dialed.
    public void checkSender(HostName expectedSender) throws PeerRejectedException {
        if (!sender.equals(expectedSender)) {
            throw new PeerRejectedException(
                    CloseReason.WRONG_NAME,
                    ("expected %s at this address, but found %s; check the host"
                                    + " entries in the configuration")
                            .formatted(expectedSender, sender));
        }
    }

    private void requireSameSetting(String settingName, String ownValue, String peerValue)
            throws PeerRejectedException {
        if (!ownValue.equals(peerValue)) {
            throw new PeerRejectedException(
                    CloseReason.OTHER_CLUSTER,
                    ("the %s setting differs: %s has %s, but its peer has %s; use the"
                                    + " same configuration on both")
                            .formatted(settingName, sender, ownValue, peerValue));
        }
    }
}
