package dev.ironwright.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.internal.io.ByteReader;
import dev.ironwright.runtime.internal.io.ByteWriter;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/// A test protocol that replicates a log from a fixed leader, and fails unless delivery is
/// exactly-once and ordered. Followers also send each other early progress reports, to exercise
/// deferred packets.
final class ReplicatedLog implements HostCode {

    private static final int APPEND = 1;
    private static final int APPENDED = 2;

    /// A log entry.
    record Entry(HostName client, long number, String text) {}

    @Override
    public String protocol() {
        return "replicated-log";
    }

    @Override
    public List<String> serverRoles() {
        return List.of("replica");
    }

    @Override
    public Map<String, String> parameters() {
        return Map.of("greeting", "hello");
    }

    @Override
    public boolean toleratesLoss() {
        return false;
    }

    @Override
    public Host start(HostName self, List<HostName> hosts, Map<String, String> parameters) {
        return new Replica(self, hosts);
    }

    @Override
    public Host restore(
            HostName self, List<HostName> hosts, Map<String, String> parameters, byte[] state)
            throws IOException {
        var replica = new Replica(self, hosts);
        var in = new ByteReader(ByteBuffer.wrap(state));
        for (int i = 0; i < hosts.size(); i++) {
            replica.lengths[i] = in.readVarInt();
        }
        for (int left = in.readVarInt(); left > 0; left--) {
            replica.append(readEntry(in));
        }
        return replica;
    }

    @Override
    public ClientSession session(
            HostName self, List<HostName> hosts, Map<String, String> parameters) {
        return new Session(hosts.getFirst());
    }

    private static void writeEntry(ByteWriter out, Entry entry) {
        out.putHostName(entry.client).putVarLong(entry.number).putBytes(entry.text.getBytes(UTF_8));
    }

    private static Entry readEntry(ByteReader in) throws IOException {
        return new Entry(in.readHostName(), in.readVarLong(), new String(in.readBytes(), UTF_8));
    }

    /// A client session that sends every request to the leader.
    private static final class Session implements ClientSession {
        private final HostName leader;
        private long number;
        private byte[] request = {};

        private Session(HostName leader) {
            this.leader = leader;
        }

        @Override
        public void startAfter(long first) {
            number = first;
        }

        @Override
        public List<Host.Sent> ask(byte[] next) {
            number++;
            request = new ByteWriter(16).putVarLong(number).putBytes(next).finish();
            return askAgain();
        }

        @Override
        public List<Host.Sent> askAgain() {
            return List.of(new Host.Sent(leader, request));
        }

        /// The response is the entry's index in the log.
        @Override
        public Heard hear(HostName source, byte[] message) {
            try {
                var in = new ByteReader(ByteBuffer.wrap(message));
                return in.readVarLong() == number
                        ? new Heard(Optional.of(in.readBytes()), List.of())
                        : new Heard(Optional.empty(), List.of());
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }
    }

    /// A replica. The leader answers once all others have an entry.
    static final class Replica implements Host {
        private final HostName self;
        private final List<HostName> hosts;
        private final List<Entry> log = new ArrayList<>();
        private final Map<HostName, Integer> last = new TreeMap<>();
        private List<Sent> sent = new ArrayList<>();

        /// The known length of each host's log.
        private final int[] lengths;

        private Replica(HostName self, List<HostName> hosts) {
            this.self = self;
            this.hosts = hosts;
            lengths = new int[hosts.size()];
        }

        List<Entry> log() {
            return log;
        }

        /// Returns the length of the log prefix that all other followers are known to have.
        int replicatedLength() {
            int length = Integer.MAX_VALUE;
            for (int i = 1; i < lengths.length; i++) {
                length = i == hosts.indexOf(self) ? length : Math.min(length, lengths[i]);
            }
            return length;
        }

        private void append(Entry entry) {
            last.put(entry.client, log.size());
            log.add(entry);
        }

        @Override
        public Reception receive(HostName source, byte[] message, long now) {
            var in = new ByteReader(ByteBuffer.wrap(message));
            try {
                if (!hosts.contains(source)) {
                    var entry =
                            new Entry(source, in.readVarLong(), new String(in.readBytes(), UTF_8));
                    return request(entry);
                }
                return switch (in.readUnsignedByte()) {
                    case APPEND -> appendFromLeader(in.readVarInt(), readEntry(in));
                    case APPENDED -> receiveProgress(hosts.indexOf(source), in.readVarInt());
                    default -> Reception.MALFORMED;
                };
            } catch (IOException _) {
                return Reception.MALFORMED;
            }
        }

        private Reception request(Entry entry) {
            var index = last.get(entry.client);
            if (index != null && log.get(index).number >= entry.number) {
                return answer(index) ? Reception.TAKEN : Reception.SKIPPED;
            }
            var message = new ByteWriter(32).put(APPEND).putVarLong(log.size());
            writeEntry(message, entry);
            append(entry);
            for (var host : hosts) {
                if (!host.equals(self)) {
                    sent.add(new Sent(host, message.finish()));
                }
            }
            return Reception.TAKEN;
        }

        private boolean answer(int index) {
            if (index >= replicatedLength()) {
                return false;
            }
            var entry = log.get(index);
            sent.add(
                    new Sent(
                            entry.client,
                            new ByteWriter(16)
                                    .putVarLong(entry.number)
                                    .putBytes(Integer.toString(index).getBytes(UTF_8))
                                    .finish()));
            return true;
        }

        private Reception appendFromLeader(int index, Entry entry) {
            if (index != log.size()) {
                throw new IllegalStateException(
                        "an entry came twice or too early: host=%s place=%d length=%d"
                                .formatted(self, index, log.size()));
            }
            append(entry);
            for (var host : hosts) {
                sent.add(
                        new Sent(host, new ByteWriter(8).put(APPENDED).putVarLong(index).finish()));
            }
            return Reception.TAKEN;
        }

        private Reception receiveProgress(int other, int index) {
            if (index >= log.size() || index > lengths[other]) {
                return Reception.SKIPPED;
            }
            if (index < lengths[other]) {
                throw new IllegalStateException(
                        "a packet came twice: host=%s source=%s place=%d"
                                .formatted(self, hosts.get(other), index));
            }
            int before = replicatedLength();
            lengths[other]++;
            if (self.index() == 0 && replicatedLength() > before) {
                answer(before);
            }
            return Reception.TAKEN;
        }

        @Override
        public boolean act(long now) {
            return false;
        }

        @Override
        public List<Sent> drain() {
            var drained = sent;
            sent = new ArrayList<>();
            return drained;
        }

        @Override
        public Supplier<byte[]> state() {
            var entries = List.copyOf(log);
            var knownLengths = lengths.clone();
            return () -> {
                var out = new ByteWriter(64);
                for (int length : knownLengths) {
                    out.putVarLong(length);
                }
                out.putVarLong(entries.size());
                entries.forEach(entry -> writeEntry(out, entry));
                return out.finish();
            };
        }

        @Override
        public Map<String, String> fields() {
            return Map.of("log", log.toString());
        }
    }
}
