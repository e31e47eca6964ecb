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

    /// The system property that makes a server execute a repeated request only once.
    public static final String DEDUPLICATES = "deduplicates";

    private static final String RAFT_GROUP_ID = "counter";
    private static final RaftConfig RAFT_CONFIG =
            RaftConfig.newBuilder().setMaxPendingLogEntryCount(100_000).build();

    private final HostName ownHostName;
    private final TcpTransport transport;
    private final RaftMessageCodec messageCodec;
    private final RaftNode raftNode;
    private final boolean deduplicates = Boolean.getBoolean(DEDUPLICATES);
    private final Set<HostName> connectedPeers = new HashSet<>();

    /// Identifies a member of the Raft group by its host name.
    private record RaftMember(HostName host) implements RaftEndpoint {
        @Override
        public Object getId() {
            return host.toString();
        }
    }

    private MicroRaftServer(HostName ownHostName, ClusterConfiguration configuration)
            throws IOException {
        this.ownHostName = ownHostName;
        transport = TcpTransport.listen(ownHostName, configuration);
        var members = configuration.servers().stream().map(RaftMember::new).toList();
        messageCodec = new RaftMessageCodec(RAFT_GROUP_ID, members, new DefaultRaftModelFactory());
        raftNode =
                RaftNode.newBuilder()
                        .setGroupId(RAFT_GROUP_ID)
                        .setLocalEndpoint(new RaftMember(ownHostName))
                        .setInitialGroupMembers(List.copyOf(members))
                        .setConfig(RAFT_CONFIG)
                        .setExecutor(new TransportThreadExecutor(transport))
                        .setTransport(new RaftTransport())
                        .setStateMachine(
                                deduplicates
                                        ? new DeduplicatingCounter()
                                        : new CounterStateMachine())
                        .build();
        transport.start(
                configuration,
                new TcpTransport.Runner(this, _ -> flushTransport(), Throwable::printStackTrace));
        var _ = raftNode.start();
    }

    /// @param args `--host NAME --config FILE`
    static void main(String[] args) throws Exception {
        var configuration = ClusterConfiguration.read(Path.of(args[3]), new MicroRaftCode());
        var ownHostName =
                configuration.servers().stream()
                        .filter(host -> host.toString().equals(args[1]))
                        .findFirst()
                        .orElseThrow();
        var server = new MicroRaftServer(ownHostName, configuration);
        var _ =
                StatusPage.open(
                        configuration.statusPort(ownHostName),
                        ownHostName.toString(),
                        () ->
                                Map.of(
                                        "process",
                                        ProcessUse.now(),
                                        "state",
                                        Map.of("term", server.raftNode.getTerm().toString())));
    }

    private long flushTransport() {
        transport.flush();
        return 10;
    }

    @Override
    public void connected(HostName peer) {
        connectedPeers.add(peer);
    }

    @Override
    public void received(HostName source, byte[] frame) {
        if (source.role().equals(ownHostName.role())) {
            try {
                raftNode.handle(messageCodec.decode(frame));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return;
        }
        long sequenceNumber = ByteBuffer.wrap(frame).getLong();
        var request =
                deduplicates
                        ? DeduplicatingCounter.operationOf(source.index(), frame)
                        : Arrays.copyOfRange(frame, Long.BYTES, frame.length);
        var _ =
                raftNode.<Long>replicate(request)
                        .whenComplete((response, failure) -> {
                            if (failure == null) {
                                var responseText = response.getResult().toString();
                                transport.send(
                                        source,
                                        MicroRaftCode.withSequenceNumber(
                                                sequenceNumber,
                                                responseText.getBytes(StandardCharsets.UTF_8)));
                            }
                        });
    }

    private final class RaftTransport implements io.microraft.transport.Transport {

        @Override
        public void send(RaftEndpoint target, RaftMessage message) {
            try {
                transport.send(((RaftMember) target).host(), messageCodec.encode(message));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public boolean isReachable(RaftEndpoint endpoint) {
            return connectedPeers.contains(((RaftMember) endpoint).host());
        }
    }

    /// Runs the Raft node on the transport's I/O thread, to avoid hand-offs between threads.
    private static final class TransportThreadExecutor implements RaftNodeExecutor {

        private final TcpTransport transport;
        private final ScheduledExecutorService scheduler =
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
            var _ = scheduler.schedule(() -> submit(task), delay, unit);
        }
    }

    /// The replicated state machine, which counts client requests, and a retry again.
    private static final class CounterStateMachine implements StateMachine {

        private long requestCount;

        @Override
        public Object runOperation(long commitIndex, Object operation) {
            return operation instanceof byte[] ? ++requestCount : requestCount;
        }

        @Override
        public void takeSnapshot(long commitIndex, Consumer<Object> snapshotChunks) {
            snapshotChunks.accept(requestCount);
        }

        @Override
        public void installSnapshot(long commitIndex, List<Object> snapshotChunks) {
            requestCount = (Long) snapshotChunks.getFirst();
        }

        @Override
        public Object getNewTermOperation() {
            return RaftMessageCodec.NoOp.INSTANCE;
        }
    }
}
