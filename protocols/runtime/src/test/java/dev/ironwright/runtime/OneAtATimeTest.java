package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.runtime.disk.NoJournal;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Tests delivery to a host that accepts a packet only after processing the previous one.
class OneAtATimeTest {

    private static final HostName SERVER = new HostName("replica", 0);
    private static final int CLIENTS = 50;

    private static final class OneAtATime implements HostCode {

        private final HostCode echo = new EchoCode(0);

        @Override
        public String protocol() {
            return "one-at-a-time";
        }

        @Override
        public List<String> serverRoles() {
            return echo.serverRoles();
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
            return new Busy();
        }

        @Override
        public Host restore(
                HostName self, List<HostName> hosts, Map<String, String> parameters, byte[] state) {
            return new Busy();
        }

        @Override
        public ClientSession session(
                HostName self, List<HostName> hosts, Map<String, String> parameters) {
            return echo.session(self, hosts, parameters);
        }
    }

    private static final class Busy implements Host {

        private @Nullable Sent held;
        private List<Sent> sent = new ArrayList<>();

        @Override
        public Reception receive(HostName source, byte[] message, long now) {
            if (held != null) {
                return Reception.SKIPPED;
            }
            held = new Sent(source, message);
            return Reception.TAKEN;
        }

        @Override
        public boolean act(long now) {
            if (held == null) {
                return false;
            }
            sent.add(held);
            held = null;
            return true;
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
            return Map.of();
        }
    }

    @Test
    void allQueuedRequestsAreAnsweredInOneLoopIteration() throws IOException {
        var answered = new ArrayList<HostName>();
        var transport =
                new Transport() {
                    @Override
                    public void send(HostName to, byte[] frame) {
                        answered.add(to);
                    }

                    @Override
                    public void flush() {}

                    @Override
                    public void wake() {}
                };
        var setup = new HostSetup(new OneAtATime(), SERVER, List.of(SERVER), Map.of());
        var options = LoopOptions.defaults(_ -> {});
        try (var loop =
                HostLoop.open(setup, options, new NoJournal(1), transport, new Counters())) {
            var clients =
                    IntStream.range(0, CLIENTS).mapToObj(i -> new HostName("client", i)).toList();
            clients.forEach(client -> loop.received(client, new byte[] {1}));
            loop.turn(1);
            assertEquals(clients, answered);
        }
    }
}
