package dev.ironwright.samples.raft;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.raft.RaftMessage.AppendEntries;
import dev.ironwright.samples.raft.RaftMessage.Appended;
import dev.ironwright.samples.raft.RaftMessage.RequestVote;
import dev.ironwright.samples.raft.RaftMessage.VoteGranted;

import java.util.ArrayList;

/// Visualizes a Raft state as one row of log entries per server.
interface RaftPictures {

    /// Draws a server's log. Each entry shows its term and command, and a check mark once it is committed.
    record ServerPicture(At<Server> server) implements Picture {
        @Override
        public Shape shape() {
            var state = server.state();
            var log = new ArrayList<Shape>();
            for (var entry : state.log().entries()) {
                boolean committed = log.size() < state.commitIndex();
                log.add(
                        box(entry.term() + " " + entry.command() + (committed ? " ✓" : ""))
                                .colour(entry.term())
                                .strong(committed));
            }
            var part = box(state.part()).colour(state.term()).strong(state.leads());
            return column(
                            row(part, text("term " + state.term())),
                            text(state.votedFor().map(it -> "voted for " + it).orElse("no vote")),
                            log.isEmpty() ? text("log empty") : row(log))
                    .at(0, server.id().index());
        }
    }

    /// Draws a message with a short label.
    record MessagePicture(Packet<RaftMessage> packet) implements Picture {
        @Override
        public Shape shape() {
            var said =
                    switch (packet.message()) {
                        case RequestVote it -> "request vote " + it.term();
                        case VoteGranted it -> "vote " + it.term();
                        case AppendEntries append when append.entry().isPresent() ->
                                "append " + append.entry().get().command();
                        case AppendEntries _ -> "heartbeat";
                        case Appended it -> "appended " + it.index();
                    };
            return text(said);
        }
    }
}
