package dev.ironwright.runtime.internal.net;

import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostName;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/// The first frame on a TCP connection, which identifies the sender and its cluster.
///
/// @param host the sender; for a client, the first of its session names
/// @param names the number of consecutive session names of a client; 1 for a server
/// @param process a random ID that distinguishes two processes with the same name
public record Greeting(Cluster cluster, HostName host, int names, long process) {

    /// The maximum size of a greeting or refusal, in bytes.
    static final int MAX_BYTES = 1 << 16;

    /// The maximum number of session names per client.
    public static final int MAX_NAMES = 1 << 16;

    private static final String VERSION = "ironwright 1";
    private static final String REFUSAL = "refused: ";
    private static final String PARAMETER = "set.";

    /// The cluster identity that both ends of a connection must share.
    ///
    /// @param name distinguishes clusters that run the same protocol
    /// @param servers the names of all servers, in order
    public record Cluster(
            String name, String protocol, String servers, Map<String, String> parameters) {

        public static Cluster of(ClusterConfiguration configuration) {
            return new Cluster(
                    configuration.name(),
                    configuration.protocol(),
                    configuration.servers().toString(),
                    configuration.parameters());
        }
    }

    public byte[] bytes() {
        var text = new StringBuilder(VERSION).append('\n');
        line(text, "cluster", cluster.name);
        line(text, "protocol", cluster.protocol);
        line(text, "servers", cluster.servers);
        cluster.parameters.forEach((key, value) -> line(text, PARAMETER + key, value));
        line(text, "role", host.role());
        line(text, "index", Integer.toString(host.index()));
        line(text, "names", Integer.toString(names));
        line(text, "process", Long.toString(process));
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void line(StringBuilder text, String key, String value) {
        text.append(key).append('=').append(value).append('\n');
    }

    static byte[] refusal(String reason) {
        return (REFUSAL + reason).getBytes(StandardCharsets.UTF_8);
    }

    /// Parses the peer's first frame.
    ///
    /// @throws RefusedException if the frame is a refusal or not a valid greeting
    static Greeting read(byte[] bytes) throws RefusedException {
        var text = new String(bytes, StandardCharsets.UTF_8);
        if (text.startsWith(REFUSAL)) {
            throw new RefusedException(
                    CloseReason.REFUSED_BY_PEER, text.substring(REFUSAL.length()));
        }
        var lines = text.lines().toList();
        if (lines.isEmpty() || !lines.getFirst().equals(VERSION)) {
            throw new RefusedException(
                    CloseReason.NO_HELLO,
                    "the peer sent an unrecognized greeting; expected " + VERSION);
        }
        var values = new LinkedHashMap<String, String>();
        var parameters = new LinkedHashMap<String, String>();
        for (var line : lines.subList(1, lines.size())) {
            int equals = line.indexOf('=');
            if (equals < 0) {
                throw new RefusedException(
                        CloseReason.NO_HELLO, "the peer's greeting has a line without a value");
            }
            var key = line.substring(0, equals);
            var target = key.startsWith(PARAMETER) ? parameters : values;
            target.put(
                    key.startsWith(PARAMETER) ? key.substring(PARAMETER.length()) : key,
                    line.substring(equals + 1));
        }
        return read(values, parameters);
    }

    private static Greeting read(Map<String, String> values, Map<String, String> parameters)
            throws RefusedException {
        try {
            var cluster =
                    new Cluster(
                            values.getOrDefault("cluster", ""),
                            values.getOrDefault("protocol", ""),
                            values.getOrDefault("servers", ""),
                            parameters);
            var host =
                    new HostName(
                            values.getOrDefault("role", ""),
                            Integer.parseInt(values.getOrDefault("index", "")));
            int names = Integer.parseInt(values.getOrDefault("names", ""));
            if (host.index() < 0
                    || names < 1
                    || names > MAX_NAMES
                    || host.index() > Integer.MAX_VALUE - names) {
                throw new RefusedException(
                        CloseReason.NO_HELLO,
                        "the peer's greeting has an invalid host index or session count");
            }
            return new Greeting(
                    cluster, host, names, Long.parseLong(values.getOrDefault("process", "")));
        } catch (NumberFormatException e) {
            throw new RefusedException(
                    CloseReason.NO_HELLO, "the peer's greeting has an invalid number", e);
        }
    }

    /// Verifies that the other side is of the same cluster.
    ///
    /// @throws RefusedException if a setting differs
    public void checkSameCluster(Greeting other) throws RefusedException {
        requireSameSetting("protocol", cluster.protocol, other.cluster.protocol);
        requireSameSetting("cluster", cluster.name, other.cluster.name);
        requireSameSetting("servers", cluster.servers, other.cluster.servers);
        // Servers compare parameters in their Handshake, where tuning parameters are exempt.
    }

    /// Verifies that this greeting comes from the server that was dialed.
    public void checkSender(HostName expected) throws RefusedException {
        if (!host.equals(expected)) {
            throw new RefusedException(
                    CloseReason.WRONG_NAME,
                    ("expected %s at this address, but found %s; check the host"
                                    + " entries in the configuration")
                            .formatted(expected, host));
        }
    }

    private void requireSameSetting(String setting, String ownValue, String peerValue)
            throws RefusedException {
        if (!ownValue.equals(peerValue)) {
            throw new RefusedException(
                    CloseReason.OTHER_CLUSTER,
                    ("the %s setting differs: %s has %s, but its peer has %s; use the"
                                    + " same configuration on both")
                            .formatted(setting, host, ownValue, peerValue));
        }
    }
}
