package dev.ironwright.benchmarks.microraft;

import dev.ironwright.runtime.ClusterConfiguration;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ProcessUse;
import dev.ironwright.runtime.StatusPage;
import dev.ironwright.runtime.TcpTransport;
import dev.ironwright.runtime.Transport;

import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// A MicroRaft server that replicates an in-memory counter, as a baseline for generated
/// servers. It runs on the transport's I/O thread.
public final class MicroRaftServer implements Transport.Listener {

    private static final String GROUP = "counter";
    private static final RaftConfig CONFIGURATION =
            RaftConfig.newBuilder().setMaxPendingLogEntryCount(100_000).build();

    private final HostName self;
    private final TcpTransport transport;
    private final RaftMessages messages;
    private final RaftNode node;
    private final Set<HostName> connected = new HashSet<>();

    /// Identifies a member of the Raft group by its host name.
    private record Member(HostName host) implements RaftEndpoint {
        @Override
        public Object getId() {
            return host.toString();
        }
    }

    private MicroRaftServer(HostName self, ClusterConfiguration configuration) throws IOException {
        this.self = self;
        transport = TcpTransport.listen(self, configuration);
        var members = configuration.servers().stream().map(Member::new).toList();
        messages = new RaftMessages(GROUP, members, new DefaultRaftModelFactory());
        node =
                RaftNode.newBuilder()
                        .setGroupId(GROUP)
                        .setLocalEndpoint(new Member(self))
                        .setInitialGroupMembers(List.copyOf(members))
                        .setConfig(CONFIGURATION)
                        .setExecutor(new TransportThreadExecutor(transport))
                        .setTransport(new RaftTransport())
                        .setStateMachine(new Counter())
                        .build();
        transport.start(
                configuration,
                new TcpTransport.Runner(this, _ -> flushTransport(), Throwable::printStackTrace));
        var _ = node.start();
    }

    /// @param args `--host NAME --config FILE`
    static void main(String[] args) throws Exception {
        var configuration = ClusterConfiguration.read(Path.of(args[3]), new MicroRaftCode());
        var self =
                configuration.servers().stream()
                        .filter(host -> host.toString().equals(args[1]))
                        .findFirst()
                        .orElseThrow();
        var server = new MicroRaftServer(self, configuration);
        var _ =
                StatusPage.open(
                        configuration.statusPort(self),
                        self.toString(),
                        () ->
                                Map.of(
                                        "process",
                                        ProcessUse.now(),
                                        "state",
                                        Map.of("term", server.node.getTerm().toString())));
    }

    private long flushTransport() {
        transport.flush();
        return 10;
    }

    @Override
    public void connected(HostName peer) {
        connected.add(peer);
    }

    @Override
    public void received(HostName source, byte[] frame) {
        if (source.role().equals(self.role())) {
            try {
                node.handle(messages.decode(frame));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return;
        }
        long number = ByteBuffer.wrap(frame).getLong();
        var request = Arrays.copyOfRange(frame, Long.BYTES, frame.length);
        var _ =
                node.<Long>replicate(request)
                        .whenComplete((response, failure) -> {
                            if (failure == null) {
                                var text = response.getResult().toString();
                                transport.send(
                                        source,
                                        MicroRaftCode.numbered(
                                                number, text.getBytes(StandardCharsets.UTF_8)));
                            }
                        });
    }

    private final class RaftTransport implements io.microraft.transport.Transport {

        @Override
        public void send(RaftEndpoint target, RaftMessage message) {
            try {
                transport.send(((Member) target).host(), messages.encode(message));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public boolean isReachable(RaftEndpoint endpoint) {
            return connected.contains(((Member) endpoint).host());
        }
    }

    /// Runs the Raft node on the transport's I/O thread, to avoid hand-offs between threads.
    private static final class TransportThreadExecutor implements RaftNodeExecutor {

        private final TcpTransport transport;
        private final ScheduledExecutorService timer =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("timer").factory());

        TransportThreadExecutor(TcpTransport transport) {
            this.transport = transport;
        }

        @Override
        public void execute(Runnable task) {
            submit(task);
        }

        @Override
        public void submit(Runnable task) {
            var _ =
                    transport.submit(() -> {
                        task.run();
                        transport.flush();
                        return true;
                    });
        }

        @Override
        public void schedule(Runnable task, long delay, TimeUnit unit) {
            var _ = timer.schedule(() -> submit(task), delay, unit);
        }
    }

    /// The replicated state machine, which counts client requests.
    private static final class Counter implements StateMachine {

        private long count;

        @Override
        public Object runOperation(long commitIndex, Object operation) {
            return operation instanceof byte[] ? ++count : count;
        }

        @Override
        public void takeSnapshot(long commitIndex, Consumer<Object> chunks) {
            chunks.accept(count);
        }

        @Override
        public void installSnapshot(long commitIndex, List<Object> chunks) {
            count = (Long) chunks.getFirst();
        }

        @Override
        public Object getNewTermOperation() {
            return RaftMessages.NoOp.INSTANCE;
        }
    }
}
