package dev.ironwright.runtime;

import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// A loss-tolerant test protocol in which hosts broadcast increasing counters. It fails on a
/// duplicated or reordered message.
final class Beacons implements HostCode {

    static final int LAST = 200;
    private static final long INTERVAL_MILLIS = 10;
    private static final int PADDING = 100;

    @Override
    public String protocol() {
        return "beacons";
    }

    @Override
    public List<String> serverRoles() {
        return List.of("beacon");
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
        return new Beacon(self, hosts);
    }

    @Override
    public Host restore(
            HostName self, List<HostName> hosts, Map<String, String> parameters, byte[] state)
            throws IOException {
        var beacon = new Beacon(self, hosts);
        var in = new ByteReader(ByteBuffer.wrap(state));
        beacon.next = in.readVarLong();
        for (int i = 0; i < hosts.size(); i++) {
            beacon.latest[i] = in.readVarLong();
        }
        return beacon;
    }

    @Override
    public ClientSession session(
            HostName self, List<HostName> hosts, Map<String, String> parameters) {
        throw new UnsupportedOperationException("beacons have no clients");
    }

    /// A host that broadcasts its counter periodically.
    static final class Beacon implements Host {
        private final HostName self;
        private final List<HostName> hosts;
        private final long[] latest;
        private List<Sent> sent = new ArrayList<>();
        private long next;

        private Beacon(HostName self, List<HostName> hosts) {
            this.self = self;
            this.hosts = hosts;
            latest = new long[hosts.size()];
        }

        /// Returns the latest counter value known for each host.
        long[] latest() {
            return latest;
        }

        @Override
        public Reception receive(HostName source, byte[] message, long now) {
            long number = ByteBuffer.wrap(message).getLong();
            int from = hosts.indexOf(source);
            if (number <= latest[from]) {
                throw new IllegalStateException(
                        "a number came twice or late: host=%s source=%s number=%d heard=%d"
                                .formatted(self, source, number, latest[from]));
            }
            latest[from] = number;
            return Reception.TAKEN;
        }

        @Override
        public boolean act(long now) {
            int ownIndex = hosts.indexOf(self);
            if (now < next || latest[ownIndex] == LAST) {
                return false;
            }
            next = now + INTERVAL_MILLIS;
            latest[ownIndex]++;
            for (var host : hosts) {
                if (!host.equals(self)) {
                    var message = ByteBuffer.allocate(PADDING).putLong(latest[ownIndex]).array();
                    sent.add(new Sent(host, message));
                }
            }
            return true;
        }

        @Override
        public List<Sent> drain() {
            var drained = sent;
            sent = new ArrayList<>();
            return drained;
        }

        @Override
        public Supplier<byte[]> state() {
            long nextBroadcast = next;
            var knownCounters = latest.clone();
            return () -> {
                var out = new ByteWriter(32).putVarLong(nextBroadcast);
                Arrays.stream(knownCounters).forEach(out::putVarLong);
                return out.finish();
            };
        }

        @Override
        public Map<String, String> fields() {
            return Map.of("heard", Arrays.toString(latest));
        }
    }
}
