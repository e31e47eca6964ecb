package dev.ironwright.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.disk.NoJournal;
import dev.ironwright.runtime.internal.host.PeerMachines;
import dev.ironwright.runtime.internal.io.HeapLimits;
import dev.ironwright.runtime.internal.session.RequestFailure;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// Tests three host loops connected by an in-memory transport without delay.
class HostLoopTest {

    private static final long ADMITTED_INCARNATION = 77;

    private final ReplicatedLog code = new ReplicatedLog();
    private final List<HostName> names =
            IntStream.range(0, 3).mapToObj(i -> new HostName("replica", i)).toList();
    private final Map<HostName, HostLoop> loops = new HashMap<>();
    private final HostName client = new HostName("client", 0);
    private final ClientSession session = code.session(client, names, Map.of());
    private final List<String> answers = new ArrayList<>();
    private final List<String> reports = new ArrayList<>();
    private long now = 1000;

    private final class DirectTransport implements Transport {
        private final HostName self;

        private DirectTransport(HostName self) {
            this.self = self;
        }

        @Override
        public void send(HostName to, byte[] frame) {
            if (loops.containsKey(to)) {
                loops.get(to).received(self, frame);
            } else {
                session.hear(self, frame)
                        .answer()
                        .ifPresent(answer -> answers.add(new String(answer, UTF_8)));
            }
        }

        @Override
        public void flush() {}

        @Override
        public void wake() {}
    }

    private void start(HostName name, long incarnation, Set<Long> admitted) throws IOException {
        var options =
                new LoopOptions(
                        10, 10, 1 << 20, admitted, reports::add, false, PeerMachines.NO_PEERS);
        var setup = new HostSetup(code, name, names, Map.of());
        loops.put(
                name,
                HostLoop.open(
                        setup,
                        options,
                        new NoJournal(incarnation),
                        new DirectTransport(name),
                        new Counters()));
    }

    private void connect() {
        loops.values().forEach(loop -> names.forEach(loop::connected));
    }

    private void runTurns(int count) {
        for (int i = 0; i < count; i++) {
            now++;
            names.forEach(name -> loops.get(name).turn(now));
        }
    }

    private void sendRequest(String text) {
        for (var message : session.ask(text.getBytes(UTF_8))) {
            loops.get(message.to()).received(client, message.message());
        }
    }

    @Test
    void requestThatTheHeapCannotHoldFailsBeforeItIsJournaled() {
        var loop = loops.get(names.getFirst());
        loop.limitTo(new HeapLimits(128 << 20));
        int journalBytes = loop.durableHost().journalBuffer().sizeBytes();
        var request = new Host.Sent(names.getFirst(), new byte[2 << 20]);
        loop.received(client, request.message());
        var reply = loop.durableHost().takeReplies().getFirst().message();
        var failure =
                assertThrows(
                        RequestFailedException.class,
                        () ->
                                RequestFailure.throwIfPending(
                                        request.to(), reply, List.of(request), false));
        assertTrue(failure.getMessage().contains("exceeds 1 MiB"), failure::getMessage);
        runTurns(1);
        assertEquals(journalBytes, loop.durableHost().journalBuffer().sizeBytes());
    }

    @BeforeEach
    void start() throws IOException {
        for (var name : names) {
            start(name, 1 + name.index(), Set.of(ADMITTED_INCARNATION));
        }
        connect();
        runTurns(10);
    }

    @Test
    void requestIsAnsweredAfterReplicationToAllServers() {
        sendRequest("one");
        runTurns(10);
        assertEquals(List.of("0"), answers);
        for (var loop : loops.values()) {
            var replica = (ReplicatedLog.Replica) loop.host();
            assertEquals(List.of(new ReplicatedLog.Entry(client, 1, "one")), replica.log());
            assertEquals(1, replica.replicatedLength());
        }
        assertEquals(List.of(), reports);
    }

    @Test
    void serverThatLostItsDataIsRejectedAndStops() throws IOException {
        start(names.get(2), 9, Set.of());
        connect();
        var stop = assertThrows(HostStoppedException.class, () -> runTurns(10));
        assertTrue(stop.getMessage().startsWith("this server has lost data"), stop.getMessage());
        assertTrue(
                reports.getFirst().startsWith("replica2 has lost data and is rejected"),
                reports.getFirst());
        assertEquals(
                stop,
                assertThrows(HostStoppedException.class, () -> loops.get(names.get(2)).turn(now)));
    }

    @Test
    void replacementServerIsAcceptedIfTheClusterHasAdmittedItsIncarnationId() throws IOException {
        start(names.get(2), ADMITTED_INCARNATION, Set.of());
        connect();
        sendRequest("one");
        runTurns(20);
        assertEquals(List.of("0"), answers);
        assertEquals(List.of(), reports);
    }

    @Test
    void clientPacketsBeyondQueueCapacityAreDropped() {
        for (int i = 0; i < 30; i++) {
            sendRequest("text " + i);
        }
        runTurns(20);
        assertEquals(10, ((ReplicatedLog.Replica) loops.get(names.getFirst()).host()).log().size());
    }
}
