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
final class RaftMessageCodec {

    private final Object groupId;
    private final List<? extends RaftEndpoint> members;
    private final RaftModelFactory modelFactory;

    RaftMessageCodec(
            Object groupId, List<? extends RaftEndpoint> members, RaftModelFactory modelFactory) {
        this.groupId = groupId;
        this.members = members;
        this.modelFactory = modelFactory;
    }

    byte[] encode(RaftMessage message) throws IOException {
        var bytes = new ByteArrayOutputStream(256);
        var out = new DataOutputStream(bytes);
        switch (message) {
            case AppendEntriesRequest typedMessage -> {
                writeHeader(out, 0, typedMessage);
                out.writeInt(typedMessage.getPreviousLogTerm());
                out.writeLong(typedMessage.getPreviousLogIndex());
                out.writeLong(typedMessage.getCommitIndex());
                out.writeLong(typedMessage.getQuerySequenceNumber());
                out.writeLong(typedMessage.getFlowControlSequenceNumber());
                out.writeInt(typedMessage.getLogEntries().size());
                for (var logEntry : typedMessage.getLogEntries()) {
                    writeEntry(out, logEntry);
                }
            }
            case AppendEntriesSuccessResponse typedMessage -> {
                writeHeader(out, 1, typedMessage);
                out.writeLong(typedMessage.getLastLogIndex());
                out.writeLong(typedMessage.getQuerySequenceNumber());
                out.writeLong(typedMessage.getFlowControlSequenceNumber());
            }
            case AppendEntriesFailureResponse typedMessage -> {
                writeHeader(out, 2, typedMessage);
                out.writeLong(typedMessage.getExpectedNextIndex());
                out.writeLong(typedMessage.getQuerySequenceNumber());
                out.writeLong(typedMessage.getFlowControlSequenceNumber());
            }
            case VoteRequest typedMessage -> {
                writeHeader(out, 3, typedMessage);
                out.writeInt(typedMessage.getLastLogTerm());
                out.writeLong(typedMessage.getLastLogIndex());
                out.writeBoolean(typedMessage.isSticky());
            }
            case VoteResponse typedMessage -> {
                writeHeader(out, 4, typedMessage);
                out.writeBoolean(typedMessage.isGranted());
            }
            case PreVoteRequest typedMessage -> {
                writeHeader(out, 5, typedMessage);
                out.writeInt(typedMessage.getLastLogTerm());
                out.writeLong(typedMessage.getLastLogIndex());
            }
            case PreVoteResponse typedMessage -> {
                writeHeader(out, 6, typedMessage);
                out.writeBoolean(typedMessage.isGranted());
            }
            default ->
                    throw new IOException(
                            "the benchmark does not support the Raft message "
                                    + message.getClass().getSimpleName());
        }
        return bytes.toByteArray();
    }

    private void writeHeader(DataOutputStream out, int messageTypeTag, RaftMessage message)
            throws IOException {
        out.writeByte(messageTypeTag);
        out.writeByte(members.indexOf(message.getSender()));
        out.writeInt(message.getTerm());
    }

    /// Writes a log entry. A length of -1 marks the no-op entry of a new leader.
    private static void writeEntry(DataOutputStream out, LogEntry logEntry) throws IOException {
        out.writeInt(logEntry.getTerm());
        out.writeLong(logEntry.getIndex());
        if (logEntry.getOperation() instanceof byte[] operation) {
            out.writeInt(operation.length);
            out.write(operation);
        } else {
            out.writeInt(-1);
        }
    }

    RaftMessage decode(byte[] bytes) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(bytes));
        int messageTypeTag = in.readByte();
        var sender = members.get(in.readByte());
        int term = in.readInt();
        return switch (messageTypeTag) {
            case 0 ->
                    modelFactory
                            .createAppendEntriesRequestBuilder()
                            .setGroupId(groupId)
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
                    modelFactory
                            .createAppendEntriesSuccessResponseBuilder()
                            .setGroupId(groupId)
                            .setSender(sender)
                            .setTerm(term)
                            .setLastLogIndex(in.readLong())
                            .setQuerySequenceNumber(in.readLong())
                            .setFlowControlSequenceNumber(in.readLong())
                            .build();
            case 2 ->
                    modelFactory
                            .createAppendEntriesFailureResponseBuilder()
                            .setGroupId(groupId)
                            .setSender(sender)
                            .setTerm(term)
                            .setExpectedNextIndex(in.readLong())
                            .setQuerySequenceNumber(in.readLong())
                            .setFlowControlSequenceNumber(in.readLong())
                            .build();
            default -> decodeVote(messageTypeTag, sender, term, in);
        };
    }

    private RaftMessage decodeVote(
            int messageTypeTag, RaftEndpoint sender, int term, DataInputStream in)
            throws IOException {
        return switch (messageTypeTag) {
            case 3 ->
                    modelFactory
                            .createVoteRequestBuilder()
                            .setGroupId(groupId)
                            .setSender(sender)
                            .setTerm(term)
                            .setLastLogTerm(in.readInt())
                            .setLastLogIndex(in.readLong())
                            .setSticky(in.readBoolean())
                            .build();
            case 4 ->
                    modelFactory
                            .createVoteResponseBuilder()
                            .setGroupId(groupId)
                            .setSender(sender)
                            .setTerm(term)
                            .setGranted(in.readBoolean())
                            .build();
            case 5 ->
                    modelFactory
                            .createPreVoteRequestBuilder()
                            .setGroupId(groupId)
                            .setSender(sender)
                            .setTerm(term)
                            .setLastLogTerm(in.readInt())
                            .setLastLogIndex(in.readLong())
                            .build();
            case 6 ->
                    modelFactory
                            .createPreVoteResponseBuilder()
                            .setGroupId(groupId)
                            .setSender(sender)
                            .setTerm(term)
                            .setGranted(in.readBoolean())
                            .build();
            default -> throw new IOException("unknown Raft message type " + messageTypeTag);
        };
    }

    private List<LogEntry> readEntries(DataInputStream in) throws IOException {
        int entryCount = in.readInt();
        var entries = new ArrayList<LogEntry>(entryCount);
        for (int i = 0; i < entryCount; i++) {
            var entryBuilder =
                    modelFactory
                            .createLogEntryBuilder()
                            .setTerm(in.readInt())
                            .setIndex(in.readLong());
            int operationLength = in.readInt();
            entries.add(
                    entryBuilder
                            .setOperation(
                                    operationLength < 0
                                            ? NoOp.INSTANCE
                                            : in.readNBytes(operationLength))
                            .build());
        }
        return entries;
    }

    /// The no-op entry that a new leader appends to commit entries from earlier terms.
    enum NoOp {
        INSTANCE
    }
}
