package dev.ironwright.benchmarks.microraft;

import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.NumberedSession;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The client protocol of the MicroRaft benchmark. Each request and response is a sequence
/// number followed by a payload.
public final class MicroRaftCode implements HostCode {

    @Override
    public String protocol() {
        return "microraft";
    }

    @Override
    public List<String> serverRoles() {
        return List.of("replica");
    }

    @Override
    public Map<String, String> parameters() {
        return Map.of();
    }

    @Override
    public boolean toleratesLoss() {
        return true;
    }

    @Override
    public Host start(HostName ownHostName, List<HostName> hosts, Map<String, String> parameters) {
        throw new UnsupportedOperationException(
                "start MicroRaft servers with MicroRaftServer instead");
    }

    @Override
    public Host restore(
            HostName ownHostName,
            List<HostName> hosts,
            Map<String, String> parameters,
            byte[] state) {
        return start(ownHostName, hosts, parameters);
    }

    @Override
    public ClientSession session(
            HostName ownHostName, List<HostName> hosts, Map<String, String> parameters) {
        return new NumberedSession(hosts, new MessageCodec());
    }

    /// Encodes a request or response with its sequence number.
    static byte[] withSequenceNumber(long sequenceNumber, byte[] payload) {
        return ByteBuffer.allocate(Long.BYTES + payload.length)
                .putLong(sequenceNumber)
                .put(payload)
                .array();
    }

    private static final class MessageCodec implements NumberedSession.Wording {

        @Override
        public byte[] request(long sequenceNumber, byte[] payload) {
            return withSequenceNumber(sequenceNumber, payload);
        }

        @Override
        public Optional<NumberedSession.Answer> answer(byte[] message) {
            var bytes = ByteBuffer.wrap(message);
            var sequenceNumber = bytes.getLong();
            var payload = new byte[bytes.remaining()];
            bytes.get(payload);
            return Optional.of(new NumberedSession.Answer(sequenceNumber, payload));
        }
    }
}
