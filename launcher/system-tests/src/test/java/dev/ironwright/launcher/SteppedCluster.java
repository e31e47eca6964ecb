package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;

import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Counters;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostLoop;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.HostSetup;
import dev.ironwright.runtime.HostStoppedException;
import dev.ironwright.runtime.LoopOptions;
import dev.ironwright.runtime.Transport;
import dev.ironwright.runtime.disk.DiskJournal;
import dev.ironwright.runtime.disk.FolderDisk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Servers with real data directories, driven by one thread and a virtual clock.
final class SteppedCluster implements AutoCloseable {

    final SlowSnapshots snapshots = new SlowSnapshots();
    private final List<String> reports = new CopyOnWriteArrayList<>();
    private final Map<HostName, HostLoop> loops = new LinkedHashMap<>();
    private final Map<HostName, DiskJournal> journals = new HashMap<>();
    private final ArrayDeque<Host.Sent> replies = new ArrayDeque<>();
    private HostName client;
    private final Path data;
    private final List<HostName> servers;
    private Supplier<ClientSession> session;

    /// The system time of all servers.
    long now = 1_800_000_000_000L;

    /// The properties that the servers which start later store instead of their own.
    Map<String, String> identityOverrides = Map.of();

    /// The queue limit of the servers that start later.
    long bytesPerPeer = LoopOptions.defaults(_ -> {}).bytesPerPeer();

    /// Whether a server that finds its directory outdated stops without failing the test.
    boolean toleratesOldCopies;

    /// The servers that receive nothing.
    final Set<Integer> deafServers = new HashSet<>();

    SteppedCluster(Path data, HostCode code, int size) {
        this(data, code, size, 7);
    }

    /// @param clientNumber must differ from that of a client that has used the directories before
    SteppedCluster(Path data, HostCode code, int size, int clientNumber) {
        this(
                data,
                code,
                IntStream.range(0, size)
                        .mapToObj(i -> new HostName(code.serverRoles().getFirst(), i))
                        .toList(),
                clientNumber);
    }

    SteppedCluster(Path data, HostCode code, List<HostName> servers, int clientNumber) {
        this.data = data;
        this.servers = servers;
        client = new HostName("client", clientNumber);
        session = Suppliers.memoize(() -> code.session(client, servers, code.parameters()));
    }

    /// Abandons the client's request, and continues with a new client.
    void switchClient(HostCode code, int clientNumber) {
        client = new HostName("client", clientNumber);
        session = Suppliers.ofInstance(code.session(client, servers, code.parameters()));
        replies.clear();
    }

    private final class Direct implements Transport {
        private final HostName self;

        Direct(HostName self) {
            this.self = self;
        }

        @Override
        public void send(HostName to, byte[] frame) {
            if (to.equals(client)) {
                replies.add(new Host.Sent(self, frame));
            } else {
                deliver(self, new Host.Sent(to, frame));
            }
        }

        @Override
        public void flush() {}

        @Override
        public void wake() {}
    }

    private void deliver(HostName source, Host.Sent sent) {
        var loop = loops.get(sent.to());
        if (loop != null && !deafServers.contains(sent.to().index())) {
            loop.received(source, sent.message());
        }
    }

    /// Starts the servers that are not running.
    void start(HostCode code, Map<String, String> parameters) throws IOException {
        startWithout(-1, code, parameters);
    }

    /// Starts the servers that are not running, except for the one with the given index.
    void startWithout(int index, HostCode code, Map<String, String> parameters) throws IOException {
        for (var name : servers) {
            if (name.index() != index && !loops.containsKey(name)) {
                start(new HostSetup(code, name, servers, parameters));
            }
        }
        connect();
    }

    /// Starts a server, which meets its peers at the next [#connect].
    void startAlone(int index, HostCode code, Map<String, String> parameters) throws IOException {
        start(new HostSetup(code, servers.get(index), servers, parameters));
    }

    void connect() {
        loops.values().forEach(loop -> servers.forEach(loop::connected));
        run(20);
    }

    /// Returns the host of a server, if it is running.
    Optional<Host> host(int index) {
        return Optional.ofNullable(loops.get(servers.get(index))).map(HostLoop::host);
    }

    private void start(HostSetup setup) throws IOException {
        var identity = setup.identity();
        identity.putAll(identityOverrides);
        var disk = FolderDisk.open(data.resolve(setup.self().toString()));
        var journal =
                DiskJournal.open(
                        disk,
                        identity,
                        new SplittableRandom(),
                        DiskJournal.SNAPSHOT_BYTES,
                        snapshots);
        try {
            loops.put(
                    setup.self(),
                    HostLoop.open(
                            setup,
                            LoopOptions.defaults(reports::add).withBytesPerPeer(bytesPerPeer),
                            snapshots.control(journal),
                            new Direct(setup.self()),
                            new Counters()));
            journals.put(setup.self(), journal);
        } catch (IOException e) {
            journal.close();
            throw e;
        }
    }

    void run(int turns) {
        for (int i = 0; i < turns; i++) {
            now += 10;
            for (var server : List.copyOf(loops.keySet())) {
                turn(server);
            }
        }
    }

    private void turn(HostName server) {
        try {
            loops.get(server).turn(now);
        } catch (HostStoppedException e) {
            if (!toleratesOldCopies || !String.valueOf(e.getMessage()).contains("is older than")) {
                throw e;
            }
            assertDoesNotThrow(() -> kill(server.index()));
        }
    }

    /// Sends a request, discards the replies to it, and returns the reply to a retry.
    String askLosingFirstReply(String request) {
        session.get().ask(request.getBytes(UTF_8)).forEach(sent -> deliver(client, sent));
        run(20);
        replies.clear();
        return awaitReply(request);
    }

    String ask(String request) {
        session.get().ask(request.getBytes(UTF_8)).forEach(sent -> deliver(client, sent));
        return awaitReply(request);
    }

    /// Sends a request, and gives up after some turns.
    Optional<String> tryAsk(String request, int turns) {
        session.get().ask(request.getBytes(UTF_8)).forEach(sent -> deliver(client, sent));
        return pollReply(turns);
    }

    private String awaitReply(String request) {
        return pollReply(3000)
                .orElseThrow(() -> new AssertionError("no answer to " + request + ": " + reports));
    }

    private Optional<String> pollReply(int turns) {
        for (int turn = 1; turn < turns; turn++) {
            run(1);
            while (!replies.isEmpty()) {
                var reply = replies.remove();
                var heard = session.get().hear(reply.to(), reply.message());
                if (heard.answer().isPresent()) {
                    return Optional.of(new String(heard.answer().get(), UTF_8));
                }
                heard.next().forEach(sent -> deliver(client, sent));
            }
            if (turn % 20 == 0) {
                session.get().askAgain().forEach(sent -> deliver(client, sent));
            }
        }
        return Optional.empty();
    }

    /// Returns a field of the state of each running server.
    List<String> field(String name) {
        return loops.values().stream().map(loop -> loop.host().fields().get(name)).toList();
    }

    /// Returns `save()` of a running server's state machine.
    String savedMachine(int index) {
        return loops.get(servers.get(index)).host().stateMachine().orElseThrow();
    }

    /// Returns the running servers that consider themselves the leader.
    List<HostName> leaders() {
        return loops.keySet().stream()
                .filter(it -> loops.get(it).host().replicaView().orElseThrow().isLeader())
                .toList();
    }

    String reports() {
        return String.join("\n", reports);
    }

    /// Shuts one server down cleanly.
    void stop(int index) throws IOException {
        journals.remove(servers.get(index));
        var loop = loops.remove(servers.get(index));
        if (loop != null) {
            loop.close();
        }
    }

    void stop() throws IOException {
        for (int i = 0; i < servers.size(); i++) {
            stop(i);
        }
    }

    /// Ends one server without a snapshot.
    void kill(int index) throws IOException {
        loops.remove(servers.get(index));
        var journal = journals.remove(servers.get(index));
        if (journal != null) {
            journal.close();
        }
    }

    /// Ends all servers without a snapshot.
    void kill() throws IOException {
        snapshots.finish();
        for (var journal : journals.values()) {
            journal.close();
        }
        journals.clear();
        loops.clear();
    }

    @Override
    public void close() throws IOException {
        kill();
    }
}
