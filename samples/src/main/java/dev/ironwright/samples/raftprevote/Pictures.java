package dev.ironwright.samples.raftprevote;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.raftprevote.RaftPreVote.*;

/// Visualizes the servers and their messages.
interface Pictures {

    /// Draws a server's role, its term and the term of its log.
    record ServerPicture(At<Server> server, Bounds bounds) implements Picture {
        @Override
        public Shape shape() {
            var state = server.state();
            var role =
                    switch (state.role()) {
                        case FOLLOWER -> box("FOLLOWER").colour(Colour.GRAY);
                        case PRE_CANDIDATE -> box("PRE-VOTE").colour(Colour.ORANGE);
                        case CANDIDATE -> box("CANDIDATE").colour(Colour.ORANGE).strong();
                        case LEADER -> box("LEADER").colour(Colour.BLUE).strong();
                    };
            boolean countsVotes =
                    state.role() == Role.PRE_CANDIDATE || state.role() == Role.CANDIDATE;
            var votes = (state.replies().size() + 1) + " of " + (bounds.servers() / 2 + 1);
            return column(
                    role,
                    text("t" + state.term() + " log t" + state.logTerm()),
                    countsVotes
                            ? text("votes: " + votes + " needed")
                            : text(state.hasLeader() ? "has leader" : "no leader"));
        }
    }

    /// Draws a message with its term (t).
    record MessagePicture(Packet<RaftMessage> packet) implements Picture {
        @Override
        public Shape shape() {
            return text(
                    switch (packet.message()) {
                        case RequestPreVote it -> "RequestPreVote t" + it.term();
                        case PreVote it -> "PreVote t" + it.term();
                        case RequestVote it -> "RequestVote t" + it.term();
                        case Vote it -> "Vote t" + it.term();
                        case Append it -> "Append t" + it.term();
                        case Appended it -> "Appended t" + it.term();
                        case Rejected it -> "Rejected t" + it.term();
                    });
        }
    }
}
