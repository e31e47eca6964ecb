package dev.ironwright.runtime;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// A test protocol whose servers echo a request after enough peers have received it.
public final class EchoCode implements HostCode {

    private static final byte FORWARD = 1;
    private static final byte SEEN = 2;

    private final int others;

    /// The servers to which the sessions have sent a request before any retry.
    final Set<HostName> firstDestinations = ConcurrentHashMap.newKeySet();

    /// The lengths of the requests that the sessions have sent.
    final Set<Integer> requestLengths = ConcurrentHashMap.newKeySet();

    /// Creates servers that reply once one peer has received the request.
    public EchoCode() {
        this(1);
    }

    /// @param others the default number of peers that must receive a request before the reply
    EchoCode(int others) {
        this.others = others;
    }

    @Override
    public String protocol() {
        return "echo";
    }

    @Override
    public List<String> serverRoles() {
        return List.of("replica");
    }

    @Override
    public Map<String, String> parameters() {
        return Map.of("others", Integer.toString(others));
    }

    @Override
    public boolean toleratesLoss() {
        return true;
    }

    @Override
    public Host start(HostName self, List<HostName> hosts, Map<String, String> parameters) {
        int requiredPeers = Integer.parseInt(parameters.get("others"));
        if (requiredPeers < 0 || requiredPeers >= hosts.size()) {
            throw new IllegalArgumentException("out of range: others=" + requiredPeers);
        }
        return new Echo(hosts.stream().filter(host -> !host.equals(self)).toList(), requiredPeers);
    }

    @Override
    public Host restore(
            HostName self, List<HostName> hosts, Map<String, String> parameters, byte[] state) {
        return start(self, hosts, parameters);
    }

    @Override
    public ClientSession session(
            HostName self, List<HostName> hosts, Map<String, String> parameters) {
        return new Session(hosts);
    }

    private static final class Echo implements Host {

        private final List<HostName> others;
        private final int requiredPeers;
        private final Map<HostName, Long> answered = new HashMap<>();
        private final Map<HostName, Integer> seen = new HashMap<>();
        private List<Sent> sent = new ArrayList<>();
        private long requests;

        Echo(List<HostName> others, int requiredPeers) {
            this.others = others;
            this.requiredPeers = requiredPeers;
        }

        @Override
        public Reception receive(HostName source, byte[] message, long now) {
            if (message.length < Long.BYTES) {
                return Reception.MALFORMED;
            }
            if (!source.role().equals("client")) {
                receiveFromPeer(source, ByteBuffer.wrap(message));
                return Reception.TAKEN;
            }
            requests++;
            if (requiredPeers == 0) {
                sent.add(new Sent(source, message));
                return Reception.TAKEN;
            }
            seen.put(source, 0);
            others.forEach(
                    other -> sent.add(new Sent(other, wrap(FORWARD, source.index(), message))));
            return Reception.TAKEN;
        }

        private void receiveFromPeer(HostName source, ByteBuffer in) {
            byte kind = in.get();
            var client = new HostName("client", in.getInt());
            var message = new byte[in.remaining()];
            in.get(message);
            if (kind == FORWARD) {
                sent.add(new Sent(source, wrap(SEEN, client.index(), message)));
                return;
            }
            long number = ByteBuffer.wrap(message).getLong();
            if (answered.getOrDefault(client, 0L) < number
                    && seen.merge(client, 1, Integer::sum) >= requiredPeers) {
                answered.put(client, number);
                sent.add(new Sent(client, message));
            }
        }

        private static byte[] wrap(byte kind, int client, byte[] message) {
            return ByteBuffer.allocate(1 + Integer.BYTES + message.length)
                    .put(kind)
                    .putInt(client)
                    .put(message)
                    .array();
        }

        @Override
        public boolean act(long now) {
            return false;
        }

        @Override
        public List<Sent> drain() {
            var all = sent;
            sent = new ArrayList<>();
            return all;
        }

        @Override
        public Supplier<byte[]> state() {
            return () -> new byte[0];
        }

        @Override
        public Map<String, String> fields() {
            return Map.of("requests", Long.toString(requests));
        }
    }

    private final class Session implements ClientSession {

        private final List<HostName> servers;
        private int preferred;
        private long number;
        private byte[] message = {};

        Session(List<HostName> servers) {
            this.servers = servers;
        }

        @Override
        public List<Host.Sent> ask(byte[] request) {
            requestLengths.add(request.length);
            firstDestinations.add(servers.get(preferred));
            number++;
            message =
                    ByteBuffer.allocate(Long.BYTES + request.length)
                            .putLong(number)
                            .put(request)
                            .array();
            return List.of(new Host.Sent(servers.get(preferred), message));
        }

        @Override
        public void prefer(HostName server) {
            preferred = servers.indexOf(server);
        }

        @Override
        public List<Host.Sent> askAgain() {
            preferred = (preferred + 1) % servers.size();
            return List.of(new Host.Sent(servers.get(preferred), message));
        }

        @Override
        public Heard hear(HostName source, byte[] reply) {
            var in = ByteBuffer.wrap(reply);
            if (in.getLong() != number) {
                return new Heard(Optional.empty(), List.of());
            }
            var answer = new byte[in.remaining()];
            in.get(answer);
            return new Heard(Optional.of(answer), List.of());
        }
    }
}
