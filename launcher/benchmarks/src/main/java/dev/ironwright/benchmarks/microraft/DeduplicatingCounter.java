package dev.ironwright.benchmarks.microraft;

import io.microraft.statemachine.StateMachine;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// A counter that answers a retry from a replicated table of each client's latest reply, as
/// IronRSL does. Unlike IronRSL's, the table is mutable and unbounded.
final class DeduplicatingCounter implements StateMachine {

    private record Reply(long sequenceNumber, long count) {}

    private record Snapshot(long count, Map<Integer, Reply> repliesByClient) {}

    private final Map<Integer, Reply> repliesByClient = new HashMap<>();
    private long count;

    /// Returns the log entry for a client's frame, which starts with its sequence number.
    static byte[] operationOf(int client, byte[] frame) {
        return ByteBuffer.allocate(Integer.BYTES + frame.length).putInt(client).put(frame).array();
    }

    @Override
    public Object runOperation(long commitIndex, Object operation) {
        if (!(operation instanceof byte[] bytes)) {
            return count;
        }
        var in = ByteBuffer.wrap(bytes);
        int client = in.getInt();
        long sequenceNumber = in.getLong();
        var reply = repliesByClient.get(client);
        if (reply == null || reply.sequenceNumber < sequenceNumber) {
            reply = new Reply(sequenceNumber, ++count);
            repliesByClient.put(client, reply);
        }
        return reply.count;
    }

    @Override
    public void takeSnapshot(long commitIndex, Consumer<Object> snapshotChunks) {
        snapshotChunks.accept(new Snapshot(count, Map.copyOf(repliesByClient)));
    }

    @Override
    public void installSnapshot(long commitIndex, List<Object> snapshotChunks) {
        var snapshot = (Snapshot) snapshotChunks.getFirst();
        count = snapshot.count;
        repliesByClient.clear();
        repliesByClient.putAll(snapshot.repliesByClient);
    }

    @Override
    public Object getNewTermOperation() {
        return RaftMessageCodec.NoOp.INSTANCE;
    }
}
