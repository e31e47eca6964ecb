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
    public Host start(HostName self, List<HostName> hosts, Map<String, String> parameters) {
        throw new UnsupportedOperationException(
                "start MicroRaft servers with MicroRaftServer instead");
    }

    @Override
    public Host restore(
            HostName self, List<HostName> hosts, Map<String, String> parameters, byte[] state) {
        return start(self, hosts, parameters);
    }

    @Override
    public ClientSession session(
            HostName self, List<HostName> hosts, Map<String, String> parameters) {
        return new NumberedSession(hosts, new Wording());
    }

    /// Encodes a request or response with its sequence number.
    static byte[] numbered(long number, byte[] content) {
        return ByteBuffer.allocate(Long.BYTES + content.length)
                .putLong(number)
                .put(content)
                .array();
    }

    private static final class Wording implements NumberedSession.Wording {

        @Override
        public byte[] request(long number, byte[] content) {
            return numbered(number, content);
        }

        @Override
        public Optional<NumberedSession.Answer> answer(byte[] message) {
            var bytes = ByteBuffer.wrap(message);
            var number = bytes.getLong();
            var content = new byte[bytes.remaining()];
            bytes.get(content);
            return Optional.of(new NumberedSession.Answer(number, content));
        }
    }
}
