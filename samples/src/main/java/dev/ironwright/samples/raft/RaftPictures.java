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

    /// Draws a server's role, vote and log. Each entry shows its index, command and term (t), and a
    /// check mark once it is committed.
    record ServerPicture(At<Server> server, Packets<RaftMessage> sent, Raft.Bounds bounds)
            implements Picture {
        @Override
        public Shape shape() {
            var state = server.state();
            var log = new ArrayList<Shape>(List.of(text("log")));
            for (var entry : state.log().entries()) {
                int index = log.size();
                boolean isCommitted = index <= state.commitIndex();
                var label = index + ": " + entry.command() + " t" + entry.term();
                log.add(
                        box(isCommitted ? label + " ✓" : label)
                                .colour(entry.term())
                                .strong(isCommitted));
            }
            var roleBox = box(state.part()).colour(state.term()).strong(state.leads());
            return column(
                            row(roleBox, text("term " + state.term())),
                            drawVote(state),
                            log.size() == 1 ? text("log empty") : row(log))
                    .at(0, server.id().index());
        }

        private Shape drawVote(Server state) {
            var inbox = sent.stream().filter(it -> it.destination().equals(server.id()));
            if (state.part() == Server.Part.CANDIDATE) {
                var vote = new VoteGranted(state.term());
                long votes = 1 + inbox.filter(it -> it.message().equals(vote)).count();
                return text(
                        "votes cast: " + votes + " of " + (bounds.servers() / 2 + 1) + " needed");
            }
            if (state.votedFor().isPresent()) return text("voted for " + state.votedFor().get());
            return inbox.filter(
                            it -> it.message() instanceof RequestVote request && refuses(request))
                    .findFirst()
                    .map(it ->
                            text("refuses " + it.source() + ": its log is behind")
                                    .colour(Colour.RED))
                    .orElse(text("no vote"));
        }

        /// The step `GrantVote` then only adopts the candidate's term.
        private boolean refuses(RequestVote request) {
            var log = server.state().log();
            return request.term() == server.state().term()
                    && (request.lastTerm() < log.lastTerm()
                            || request.lastTerm() == log.lastTerm()
                                    && request.lastIndex() < log.size());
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
