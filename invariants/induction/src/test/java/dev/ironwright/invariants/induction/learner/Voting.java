package dev.ironwright.invariants.induction.learner;

import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A model with many types of fields, and with names that are illegal for variables.
final class Voting implements Protocol<Voting.Bounds> {
    record Bounds(@Default("3") int nodes, @Default("1") int lastTerm) {}

    enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    sealed interface Command {}

    record Put(long amount) implements Command {}

    record Clear() implements Command {}

    record Node(
            boolean voted,
            Role role,
            int term,
            int credit,
            Optional<HostId> choice,
            Set<HostId> voters) {
        boolean isAfter(int other) {
            return term > other;
        }
    }

    record Vote(int term) implements Message {}

    record Continue(String text, boolean sender, List<Integer> log) implements Message {}

    record HashCode(Map<HostId, Integer> terms, Command command, List<Integer> log) {}

    @Override
    public Setup setup(Bounds bounds) {
        var first = new Node(false, Role.FOLLOWER, 0, 0, Optional.empty(), Set.of());
        return new Setup().hosts(Node.class, bounds.nodes, _ -> Outcome.to(first));
    }

    record Cast(Bounds bounds) implements HostAction<Node> {
        @Override
        public Outcome<Node> step(Node self, Local at) {
            if (self.isAfter(bounds.lastTerm)) return skip("is in the last term");
            return to(new Node(
                            true,
                            self.role,
                            self.term + 1,
                            self.credit - 1,
                            self.choice,
                            self.voters))
                    .send(at.next(), new Vote(self.term));
        }
    }
}
