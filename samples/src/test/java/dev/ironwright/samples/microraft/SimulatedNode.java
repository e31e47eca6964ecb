package dev.ironwright.samples.microraft;

import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNode.RaftNodeBuilder;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.RaftMessage;
import io.microraft.report.RaftNodeReport;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Runs one MicroRaft node on the caller's thread, with a virtual clock and an outbox.
final class SimulatedNode implements RaftNodeExecutor, Transport {

    record Endpoint(int index) implements RaftEndpoint {
        @Override
        public Object getId() {
            return index;
        }
    }

    record Outgoing(int destination, RaftMessage message) {}

    private record Timer(Instant due, Runnable task) {}

    final Queue<Outgoing> outbox = new ArrayDeque<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<Timer> timers = new ArrayList<>();
    private final RaftNode node;

    // MicroRaft treats the epoch as the time of the last heartbeat, so start well after it.
    private Instant now = Instant.EPOCH.plus(Duration.ofDays(1));

    /// Starts a node.
    ///
    /// @param newTermOperation the entry that a new leader appends, or null for none
    SimulatedNode(RaftNodeBuilder builder, Object newTermOperation) {
        InstantSource time = () -> now;
        node =
                builder.setGroupId("group")
                        .setExecutor(this)
                        .setTransport(this)
                        .setClock(time.withZone(ZoneOffset.UTC))
                        .setStateMachine(new Stateless(newTermOperation))
                        .build();
        var started = node.start();
        runTasks();
        started.join();
    }

    static RaftNodeBuilder member(int index, int groupSize) {
        var members = IntStream.range(0, groupSize).<RaftEndpoint>mapToObj(Endpoint::new).toList();
        return RaftNode.newBuilder()
                .setRandom(new Random(index))
                .setLocalEndpoint(members.get(index))
                .setInitialGroupMembers(members);
    }

    static RaftNodeBuilder restored(int index, MemoryStore store) {
        return RaftNode.newBuilder().setRandom(new Random(index)).setRestoredState(store.restore());
    }

    void receive(RaftMessage message) {
        node.handle(message);
        runTasks();
    }

    RaftNodeReport report() {
        var report = node.getReport();
        runTasks();
        return report.resultNow().getResult();
    }

    /// Advances the clock, and then runs the due timers in order until `done` is true.
    void advance(Duration duration, BooleanSupplier done) {
        now = now.plus(duration);
        while (!done.getAsBoolean() && !timers.getFirst().due.isAfter(now)) {
            timers.removeFirst().task.run();
            runTasks();
        }
    }

    private void runTasks() {
        while (!tasks.isEmpty()) tasks.remove().run();
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
    }

    @Override
    public void submit(Runnable task) {
        tasks.add(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        timers.add(new Timer(now.plusNanos(unit.toNanos(delay)), task));
        timers.sort(Comparator.comparing(Timer::due));
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        outbox.add(new Outgoing(((Endpoint) target).index, message));
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return true;
    }

    private record Stateless(Object newTermOperation) implements StateMachine {
        @Override
        public Object runOperation(long commitIndex, Object operation) {
            return operation;
        }

        @Override
        public void takeSnapshot(long commitIndex, Consumer<Object> chunks) {}

        @Override
        public void installSnapshot(long commitIndex, List<Object> chunks) {}

        @Override
        public Object getNewTermOperation() {
            return newTermOperation;
        }
    }
}
