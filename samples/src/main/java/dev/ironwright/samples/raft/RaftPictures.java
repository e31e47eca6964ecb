package dev.ironwright.samples.raft;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.raft.RaftMessage.AppendEntries;
import dev.ironwright.samples.raft.RaftMessage.Appended;
import dev.ironwright.samples.raft.RaftMessage.RequestVote;
import dev.ironwright.samples.raft.RaftMessage.VoteGranted;

import java.util.ArrayList;
import java.util.List;

/// Visualizes a Raft state as one row of log entries per server.
interface RaftPictures {

    /// Draws a server's log. Each entry shows its term and command, and a check mark once it is committed.
    record ServerPicture(At<Server> server) implements Picture {
        @Override
        public Shape shape() {
            var state = server.state();
            var log = new ArrayList<Shape>();
            for (var entry : state.log().entries()) {
                boolean isCommitted = log.size() < state.commitIndex();
                log.add(
                        box(entry.term()
                                        + " "
                                        + commandLetter(entry.command())
                                        + (isCommitted ? " ✓" : ""))
                                .colour(entry.term())
                                .strong(isCommitted));
            }
            var roleBox = box(state.part()).colour(state.term()).strong(state.leads());
            return column(
                            row(roleBox, text("term " + state.term())),
                            text(state.votedFor().map(it -> "voted for " + it).orElse("no vote")),
                            log.isEmpty() ? text("log empty") : row(log))
                    .at(0, server.id().index());
        }

        /// Names a command by a letter, because an entry's colour shows its term.
        private static String commandLetter(Log.Command command) {
            return Character.toString(
                    "xyzuv".charAt(List.of(Log.Command.values()).indexOf(command)));
        }
    }

    /// Draws a message with its log index (#), its term (t) and the leader's commit index (✓).
    record MessagePicture(Packet<RaftMessage> packet) implements Picture {
        @Override
        public Shape shape() {
            return text(
                    switch (packet.message()) {
                        case RequestVote it -> "request vote t" + it.term();
                        case VoteGranted it -> "vote t" + it.term();
                        case AppendEntries it -> label(it);
                        case Appended it -> "appended #" + it.index() + " t" + it.term();
                    });
        }

        private static String label(AppendEntries append) {
            var kind = append.entry().isPresent() ? "append" : "heartbeat";
            var commitSuffix = append.commitIndex() > 0 ? " ✓" + append.commitIndex() : "";
            return kind + " #" + append.lastEntryIndex() + " t" + append.term() + commitSuffix;
        }
    }
}
