package dev.ironwright.benchmarks.microraft;

import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesFailureResponse;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Serializes MicroRaft's messages, which the library leaves to the application. Snapshot
/// messages are unsupported, because followers in the benchmark never lag far enough to need
/// them.
final class RaftMessages {

    private final Object group;
    private final List<? extends RaftEndpoint> members;
    private final RaftModelFactory factory;

    RaftMessages(Object group, List<? extends RaftEndpoint> members, RaftModelFactory factory) {
        this.group = group;
        this.members = members;
        this.factory = factory;
    }

    byte[] encode(RaftMessage message) throws IOException {
        var bytes = new ByteArrayOutputStream(256);
        var out = new DataOutputStream(bytes);
        switch (message) {
            case AppendEntriesRequest it -> {
                writeHeader(out, 0, it);
                out.writeInt(it.getPreviousLogTerm());
                out.writeLong(it.getPreviousLogIndex());
                out.writeLong(it.getCommitIndex());
                out.writeLong(it.getQuerySequenceNumber());
                out.writeLong(it.getFlowControlSequenceNumber());
                out.writeInt(it.getLogEntries().size());
                for (var entry : it.getLogEntries()) {
                    writeEntry(out, entry);
                }
            }
            case AppendEntriesSuccessResponse it -> {
                writeHeader(out, 1, it);
                out.writeLong(it.getLastLogIndex());
                out.writeLong(it.getQuerySequenceNumber());
                out.writeLong(it.getFlowControlSequenceNumber());
            }
            case AppendEntriesFailureResponse it -> {
                writeHeader(out, 2, it);
                out.writeLong(it.getExpectedNextIndex());
                out.writeLong(it.getQuerySequenceNumber());
                out.writeLong(it.getFlowControlSequenceNumber());
            }
            case VoteRequest it -> {
                writeHeader(out, 3, it);
                out.writeInt(it.getLastLogTerm());
                out.writeLong(it.getLastLogIndex());
                out.writeBoolean(it.isSticky());
            }
            case VoteResponse it -> {
                writeHeader(out, 4, it);
                out.writeBoolean(it.isGranted());
            }
            case PreVoteRequest it -> {
                writeHeader(out, 5, it);
                out.writeInt(it.getLastLogTerm());
                out.writeLong(it.getLastLogIndex());
            }
            case PreVoteResponse it -> {
                writeHeader(out, 6, it);
                out.writeBoolean(it.isGranted());
            }
            default ->
                    throw new IOException(
                            "the benchmark does not support the Raft message "
                                    + message.getClass().getSimpleName());
        }
        return bytes.toByteArray();
    }

    private void writeHeader(DataOutputStream out, int kind, RaftMessage message)
            throws IOException {
        out.writeByte(kind);
        out.writeByte(members.indexOf(message.getSender()));
        out.writeInt(message.getTerm());
    }

    /// Writes a log entry. A length of -1 marks the no-op entry of a new leader.
    private static void writeEntry(DataOutputStream out, LogEntry entry) throws IOException {
        out.writeInt(entry.getTerm());
        out.writeLong(entry.getIndex());
        if (entry.getOperation() instanceof byte[] operation) {
            out.writeInt(operation.length);
            out.write(operation);
        } else {
            out.writeInt(-1);
        }
    }

    RaftMessage decode(byte[] bytes) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(bytes));
        int kind = in.readByte();
        var sender = members.get(in.readByte());
        int term = in.readInt();
        return switch (kind) {
            case 0 ->
                    factory.createAppendEntriesRequestBuilder()
                            .setGroupId(group)
                            .setSender(sender)
                            .setTerm(term)
                            .setPreviousLogTerm(in.readInt())
                            .setPreviousLogIndex(in.readLong())
                            .setCommitIndex(in.readLong())
                            .setQuerySequenceNumber(in.readLong())
                            .setFlowControlSequenceNumber(in.readLong())
                            .setLogEntries(readEntries(in))
                            .build();
            case 1 ->
                    factory.createAppendEntriesSuccessResponseBuilder()
                            .setGroupId(group)
                            .setSender(sender)
                            .setTerm(term)
                            .setLastLogIndex(in.readLong())
                            .setQuerySequenceNumber(in.readLong())
                            .setFlowControlSequenceNumber(in.readLong())
                            .build();
            case 2 ->
                    factory.createAppendEntriesFailureResponseBuilder()
                            .setGroupId(group)
                            .setSender(sender)
                            .setTerm(term)
                            .setExpectedNextIndex(in.readLong())
                            .setQuerySequenceNumber(in.readLong())
                            .setFlowControlSequenceNumber(in.readLong())
                            .build();
            default -> decodeVote(kind, sender, term, in);
        };
    }

    private RaftMessage decodeVote(int kind, RaftEndpoint sender, int term, DataInputStream in)
            throws IOException {
        return switch (kind) {
            case 3 ->
                    factory.createVoteRequestBuilder()
                            .setGroupId(group)
                            .setSender(sender)
                            .setTerm(term)
                            .setLastLogTerm(in.readInt())
                            .setLastLogIndex(in.readLong())
                            .setSticky(in.readBoolean())
                            .build();
            case 4 ->
                    factory.createVoteResponseBuilder()
                            .setGroupId(group)
                            .setSender(sender)
                            .setTerm(term)
                            .setGranted(in.readBoolean())
                            .build();
            case 5 ->
                    factory.createPreVoteRequestBuilder()
                            .setGroupId(group)
                            .setSender(sender)
                            .setTerm(term)
                            .setLastLogTerm(in.readInt())
                            .setLastLogIndex(in.readLong())
                            .build();
            case 6 ->
                    factory.createPreVoteResponseBuilder()
                            .setGroupId(group)
                            .setSender(sender)
                            .setTerm(term)
                            .setGranted(in.readBoolean())
                            .build();
            default -> throw new IOException("unknown Raft message type " + kind);
        };
    }

    private List<LogEntry> readEntries(DataInputStream in) throws IOException {
        int count = in.readInt();
        var entries = new ArrayList<LogEntry>(count);
        for (int i = 0; i < count; i++) {
            var entry =
                    factory.createLogEntryBuilder().setTerm(in.readInt()).setIndex(in.readLong());
            int length = in.readInt();
            entries.add(
                    entry.setOperation(length < 0 ? NoOp.INSTANCE : in.readNBytes(length)).build());
        }
        return entries;
    }

    /// The no-op entry that a new leader appends to commit entries from earlier terms.
    enum NoOp {
        INSTANCE
    }
}
