package dev.ironwright.samples.raft;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.raft.RaftMessage.AppendEntries;
import dev.ironwright.samples.raft.RaftMessage.Appended;
import dev.ironwright.samples.raft.RaftMessage.RequestVote;
import dev.ironwright.samples.raft.RaftMessage.VoteGranted;

import java.util.ArrayList;

/// Visualizes a Raft state as one row of log entries per server.
interface RaftPictures {

    /// Draws a server's log. Entries are coloured by term and highlighted once committed.
    record ServerPicture(At<Server> server) implements Picture {
        @Override
        public Shape shape() {
            var state = server.state();
            var log = new ArrayList<Shape>();
            for (var entry : state.log().entries()) {
                log.add(
                        box(entry.term() + "\n" + entry.command())
                                .colour(entry.term())
                                .strong(log.size() < state.commitIndex()));
            }
            var part = box(state.part()).colour(state.term()).strong(state.leads());
            return column(row(part, text("in term " + state.term())), row(log))
                    .at(0, server.id().index());
        }
    }

    /// Draws a message with a short label.
    record MessagePicture(Packet<RaftMessage> packet) implements Picture {
        @Override
        public Shape shape() {
            var said =
                    switch (packet.message()) {
                        case RequestVote _ -> "vote for me";
                        case VoteGranted _ -> "my vote";
                        case AppendEntries append when append.entry().isPresent() ->
                                "append " + append.entry().get().command();
                        case AppendEntries _ -> "heartbeat";
                        case Appended _ -> "appended";
                    };
            return text(said);
        }
    }
}
