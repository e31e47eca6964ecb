package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.runtime.internal.host.PauseGuard;

import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

class PausedServerTest {

    private static final HostName FOLLOWER = new HostName("replica", 0);
    private static final HostName LEADER = new HostName("replica", 1);

    private final Map<HostName, InetSocketAddress> addresses = new LinkedHashMap<>();

    private ClusterConfiguration configuration() {
        return new ClusterConfiguration(
                "echo",
                "test",
                addresses,
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                ClusterConfiguration.Access.UNRESTRICTED,
                Optional.empty());
    }

    private List<String> startRecording(TcpTransport transport) {
        var events = new CopyOnWriteArrayList<String>();
        var listener =
                new Transport.Listener() {
                    @Override
                    public void connected(HostName peer) {
                        events.add("connected");
                    }

                    @Override
                    public void received(HostName sender, byte[] frame) {
                        events.add("heartbeat");
                    }
                };
        transport.start(
                configuration(),
                new TcpTransport.Runner(
                        listener,
                        _ -> {
                            events.add("turn");
                            return 10;
                        },
                        failure -> events.add(failure.toString())));
        return events;
    }

    @Test
    void heartbeatThatArrivesDuringAPausePrecedesTheNextTurn() throws Exception {
        addresses.put(FOLLOWER, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        addresses.put(LEADER, addresses.get(FOLLOWER));
        try (var follower = TcpTransport.listen(FOLLOWER, configuration());
                var leader = TcpTransport.listen(LEADER, configuration())) {
            addresses.put(FOLLOWER, follower.address());
            var events = startRecording(follower);
            var leaderEvents = startRecording(leader);
            LocalCluster.await("a connection", () -> leaderEvents.contains("connected"));
            follower.submit(
                            () -> {
                                leader.submit(
                                                () -> {
                                                    leader.send(FOLLOWER, new byte[1]);
                                                    leader.flush();
                                                    return true;
                                                })
                                        .get();
                                follower.wake();
                                Thread.sleep(200); // The pause.
                                events.clear();
                                return true;
                            })
                    .get();
            LocalCluster.await("a turn", () -> events.contains("turn"));
            assertEquals("heartbeat", events.getFirst());
        }
    }

    @Test
    void hostThatIsAlwaysLateStillTakesTurns() {
        var guard = new PauseGuard(0);
        assertEquals(0, guard.delayMillis(TimeUnit.MILLISECONDS.toNanos(20)));
        for (int second = 1; second < 9; second++) {
            assertEquals(
                    second % 2 == 1 ? 5 : 0, guard.delayMillis(TimeUnit.SECONDS.toNanos(second)));
        }
    }
}
