package dev.ironwright.samples.raftmembership;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.raftmembership.RaftMembership.Entry;
import dev.ironwright.samples.raftmembership.RaftMembership.Role;
import dev.ironwright.samples.raftmembership.RaftMembership.Server;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Visualizes the servers' logs.
interface Pictures {

    /// Draws a server's role and log. Each entry shows its term (t) and the indexes of its
    /// members, and a check mark once it is committed.
    record ServerPicture(At<Server> server) implements Picture {
        @Override
        public Shape shape() {
            var state = server.state();
            var role = box(state.role()).colour(state.term()).strong(state.role() == Role.LEADER);
            var log = new ArrayList<Shape>(List.of(text("log")));
            for (int i = 0; i < state.log().size(); i++) {
                var entry = state.log().get(i);
                boolean isCommitted = i < state.commit();
                log.add(
                        box(label(entry) + (isCommitted ? " ✓" : ""))
                                .colour(entry.term())
                                .strong(isCommitted));
            }
            return column(
                    row(role, text("term " + state.term())),
                    state.role() == Role.CANDIDATE ? drawVotes(state) : nothing(),
                    row(log));
        }

        /// Only the votes of the candidate's own configuration count.
        private Shape drawVotes(Server state) {
            long votes = state.votes().stream().filter(state.members()::contains).count();
            return text("votes: " + votes + " of " + (state.members().size() / 2 + 1) + " needed");
        }

        private static String label(Entry entry) {
            return entry.members().stream()
                    .map(it -> String.valueOf(it.index()))
                    .sorted()
                    .collect(Collectors.joining(",", "t" + entry.term() + " {", "}"));
        }
    }
}
