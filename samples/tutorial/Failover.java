import static dev.ironwright.protocols.Values.plus;

import dev.ironwright.protocols.*;

import java.util.Set;

/// Nodes elect a leader, and replace it when its heartbeats stop.
@Replicated(Failover.Leadership.class)
public final class Failover implements Protocol<Failover.Bounds> {

    record Bounds(@Default("3") @Range(min = 1) int nodes, @Default("2") int terms) {}

    enum Role { FOLLOWER, CANDIDATE, LEADER }

    record Node(int term, Role role, Set<HostId> votes) {}

    record RequestVote(int term) implements Message {}

    record Vote(int term) implements Message {}

    record Heartbeat(int term) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().hosts(Node.class, bounds.nodes(), _ -> Outcome.to(follower(0))).mayStop();
    }

    static Node follower(int term) {
        return new Node(term, Role.FOLLOWER, Set.of());
    }

    /// A node that hears from no leader stands for the next term, and votes for itself.
    @Triggered(value = Trigger.TIMEOUT, restartedBy = {FollowLeader.class, GrantVote.class})
    record StartElection() implements HostAction<Node> {
        public Outcome<Node> step(Node self, Local at) {
            if (self.role == Role.LEADER) return skip("is the leader");
            return to(new Node(self.term + 1, Role.CANDIDATE, Set.of()))
                    .send(at.self(), new Vote(self.term + 1))
                    .broadcast(at.peers(), new RequestVote(self.term + 1));
        }
    }

    /// A node votes for a candidate, and enters its term.
    record GrantVote() implements Receive<Node, RequestVote> {
        public Outcome<Node> step(Node self, Packet<RequestVote> in, Local at) {
            int term = in.message().term();
            if (term < self.term) return skip("is too late");
            return to(follower(term)).send(in.source(), new Vote(term));
        }
    }

    /// A candidate becomes the leader once a majority has voted for it.
    record CountVote() implements Receive<Node, Vote> {
        public Outcome<Node> step(Node self, Packet<Vote> in, Local at) {
            if (self.role != Role.CANDIDATE) return skip("is not a candidate");
            if (in.message().term() != self.term) return skip("is from another term");
            var votes = plus(self.votes, in.source());
            var role = 2 * votes.size() > at.role().size() ? Role.LEADER : Role.CANDIDATE;
            return to(new Node(self.term, role, votes));
        }
    }

    /// The leader shows that it is alive.
    @Triggered(Trigger.PERIODIC)
    record SendHeartbeat() implements HostAction<Node> {
        public Outcome<Node> step(Node self, Local at) {
            if (self.role != Role.LEADER) return skip("is not the leader");
            return to(self).broadcast(at.peers(), new Heartbeat(self.term));
        }
    }

    /// A node follows the leader of its own or a later term.
    record FollowLeader() implements Receive<Node, Heartbeat> {
        public Outcome<Node> step(Node self, Packet<Heartbeat> in, Local at) {
            if (in.message().term() < self.term) return skip("is from an earlier term");
            return to(follower(in.message().term()));
        }
    }

    /// Limits the search to a few terms. Proofs and servers ignore it.
    record FewTerms(Change<Node> node, Bounds bounds) implements StepConstraint {
        public boolean holds() {
            return node.after().term() <= bounds.terms();
        }
    }

    /// Each term has at most one leader.
    record OneLeader(At<Node> a, At<Node> b) implements Invariant {
        public boolean holds() {
            return a.id().equals(b.id())
                    || a.state().role() != Role.LEADER
                    || b.state().role() != Role.LEADER
                    || a.state().term() != b.state().term();
        }
    }

    /// Lets servers report their leader and their health.
    interface Leadership {
        static boolean isLeader(Node node) {
            return node.role() == Role.LEADER;
        }
    }
}
